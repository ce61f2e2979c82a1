"""A setting that restricts access is honoured or refused, and an unclear access list grants nothing."""

import pytest

from jetbridge.api.middleware.guards import check_listen
from jetbridge.cli.machine.configuration import settings_of
from jetbridge.config.loader import load_settings
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.restrictions import refuse_in_host_config
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from jetbridge.findings import ERROR
from jetbridge.policy.engine import read_policy_file

NOVA = """[DEFAULT]
my_ip = 192.0.2.1
[api]
auth_strategy = keystone
[keystone_authtoken]
auth_url = http://controller:5000
service_token_roles = admin
[oslo_policy]
policy_file = policy.yaml
[vnc]
enabled = false
[consoleauth]
token_ttl = 60
[wsgi]
ssl_cert_file = /etc/nova/cert.pem
"""


@pytest.fixture
def load(tmp_path):
    def load(**files):
        for name, text in files.items():
            (tmp_path / f"{name}.conf").write_text(text)
        return load_settings([tmp_path / f"{name}.conf" for name in files])

    return load


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("j", "[api]\nauth_strategy = http_basic"),
        ("j", "[api]\nauth_strategy = keystone"),
        ("j", "[oslo_policy]\npolicy_file = /p.yaml"),
        ("nova", "[api]\nauth_strategy = http_basic"),
        ("nova", "[hosts]\nlisten = 192.0.2.1"),
        ("nova", "[api]\nssl_cert_file = /cert.pem"),
        ("nova", "[limits]\nservers_per_project = 3"),
        ("nova", "[share_a]\nprojects = vision"),
        ("jetbridge", "[api]\nauth_stratgy = http_basic"),
        ("jetbridge", "[api]\nAuth_Strategy = http_basic"),
        ("jetbridge", "[DEFAULT]\nauth_strategy = http_basic"),
        ("jetbridge", "[ api ]\nauth_strategy = http_basic"),
        ("jetbridge", "[host]\nlisten = 192.0.2.1"),
        ("jetbridge", "[api]\npolicy_file = /p.yaml"),
        ("jetbridge", "[DEFAULT]\nssl_cert_file = /cert.pem"),
        ("jetbridge", "[share_a]\npath = /a\nprojects = *\nauth_strategy = http_basic"),
        ("jetbridge", "[pci]\ncleanr = /bin/wipe"),
        ("jetbridge", "[api]\nssl_ca_file = /ca.pem\n  auth_strategy = http_basic"),
    ],
)
def test_a_restriction_that_would_be_ignored_stops_the_start(load, name, text):
    with pytest.raises(InvalidConfiguration, match=rf"{name}\.conf:{len(text.splitlines())}: .* restricts access"):
        load(**{name: text})


@pytest.mark.parametrize("name", ["nova", "compute1"])
def test_a_file_of_openstack_is_read_as_before(load, name):
    loaded = load(**{name: NOVA + "[pci]\ncleaner = /bin/wipe\n[libvirt]\nanti_spoofing = true"})
    assert (loaded.settings.auth_strategy, loaded.settings.pci_cleaner) == ("none", "/bin/wipe")


def test_a_line_that_changes_nothing_is_no_error(load):
    ours = "[DEFAULT]\nauth_strategy = keystone\n[api]\nauth_strategy = http_basic\n[serial_console]\nenabled = false"
    loaded = load(j="[api]\nauth_strategy = http_basic\n[hosts]\nlisten = ::", jetbridge=ours)
    assert loaded.settings.auth_strategy == "http_basic"


@pytest.mark.parametrize(
    "projects",
    [
        "vision  # not yet: speech, audio",
        "vision #, audio",
        "vision#speech,audio",
        "vision ; speech, audio",
        "vision (not speech, audio, text)",
        "vision\n  # speech, audio",
        "vision\n  audio",
        '"vision", "audio"',
        "[vision, audio, text]",
        "*, !audio",
        "team-*",
        "",
    ],
)
def test_an_unclear_list_of_projects_withdraws_only_that_share(load, projects):
    loaded = load(jetbridge=f"[share_a]\npath = /a\nprojects = {projects}\n[share_b]\npath = /b\nprojects = c#,\n  d")
    assert {name: share.projects for name, share in loaded.settings.shares.items()} == {"b": ("c#", "d")}
    (finding,) = loaded.findings
    assert (finding.severity, finding.location[-2:]) == (ERROR, ":3")
    assert "the share is withdrawn" in finding.cause


def test_an_unclear_list_from_a_host_or_a_fleet_file_withdraws_the_share(caplog):
    options = {"share_a": {"path": "/a", "projects": ["vision  # not yet: speech", "audio"]}}
    assert apply_overrides(Settings(), options, "host gpu2").shares == {}
    assert "the share is withdrawn" in caplog.text


def test_a_comment_cannot_add_a_service_role(load):
    with pytest.raises(InvalidConfiguration, match="service_token_roles"):
        load(jetbridge="[keystone_authtoken]\nservice_token_roles = service  # not admin, member")


def test_a_misspelt_policy_rule_of_jetbridge_is_refused(tmp_path):
    (path := tmp_path / "policy.yaml").write_text('"jetbridge:host:token": "!"')
    with pytest.raises(InvalidConfiguration, match="did you mean jetbridge:hosts:token"):
        read_policy_file(path)


def test_a_comment_after_a_value_is_named_at_the_start(load):
    (warning,) = load(jetbridge="[jetbridge]\nimage_dir = /srv/images  # the large disk").warnings
    assert "the comment is part of the value of [jetbridge]image_dir" in warning
    with pytest.raises(InvalidConfiguration, match="a comment must be on a line of its own"):
        load(jetbridge="[jetbridge]\nworkers = 8  # checked")


def test_a_password_file_without_a_strategy_stops_the_api(load):
    named = "[api]\nhttp_basic_auth_user_file = /etc/jetbridge/users\n"
    with pytest.raises(InvalidConfiguration, match="every caller would be an admin"):
        check_listen(load(jetbridge=named).settings, "127.0.0.1")
    check_listen(load(jetbridge=f"{named}auth_strategy = none").settings, "127.0.0.1")


def test_one_host_of_a_fleet_cannot_have_the_control_planes_restrictions():
    refuse_in_host_config({"vnc": {"enabled": False}, "pci": {"cleaner": "/bin/wipe"}}, "host h1")
    with pytest.raises(InvalidConfiguration, match=r"host h1: \[api\]auth_strategy restricts access.*--config-file"):
        refuse_in_host_config({"api": {"auth_strategy": "http_basic"}}, "host h1")


def test_the_start_reports_a_withdrawn_share_as_an_error_and_goes_on(tmp_path, capsys):
    (path := tmp_path / "jetbridge.conf").write_text("[share_a]\npath = /a\nprojects = vision # not: speech, audio")
    assert settings_of([path]).shares == {}
    assert capsys.readouterr().err.startswith(f"error: {path}:3: [share_a]projects")
