"""What the Debian package's scripts do to an installation. tests/stock runs them through apt, with systemd."""

import json
import os
import sqlite3
import subprocess
import sys
import tarfile
from contextlib import closing
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from jetbridge.db.migrations.head import HEAD
from jetbridge.files.backup_notes import BackupNotes
from jetbridge.install.backup_timer import BackupTimer, Schedule
from jetbridge.install.layout import CONFIG, NETWORK_UNIT, STATE, UNITS
from jetbridge.install.shipped import program, shipped_text
from jetbridge.install.unit_merge import merge_unit
from jetbridge.install.upgrade import BACKUPS, POLICY, RECORD, Record
from jetbridge.service.statedir import StateDir

RELEASED = Path(__file__).parents[2] / "data/third-release/jetbridge.sql"
BEFORE = "[Unit]\nAfter=a\nAfter=b\n\n[Service]\nExecStart=/opt/jetbridge/bin/jetbridge up --port 1\nOld=1\nNice=1\n"
NOW = "[Unit]\nAfter=a\nAfter=c\nPartOf=x\n\n[Service]\nExecStart=/usr/bin/jetbridge up --port 1\nNice=2\n\n[Install]\nA=b\n"


def test_an_unedited_unit_becomes_the_new_one():
    assert merge_unit(BEFORE, BEFORE, NOW).text == NOW


def test_the_administrators_lines_survive_and_a_conflict_is_named():
    edited = BEFORE.replace("--port 1", "\\\n  --port 2").replace("Nice=1", "# Ours\nNice=9\nLimitNOFILE=7")
    merged = merge_unit(edited, BEFORE, NOW)
    assert merged.text == NOW.replace("--port 1", "\\\n  --port 2").replace("Nice=2", "# Ours\nNice=9\nLimitNOFILE=7")
    assert merged.conflicts == ("Nice",)


def test_without_the_earlier_unit_only_the_program_changes():
    assert merge_unit(BEFORE, None, NOW).text == BEFORE.replace("/opt/jetbridge", "/usr")


def package(root, command):
    return run(["package", command, "--root", str(root)])


def query(database, statement):
    with closing(sqlite3.connect(database)) as connection:
        return connection.execute(statement).fetchall()


def dump(database):
    with closing(sqlite3.connect(database)) as connection:
        return list(connection.iterdump())


@pytest.fixture
def database(tmp_path):
    """An installation with the last release's database."""
    assert run(["init", "--root", str(tmp_path), "--yes"]) == 0
    (path := tmp_path / STATE / "jetbridge.sqlite3").unlink()
    with closing(sqlite3.connect(path)) as connection:
        connection.executescript(RELEASED.read_text())
    return path


def revision(database):
    return query(database, "SELECT version_num FROM alembic_version")[0][0]


def use_pip(root):
    """Make the units run another installation's command."""
    (other := root / "opt/bin/jetbridge").parent.mkdir(parents=True)
    other.write_text(f"#!/bin/sh\ncat {root}/opt/$2\n")
    other.chmod(0o755)
    for unit in (root / UNITS).glob("*.service"):
        earlier = shipped_text(unit.name).replace(str(program()), str(other)).replace("PartOf=", "# PartOf=")
        (root / "opt" / unit.name).write_text(earlier)
        unit.write_text(earlier.replace("--port 8774", "--port 9000"))
    return other


def test_an_upgrade_backs_up_the_old_schema_and_migrates(tmp_path, database):
    assert (package(tmp_path, "stop"), package(tmp_path, "configure")) == (0, 0)
    (backup,) = (tmp_path / BACKUPS).iterdir()
    with tarfile.open(backup) as tar:
        manifest = json.load(tar.extractfile("manifest.json"))
    assert (manifest["revision"], revision(database)) == ("0040", HEAD)
    assert str(tmp_path / CONFIG) in [each["path"] for each in manifest["files"]]
    assert not (tmp_path / RECORD).exists()
    assert not list((tmp_path / UNITS).glob("*.bak"))


def test_an_upgrade_gives_the_nightly_backup_its_credential(tmp_path, database):
    timer = BackupTimer(tmp_path)
    timer.schedule_file.write_text(json.dumps({"repository": "/mnt/backup", "state_dir": str(database.parent)}))
    assert package(tmp_path, "configure") == 0
    assert timer.credential_file.stat().st_mode & 0o777 == 0o600
    assert BackupNotes(database.parent).accepts(timer.credential_file.read_text().strip())


def test_a_failed_migration_changes_nothing_and_names_the_way_back(tmp_path, database, capsys):
    query(database, "CREATE TABLE volume_copies (in_the_way)")
    before = dump(database)
    assert (package(tmp_path, "stop"), package(tmp_path, "configure")) == (0, 1)
    error = capsys.readouterr().err
    assert "Your data is unchanged" in error
    assert "apt install --allow-downgrades ./jetbridge_0." in error
    assert dump(database) == before
    assert (tmp_path / RECORD).exists()
    query(database, "DROP TABLE volume_copies")
    assert (package(tmp_path, "configure"), revision(database)) == (0, HEAD)


def test_a_service_that_simulates_a_fleet_is_upgraded(tmp_path, database):
    (fleet := tmp_path / "fleet.yaml").write_text("hosts: []\n")
    database.with_name("files.json").write_text(json.dumps({str(fleet): "configuration"}))
    assert (package(tmp_path, "configure"), revision(database)) == (0, HEAD)


def test_a_database_that_a_process_outside_the_units_uses_is_not_migrated(tmp_path, database, capsys):
    (lock := StateDir(database.parent)).take()
    try:
        assert (package(tmp_path, "configure"), revision(database)) == (1, "0040")
    finally:
        lock.release()
    assert "used by another jetbridge" in capsys.readouterr().err


def test_a_configured_database_is_never_migrated(tmp_path, database, capsys):
    shared = database.rename(tmp_path / "shared.sqlite3")
    with (tmp_path / CONFIG).open("a") as file:
        file.write(f"[database]\nconnection = sqlite:///{shared}\n")
    assert (package(tmp_path, "configure"), revision(shared)) == (0, "0040")
    assert "jetbridge db upgrade --config-file" in capsys.readouterr().err


def test_a_pip_installation_switches_with_its_port_and_the_new_directives(tmp_path, database):
    other = use_pip(tmp_path)
    assert (package(tmp_path, "configure"), revision(database)) == (0, HEAD)
    service, helper = ((tmp_path / UNITS / f"{name}.service").read_text() for name in ("jetbridge", "jetbridge-helper"))
    assert service == shipped_text("jetbridge.service").replace("--port 8774", "--port 9000")
    assert "\nPartOf=jetbridge.service" in helper
    assert str(other) not in helper


def test_a_missing_plug_in_stops_the_switch_and_a_removal_leaves_the_other_installation(tmp_path, database, capsys):
    other = use_pip(tmp_path)
    with (tmp_path / CONFIG).open("a") as file:
        file.write("[filter_scheduler]\nenabled_filters = ComputeFilter,OurFilter\n")
    assert (package(tmp_path, "configure"), revision(database)) == (1, "0040")
    assert "lacks OurFilter" in capsys.readouterr().err
    assert package(tmp_path, "remove") == 0
    assert str(other) in (tmp_path / UNITS / "jetbridge.service").read_text()


def test_a_removal_uninstalls_and_keeps_the_data(tmp_path, capsys):
    assert run(["init", "--root", str(tmp_path), "--yes", "--controller-only"]) == 0
    BackupTimer(tmp_path).install(Schedule(repository="/mnt/backup", state_dir=tmp_path / STATE))
    assert package(tmp_path, "remove") == 0
    assert "run `jetbridge backups setup`" in capsys.readouterr().out
    assert not list((tmp_path / UNITS).iterdir())
    assert (tmp_path / CONFIG).exists()
    assert (tmp_path / STATE / "jetbridge.sqlite3").exists()


def test_a_removal_during_an_operation_gives_advice_that_works(tmp_path, database, capsys):
    assert package(tmp_path, "configure") == 0
    with closing(sqlite3.connect(database)) as connection, connection:
        connection.execute("UPDATE instances SET task_state = 'rebooting'")
    with (tmp_path / CONFIG).open("a") as file:
        file.write("[libvirt]\nconnection_uri = test:///default\n")
    assert package(tmp_path, "remove") == 1
    assert "run `jetbridge uninstall --force` first" in capsys.readouterr().err
    assert (tmp_path / UNITS / "jetbridge.service").exists()
    assert run(["uninstall", "--force", "--root", str(tmp_path)]) == 0
    (tmp_path / UNITS / NETWORK_UNIT).write_text(shipped_text(NETWORK_UNIT))  # it stays for routed guests
    assert package(tmp_path, "remove") == 0
    assert not list((tmp_path / UNITS).iterdir())


@pytest.mark.parametrize(
    ("policy", "started"),
    [
        ("exit 0", ["start jetbridge-helper.service jetbridge.service"]),
        ("exit 101", []),
        ('[ "$*" != "jetbridge.service start" ] || exit 101', ["start jetbridge-helper.service"]),
    ],
)
def test_an_upgrade_starts_only_what_policy_rc_d_allows(tmp_path, monkeypatch, capsys, policy, started):
    assert run(["init", "--root", str(tmp_path), "--yes", "--controller-only"]) == 0
    (calls := tmp_path / "calls").touch()
    record = Record(version="0.2", stopped=["jetbridge-helper.service", "jetbridge.service"])
    files = {POLICY: policy, "bin/systemctl": f'#!/bin/sh\necho "$*" >>{calls}', RECORD: record.model_dump_json()}
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}/bin:{os.environ['PATH']}")
    assert package(tmp_path, "configure") == 0
    assert calls.read_text().splitlines() == started
    assert ("run `systemctl start " in capsys.readouterr().err) == ("101" in policy)
    assert not (tmp_path / RECORD).exists()


def test_a_machine_without_an_installation_is_left_alone(tmp_path):
    assert [package(tmp_path, command) for command in ("stop", "configure", "remove")] == [0, 0, 0]
    assert list(tmp_path.iterdir()) == []


def test_make_deb_refuses_another_release():
    done = subprocess.run([sys.executable, "-m", "scripts.deb", "11"], capture_output=True, text=True, check=False)
    assert done.returncode == 2
    assert "only Debian 12 and 13 and Ubuntu 24.04 and 26.04" in done.stderr
