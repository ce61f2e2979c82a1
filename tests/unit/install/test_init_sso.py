"""What `jetbridge init --sso` refuses. tests/console/test_term.py connects a real provider."""

import io
import socket

import pytest

from jetbridge.cli.main import run
from jetbridge.install.layout import CONFIG

ISSUER = "https://127.0.0.1:1"
PASSWORDS = "[api]\nauth_strategy = http_basic\npublic_endpoint = https://gpu.example.org:8774\n"


@pytest.fixture
def init(tmp_path, monkeypatch, capsys):
    def command(*words, configuration=PASSWORDS, typed="secret\n"):
        (tmp_path / CONFIG).parent.mkdir(parents=True)
        (tmp_path / CONFIG).write_text(configuration)
        monkeypatch.setattr("sys.stdin", io.StringIO(typed))
        code = run(["init", "--root", str(tmp_path), "--yes", *words])
        assert [path.read_text() for path in (tmp_path / CONFIG).parent.iterdir()] == [configuration]
        return code, " ".join("".join(capsys.readouterr()).split())

    return command


def test_without_a_client_it_only_prints_the_address_to_register(init):
    code, output = init("--sso", ISSUER)
    assert (code, "https://gpu.example.org:8774/ui/" in output) == (0, True)


@pytest.mark.parametrize(
    ("words", "more", "cause"),
    [
        (["--sso", ISSUER], {"configuration": "[api]\nauth_strategy = keystone\n"}, "users are in Keystone"),
        (["--sso", ISSUER], {"configuration": ""}, "auth_strategy = http_basic"),
        (["--sso", "http://login.example.org"], {}, "Invalid issuer"),
        (["--sso", f"{ISSUER}/.well-known/openid-configuration"], {}, "Invalid issuer"),
        (["--sso", f"{ISSUER}\n[api]"], {}, "Invalid issuer"),
        (["--sso", ISSUER, "--client-id", "a\nb"], {}, "invalid --client-id"),
        (["--sso", ISSUER, "--client-id", "a"], {"typed": ""}, "standard input"),
        (["--sso", ISSUER, "--listen", "::"], {}, "other options"),
        (["--client-id", "a"], {}, "need --sso"),
    ],
)
def test_it_refuses_and_writes_nothing(init, words, more, cause):
    code, output = init(*words, **more)
    assert (code != 0, cause in output) == (True, True), output


def test_it_names_a_provider_that_is_down(init):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        code, output = init("--sso", f"https://127.0.0.1:{closed.getsockname()[1]}", "--client-id", "a")
    assert (code, "it does not respond" in output) == (1, True)
