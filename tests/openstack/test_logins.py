"""Mistakes in credentials, against the released Keystone."""

import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from jetbridge.cli.main import run
from jetbridge.identity.service_users import login_problems
from tests.connections import connected
from tests.openstack.users import gpu_fleet, settings_for, unique
from tests.system.support.cloud import running


@pytest.fixture(scope="module")
def cloud(openstack, tmp_path_factory):
    with running(
        tmp_path_factory.mktemp("logins"), gpu_fleet(openstack, unique("gpu")), settings_for(openstack)
    ) as created:
        yield created


def test_the_error_for_a_wrong_service_user_names_its_configuration_section(openstack):
    assert list(login_problems(settings_for(openstack))) == []
    rejected, lacking = login_problems(
        connected(settings_for(openstack), glance={"password": "wrong"}, neutron={"username": "only-admin"})
    )
    assert "rejected user nova of [glance]" in rejected
    assert "[neutron] lacks the role service" in lacking


def test_the_state_folder_works_with_the_users_own_cloud(cloud, openstack, tmp_path, monkeypatch):
    (tmp_path / "clouds.yaml").write_text(yaml.safe_dump({"clouds": {"own": {"auth": openstack.credentials("alice")}}}))
    monkeypatch.setenv("OS_CLOUD", "own")
    monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(tmp_path / "clouds.yaml"))
    assert run(["servers", "--state-dir", str(cloud.state)]) == 0


def test_the_generated_cloud_needs_only_three_variables(cloud, openstack, monkeypatch, capsys):
    monkeypatch.setenv("OS_CLOUD", "jetbridge")
    monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(cloud.state / "clouds.yaml"))
    assert run(["servers"]) == 1
    assert "OS_PASSWORD" in capsys.readouterr().err
    for name in ("username", "password", "project_name"):
        monkeypatch.setenv(f"OS_{name.upper()}", openstack.credentials("alice")[name])
    assert run(["servers"]) == 0
    assert subprocess.run([Path(sys.executable).with_name("openstack"), "server", "list"]).returncode == 0
