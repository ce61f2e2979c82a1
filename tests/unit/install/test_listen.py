"""jetbridge init --listen: the certificate, and the changes to a new or an existing installation."""

import re
import sqlite3
import subprocess
import sys
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest
import yaml

from jetbridge.cli.main import run
from jetbridge.config.loader import load_settings
from jetbridge.diagnose.services import certificate_findings
from jetbridge.identity import editing
from jetbridge.install.addresses import resolve_addresses
from jetbridge.install.layout import CLOUDS, CONFIG, STATE, TLS, USERS
from jetbridge.install.remote_access import UNIT, with_api_options
from jetbridge.service.addresses import ordered_addresses
from jetbridge.tls import certificates
from tests.schema import migrated
from tests.servers.certificates import Certificates
from tests.unit.install.used_machine import contents


@pytest.fixture
def root(tmp_path):
    """A machine whose state folder is in use, which saves creating a database."""
    (tmp_path / "root" / STATE).mkdir(parents=True)
    (tmp_path / "root" / STATE / "jetbridge.sqlite3").touch()
    return tmp_path / "root"


@pytest.fixture
def init(root, capsys):
    def command(*words, code=0):
        result, output = run(["init", "--root", str(root), *map(str, words)]), capsys.readouterr()
        assert result == code, output
        return output.out + output.err

    return command


def cloud(root):
    return yaml.safe_load((root / CLOUDS).read_text())["clouds"]["jetbridge"]


def tls_problem(root, host):
    settings = load_settings([root / CONFIG]).settings
    files = (settings.api_ssl_cert_file, settings.api_ssl_key_file, cloud(root)["cacert"])
    return certificates.handshake_problem(*map(Path, files), host)


def test_another_port_for_an_existing_installation_is_refused_instead_of_ignored(init):
    for _ in range(2):
        init("--yes", "--port", "9000")
    assert "differs from the installed port 9000" in init("--yes", "--port", "9001", code=2)


def test_an_existing_installation_is_shown_its_changes_and_keeps_copies(root, init):
    init("--yes", "--port", "9000")
    for path in (CONFIG, CLOUDS):
        (root / path).write_text("# mine\n" + (root / path).read_text())
    before = contents(root)
    plan = init("--listen", "0.0.0.0", "--name", "GPU.example.org", code=2)
    assert "+public_endpoint = https://gpu.example.org:9000" in plan
    assert cloud(root)["auth"]["password"] not in plan
    assert contents(root) == before

    init("--listen", "0.0.0.0", "--name", "gpu.example.org", "--yes")
    for path in (root / CONFIG, root / CLOUDS, root / UNIT):
        (copy,) = path.parent.glob(f"{path.name}.*.bak")
        assert (copy.read_bytes(), copy.stat().st_mode) == (before[path], path.stat().st_mode)
    assert all((root / path).read_text().startswith("# mine\n") for path in (CONFIG, CLOUDS))
    assert "up --listen 0.0.0.0 --port 9000 " in (root / UNIT).read_text()
    assert cloud(root)["auth"]["auth_url"] == "https://127.0.0.1:9000/identity/v3"
    assert (tls_problem(root, "gpu.example.org"), tls_problem(root, "127.0.0.1")) == (None, None)
    assert "mismatch" in tls_problem(root, "other.example.org")
    assert [(root / TLS / name).stat().st_mode & 0o777 for name in ("ca.key", "server.key")] == [0o600, 0o640]
    assert "Nothing to do" in init("--listen", "0.0.0.0")


def test_a_new_address_keeps_the_authority_that_clients_trust(root, init):
    init("--listen", "127.0.0.2", "--yes")
    authority = (root / TLS / "ca.pem").read_bytes()
    assert not list(root.rglob("*.bak"))
    init("--listen", "::", "--name", "2001:DB8::1", "--port", "9000", "--yes")
    assert load_settings([root / CONFIG]).settings.api_public_endpoint == "https://[2001:db8::1]:9000"
    assert cloud(root)["compute_endpoint_override"] == "https://[::1]:9000/compute/v2.1"
    assert [tls_problem(root, host) for host in ("2001:db8::1", "::1", "127.0.0.2")] == [None] * 3
    assert (root / TLS / "ca.pem").read_bytes() == authority
    (root / TLS / "ca.key").unlink()
    assert "Restore it from a backup" in init("--listen", "127.0.0.3", "--yes", code=1)


def test_a_certificate_that_expires_within_a_month_is_reported_and_renewed(root, init, monkeypatch):
    def reported():
        return [each.cause for each in certificate_findings(load_settings([root / CONFIG]).settings)]

    with monkeypatch.context() as earlier:
        earlier.setattr(certificates, "SERVER_LIFETIME", timedelta(days=29))
        init("--listen", "127.0.0.2", "--yes")
    assert "server.pem is valid only until" in reported()[0]
    init("--listen", "127.0.0.2", "--yes")
    assert (reported(), tls_problem(root, "127.0.0.2")) == ([], None)


def test_an_authority_that_expires_before_its_certificate_is_reported(root, init, monkeypatch):
    monkeypatch.setattr(certificates, "AUTHORITY_LIFETIME", timedelta(days=3))
    init("--listen", "127.0.0.2", "--yes")
    (finding,) = certificate_findings(load_settings([root / CONFIG]).settings)
    assert "ca.pem is valid only until" in finding.cause


@pytest.fixture
def team(root, init):
    """An installation at 127.0.0.1 with the member ana and the joined host gpu7."""
    init("--listen", "127.0.0.1", "--yes")
    editing.add_user(root / USERS, "ana", "secret", "lab", ["member"])
    (root / STATE / "jetbridge.sqlite3").write_bytes(migrated())
    with closing(sqlite3.connect(root / STATE / "jetbridge.sqlite3")) as database, database:
        database.execute("INSERT INTO host_credentials (host, credential) VALUES ('gpu7', 'digest')")


@pytest.mark.parametrize(
    ("words", "warning", "names_hosts"),
    [
        ("127.0.0.2", "this cuts off the users admin, ana at https://127.0.0.1:8774", True),
        ("127.0.0.1 --port 9000", "each runs `jetbridge login https://127.0.0.1:9000`", False),
        ("0.0.0.0 --name gpu.example.org", "admin, ana are cut off once https://127.0.0.1:8774 no longer leads", True),
    ],
)
def test_a_new_address_first_names_whom_it_cuts_off(root, init, team, words, warning, names_hosts):
    unit = (root / UNIT).read_text()
    output = init("--listen", *words.split(), code=2)
    assert warning in output
    assert ("the joined hosts gpu7" in output, "jetbridge hosts token" in output) == (names_hosts, names_hosts)
    assert (root / UNIT).read_text() == unit


def test_a_new_authority_first_names_whom_it_cuts_off_but_a_renewal_names_nobody(root, init, team, tmp_path):
    own = Certificates(tmp_path)
    files = ("--cert", own.cert_file, "--key", own.key_file, "--ca", own.ca_file)
    output = init("--listen", "127.0.0.1", *files, "--dry-run")
    assert re.search("cuts off the users admin, ana, .* `jetbridge user invite NAME`", output)
    assert "gpu7" not in output
    assert "Safari" not in output
    assert "Python 3.13" not in output
    (root / TLS / "server.pem").unlink()
    assert not re.search("cuts? off", init("--listen", "127.0.0.1", "--yes"))


def test_the_clients_that_will_refuse_a_certificate_are_named(init, tmp_path):
    def openssl(words):
        key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
        subprocess.run(["openssl", "req", "-x509", *key, *words.split()], cwd=tmp_path, check=True, capture_output=True)

    openssl("-subj /CN=authority -keyout ca.key -out ca.pem")
    openssl(
        "-subj /CN=gpu -addext subjectAltName=IP:127.0.0.1 -CA ca.pem -CAkey ca.key -keyout key -out cert -days 900"
    )
    files = ("--cert", tmp_path / "cert", "--key", tmp_path / "key", "--ca", tmp_path / "ca.pem")
    if sys.version_info >= (3, 13):
        assert "Clients would refuse" in init("--listen", "127.0.0.1", *files, "--dry-run", code=1)
    else:
        assert re.search(
            r"warning: .*Python 3.13.*\nwarning: Safari", init("--listen", "127.0.0.1", *files, "--dry-run")
        )


def test_the_operators_certificate_is_checked_copied_and_kept(root, init, tmp_path):
    own = Certificates(tmp_path)
    files = ("--cert", own.cert_file, "--key", own.key_file)
    assert "--ca" in init("--listen", "0.0.0.0", *files, "--yes", code=1)
    assert "mismatch" in init("--listen", "0.0.0.0", "--name", "x.example", *files, "--ca", own.ca_file, code=1)
    assert "key does not match" in init("--listen", "0.0.0.0", "--cert", own.cert_file, "--ca", own.ca_file, code=1)
    assert "PEM format" in init("--listen", "0.0.0.0", "--cert", own.key_file, code=1)
    init("--listen", "0.0.0.0", *files, "--ca", own.ca_file, "--yes")
    Path(own.key_file).unlink()
    assert (tls_problem(root, "127.0.0.1"), (root / TLS / "ca.key").exists()) == (None, False)
    assert "Nothing to do" in init("--listen", "0.0.0.0")


@pytest.mark.parametrize(
    ("words", "code", "advice"),
    [
        (["--listen", ""], 1, "not an IP address or a DNS name"),
        (["--listen", "gpu:8774"], 1, "see --port"),
        (["--listen", "10.0.0.256"], 1, "not an IP address"),
        (["--listen", "192.0.2.77"], 1, "--listen 0.0.0.0 --name 192.0.2.77"),
        (["--listen", "::", "--name", "0.0.0.0"], 1, "cannot connect"),
        (["--name", "gpu"], 2, "need --listen"),
    ],
)
def test_an_unusable_address_changes_nothing(root, init, words, code, advice):
    assert advice in init(*words, "--yes", code=code)
    assert not (root / "etc").exists()


def test_a_service_without_passwords_is_not_exposed(root, init):
    (root / CONFIG).parent.mkdir(parents=True)
    (root / CONFIG).write_text("[api]\n")
    assert "does not require passwords" in init("--listen", "0.0.0.0", "--yes", code=1)


def test_an_option_that_needs_plain_http_is_named(root, init):
    (root / CONFIG).parent.mkdir(parents=True)
    glance = "[glance]\nendpoint_override = http://127.0.0.1:8774/image\n"
    (root / CONFIG).write_text(f"[api]\nauth_strategy = http_basic\n{glance}")
    assert "would stop working" in init("--listen", "0.0.0.0", "--yes", code=1)


def test_the_outward_address_comes_first_and_a_lost_one_is_dropped():
    def interface(name, *addresses):
        info = [{"family": "inet6" if ":" in each else "inet", "local": each, "scope": "global"} for each in addresses]
        return {"ifname": name, "addr_info": info}

    interfaces = [interface("virbr0", "192.168.122.1"), interface("eno1", "2001:db8::5", "192.0.2.5")]
    assert ordered_addresses(interfaces, ["eno1"], ipv6=True) == ["192.0.2.5", "2001:db8::5", "192.168.122.1"]
    assert ordered_addresses(interfaces, ["eno1"], ipv6=False) == ["192.0.2.5", "192.168.122.1"]
    assert "192.0.2.77" not in resolve_addresses("0.0.0.0", [], "192.0.2.77").hosts


def test_options_go_into_the_api_section_only():
    text = "[api]\na=1\nb = 2\n\n# other\n[other]\na = 1\n"
    assert with_api_options(text, {"a": "x", "b": None, "c": "y"}) == "[api]\na = x\nc = y\n\n# other\n[other]\na = 1\n"
