"""Without options, root's commands find the service that `jetbridge init` has set up."""

import pytest

from jetbridge.cli.machine.state_folder import state_dir_to_administer
from jetbridge.cli.main import run
from jetbridge.client import locations
from jetbridge.db.engine import Database
from jetbridge.service.statedir import StateDir


def make_database(state):
    state.mkdir(parents=True)
    database = Database(StateDir(state).database_url)
    database.upgrade()
    database.close()


@pytest.fixture
def machine_state(tmp_path, monkeypatch):
    monkeypatch.setattr(locations, "SYSTEM", tmp_path)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "home"))
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path / "home"))
    (units := tmp_path / "etc/systemd/system").mkdir(parents=True)
    (units / "jetbridge.service").write_text("[Service]\nExecStart=/usr/bin/jetbridge up --state-dir /srv/jetbridge\n")
    make_database(tmp_path / "srv/jetbridge")
    return tmp_path / "srv/jetbridge"


def test_the_machine_s_database_is_used_unless_the_user_has_one(machine_state, tmp_path, capsys):
    archive = str(tmp_path / "backup.tar.gz")
    for command in ["backup", archive], ["restore", archive, "--yes"], ["sql", "SELECT 1"], ["db", "upgrade"]:
        assert run(command) == 0, command
    assert f"restored database {machine_state}" in capsys.readouterr().out
    assert not (tmp_path / "home").exists()
    make_database(tmp_path / "home/jetbridge")
    assert state_dir_to_administer(None) == tmp_path / "home/jetbridge"


def test_clients_use_the_machine_s_clouds_file_unless_the_user_has_one(machine_state, tmp_path):
    for folder in "etc/jetbridge", "home/jetbridge":
        (tmp_path / folder).mkdir(parents=True)
        (tmp_path / folder / "clouds.yaml").write_text("clouds: {}\n")
        assert locations.clouds_to_query(None) == tmp_path / folder / "clouds.yaml"
