"""What `jetbridge ssh --setup` does to the user's files. tests/system/commands/test_ssh_by_name.py connects with them."""

import subprocess
from pathlib import PurePath

import pytest

from jetbridge.cli.main import run
from jetbridge.cli.member import ssh_config
from jetbridge.cli.shared.failures import CliError

OWN = b"# caf\xe9\nServerAliveInterval 7\n\nHost work\n  User me\n  Port 2222"
INCLUDE = b"Include jetbridge/config\n"


@pytest.fixture
def config(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    (tmp_path / ".ssh").mkdir()
    return tmp_path / ".ssh/config"


def settings(config, host):
    return subprocess.run(["ssh", "-G", "-F", config, host], capture_output=True, text=True, check=True).stdout


def test_config_only_prints(config, capsys):
    assert run(["ssh", "--config"]) == 0
    assert list(config.parent.iterdir()) == []
    printed = capsys.readouterr().out
    assert run(["ssh", "--setup"]) == 0
    assert (config.parent / "jetbridge/config").read_text().endswith(printed)


def test_a_new_configuration_is_private(config):
    config.parent.rmdir()
    assert run(["ssh", "--setup"]) == 0
    assert {path.stat().st_mode & 0o077 for path in (config.parent, *config.parent.rglob("*"))} == {0}


def test_a_linked_configuration_keeps_its_link_mode_text_and_meaning(config, tmp_path):
    (target := tmp_path / "dotfile").write_bytes(OWN)
    target.chmod(0o644)
    config.symlink_to("../dotfile")
    before = settings(config, "work")
    for _ in range(2):
        assert run(["ssh", "--setup"]) == 0
    assert config.is_symlink()
    assert (target.read_bytes(), target.stat().st_mode & 0o777) == (INCLUDE + OWN, 0o644)
    assert settings(config, "work") == before


@pytest.mark.parametrize(("text", "mode"), [(OWN, 0o444), ("Host a\n".encode("utf-16"), 0o600)])
def test_a_configuration_that_cannot_be_changed_gets_advice(config, capsys, text, mode):
    config.write_bytes(text)
    config.chmod(mode)
    assert run(["ssh", "--setup"]) == 1
    assert "Make `Include jetbridge/config` its first line" in capsys.readouterr().err
    assert config.read_bytes() == text


def test_the_users_own_file_of_that_name_is_kept(config):
    (config.parent / "jetbridge").mkdir()
    (config.parent / "jetbridge/config").write_bytes(OWN)
    assert run(["ssh", "--setup"]) == 1
    assert (config.parent / "jetbridge/config").read_bytes() == OWN


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (b"# mine\n" + INCLUDE, b"# mine\n" + INCLUDE),
        (b"Host a\n" + INCLUDE, INCLUDE + b"Host a\n" + INCLUDE),
        (b"\xef\xbb\xbfHost a\r\n", b"\xef\xbb\xbfInclude jetbridge/config\r\nHost a\r\n"),
    ],
)
def test_the_include_applies_to_all_hosts(before, after):
    assert ssh_config.with_include(before) == after


@pytest.mark.parametrize(("cloud", "code"), [('a"b', 0), ("o'brien", 0), ("a\\", 2), ("a #b", 0)])
def test_an_odd_cloud_name_breaks_no_other_host(config, monkeypatch, cloud, code):
    monkeypatch.setenv("OS_CLOUD", cloud)
    config.write_bytes(OWN)
    assert run(["ssh", "--setup"]) == code
    assert "port 2222" in settings(config, "work")


def test_an_option_cannot_add_a_line(config):
    assert run(["ssh", "--setup", "--user", "a\nHost *"]) == 2
    assert list(config.parent.iterdir()) == []


@pytest.mark.parametrize("variables", [{}, {"OS_CLOUD": "my lab"}])
def test_openssh_reads_the_lines_for_windows(config, variables):
    client = ssh_config.Invocation(r"C:\Users\Ann Lee\Scripts\python.exe", {}, variables, on_windows=True)
    config.write_text(ssh_config.look_up_lines(client) + ssh_config.proxy_lines(client))
    assert "Ann Lee" in settings(config, "00000000-0000-0000-0000-000000000000.jetbridge")
    assert "proxycommand" not in settings(config, "work")


@pytest.mark.parametrize("field", ["name", "uuid", "login"])
@pytest.mark.parametrize("text", ["a\nProxyCommand x", "a\n", "a b", "*", "-oX", "../a", "%h", "$(x)", 'a"'])
def test_only_plain_names_enter_the_configuration(field, text):
    names = {"name": "vm", "uuid": "1", "login": "debian", field: text}
    with pytest.raises(CliError):
        ssh_config.server_lines(**names, identities=[], host_key_options=[])


def test_a_key_file_cannot_add_a_line():
    with pytest.raises(CliError, match="Rename the file"):
        ssh_config.server_lines("vm", "1", None, [PurePath("/a\nUser root")], [])
