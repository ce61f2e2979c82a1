"""The retention of nightly backups, with each version of restic."""

import os
import subprocess
from contextlib import contextmanager, suppress

import pytest

from tests.servers.restic_rest import rest_server
from tests.system.support.backups import each_restic as each_restic
from tests.system.support.backups import nightly as nightly

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow, pytest.mark.usefixtures("each_restic")]
ONE_DAY = ("--keep-daily", "1", "--keep-weekly", "0", "--keep-monthly", "0")


@contextmanager
def small_disk(folder):
    folder.mkdir()
    if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=16m", "backups", folder], check=False).returncode:
        pytest.skip("needs the right to mount")
    try:
        yield
    finally:
        subprocess.run(["umount", "--lazy", folder], check=True)


@pytest.mark.parametrize("command", ["run", "prune"])
def test_a_repository_without_a_free_byte_is_restored_from_and_freed(nightly, command):
    guest = nightly.boot("vm")
    with small_disk(nightly.location):
        nightly.set_up()
        nightly.night()
        for days_ago in (3, 4, 5):
            nightly.plant(guest.id, days_ago, os.urandom(3 << 20))
        with suppress(OSError):
            (nightly.location / "other-data").write_bytes(bytes(16 << 20))
        assert nightly.restored(guest) == "vm"
        guest.write(text := os.urandom(1 << 20).hex())
        nightly("setup", *ONE_DAY)
        if command == "prune":
            assert "3 backups removed" in nightly("prune")
        assert not any(nightly.night().values())
        assert nightly.restored(guest) == text


def test_a_read_only_repository_is_restored_from(nightly):
    guest = nightly.boot("vm")
    with small_disk(nightly.location):
        nightly.set_up()
        nightly.night()
        subprocess.run(["mount", "-o", "remount,ro", nightly.location], check=True)
        assert nightly.restored(guest) == "vm"


def test_a_run_at_noon_keeps_the_night_and_one_server_can_be_saved_alone(nightly):
    guest, other = nightly.boot("vm"), nightly.boot("other")
    nightly.set_up(*ONE_DAY)
    for days_ago in (3, 1.5, 0.001):
        nightly.plant(guest.id, days_ago)
    _, *recent = nightly.snapshots(guest)
    assert "1 saved, 0 failed" in nightly("run", "vm")
    assert len(nightly.snapshots(guest)) == 4
    assert nightly.snapshots(other) == []
    assert "no server or detached volume" in nightly("run", "mv", code=3)
    nightly.night()
    assert nightly.snapshots(guest)[:2] == recent


def test_retention_can_be_turned_off_and_run_alone(nightly):
    guest = nightly.boot("vm")
    nightly.set_up(*ONE_DAY, "--no-prune")
    nightly.plant(guest.id, 3)
    nightly.night()
    old, new = nightly.snapshots(guest)
    assert f"would remove: {old.label}" in nightly("prune", "--dry-run")
    assert [each["snapshot"] for each in nightly("prune", "--json")["removed"]] == [old.id]
    assert nightly.snapshots(guest) == [new]


def test_an_append_only_repository_gets_good_nights(nightly):
    guest = nightly.boot("vm")
    nightly.set_up(*ONE_DAY)
    nightly.plant(guest.id, 3)
    with rest_server(nightly.location) as server:
        server.append_only = True
        nightly("setup", server.location)
        assert not any(nightly.night().values())
        assert "--no-prune" in nightly.client("status")
        assert "refuses to delete" in nightly("prune", code=1)
        nightly("setup", "--no-prune")
        assert "warning" not in nightly("run")
        assert "failed" not in nightly.client("status")
        assert nightly.restored(guest) == "vm"


def test_nothing_is_pruned_while_a_restore_reads(nightly):
    guest, data = nightly.boot("vm"), os.urandom(8 << 20)
    nightly.set_up(*ONE_DAY)
    nightly.plant(guest.id, 3, data)
    (old,) = nightly.snapshots(guest)
    with nightly.repository.reading(old) as chunks:
        first = next(chunks)
        assert "a restore or another restic process uses the repository" in nightly("run")
        assert first + b"".join(chunks) == data
    nightly.night()
    assert old not in nightly.snapshots(guest)


def test_a_volume_keeps_its_only_backup_when_that_of_its_server_expires(nightly):
    deleted, unsaved = nightly.boot("deleted"), nightly.boot("unsaved", metadata={"jetbridge:backup": "false"})
    volume = nightly.volume("weights", deleted)
    nightly.set_up("--keep-deleted-days", "0")
    nightly.night()
    nightly.teams.delete({"id": deleted.id})
    volume.wait("available").attach(unsaved).raise_for_status()
    volume.wait("in-use")
    nightly.night()
    assert [each.volumes for each in nightly.snapshots(deleted)] == [(volume.id,)]
    nightly.teams.delete({"id": unsaved.id})
    volume.wait("available")
    nightly.night()
    assert nightly.snapshots(deleted) == []
