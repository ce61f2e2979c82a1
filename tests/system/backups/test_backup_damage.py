"""Damage to the repository of the nightly backup, with each version of restic."""

import os
import shutil

import pytest

from jetbridge.cli.machine.backups.check_record import CheckRecord
from jetbridge.cli.machine.backups.checks import part_of
from tests.servers.restic_rest import rest_server
from tests.system.support.backups import BACKUPS
from tests.system.support.backups import each_restic as each_restic
from tests.system.support.backups import nightly as nightly

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow, pytest.mark.usefixtures("each_restic")]
ALERT = 'jetbridge_backup_repository_problems{problem="damage"} 1.0'


def zero(file, offset, length):
    with file.open("r+b") as opened:
        opened.seek(offset, os.SEEK_END if offset < 0 else os.SEEK_SET)
        opened.write(bytes(length))


def save(nightly, guest):
    """Save one server, and return the new packs with its tree and with its data."""
    before = nightly.packs()
    nightly("run", guest.id)
    tree, data = sorted(nightly.packs() - before, key=lambda each: each.stat().st_size)
    return tree, data


def boot_with_data(nightly, name, mebibytes=6):
    """Return a server, and its data. That is long enough for later backups to share chunks of it."""
    guest, text = nightly.boot(name), os.urandom(mebibytes << 19).hex()
    guest.write(text)
    return guest, text


def zero_the_middle(pack):
    zero(pack, pack.stat().st_size // 2, 4096)


DAMAGE = {
    "zeroed": zero_the_middle,
    "truncated": lambda pack: os.truncate(pack, pack.stat().st_size // 2),
    "missing": os.unlink,
}


@pytest.mark.parametrize(  # restic 0.14 retries a short or missing file for a minute
    "how", ["zeroed", *(pytest.param(each, marks=pytest.mark.long_only) for each in ("truncated", "missing"))]
)
def test_a_damaged_pack_is_found_reported_and_repaired(nightly, how):
    (guest, text), other = boot_with_data(nightly, "vm", 16), nightly.boot("other")
    nightly.set_up()
    DAMAGE[how](save(nightly, guest)[1])

    errors = nightly.night(code=1)
    assert "Its last backup is damaged" in errors[guest.id]
    assert errors[other.id] is None
    assert errors[None] is None
    status = nightly.client("status")
    assert "2 of 3 saved" in status
    assert "The repository is damaged. It affects 2 backups: server vm of" in " ".join(status.split())
    assert ALERT in nightly.metrics()
    assert nightly.restored(other) == "other"

    tonight = nightly.snapshots(guest)[-1]
    assert "Add --yes" in nightly("repair", code=2)
    assert "The repository is repaired" in nightly("repair", "--yes")
    assert "3 of 4 saved" in nightly.client("status")  # the restored server is the fourth
    assert ALERT not in nightly.metrics()
    assert nightly.restored(guest, "--snapshot", tonight.id) == text  # mended by the new backup
    nightly.restic("check", "--read-data")


def test_a_restore_takes_the_last_good_backup_and_a_failed_read_destroys_nothing(nightly):
    guest, text = boot_with_data(nightly, "vm", 16)
    nightly.set_up()
    save(nightly, guest)
    guest.write(text + "later")  # the chunks that only the first backup has stay in its pack
    _, data = save(nightly, guest)
    (first, second), whole = nightly.snapshots(guest), data.read_bytes()
    zero_the_middle(data)
    assert [each["snapshot"] for each in nightly("check", "--json", code=1)["damaged"]] == [second.id]
    assert f"The last good one is {first.label}" in nightly.teams.ok("GET", BACKUPS)["backups"][0]["error"]
    assert nightly.restored(guest) == text

    data.write_bytes(whole)  # as if only the read had failed
    assert "No damage is known" in nightly("repair")
    assert nightly.restored(guest) == text + "later"


def test_a_damaged_tree_of_a_deleted_server_blocks_nothing_else(nightly):
    (deleted, _), other = boot_with_data(nightly, "deleted", 1), nightly.boot("other")
    nightly.set_up()
    zero(save(nightly, deleted)[0], 20, 30)
    nightly("run", other.id)
    nightly.teams.delete({"id": deleted.id})
    shutil.rmtree(nightly.timer.cache / "restic")  # as on a new machine

    output = nightly("restore", "other", "--yes")
    assert "these backups are damaged: server deleted of" in output
    assert "is running" in output
    assert not any(nightly.night(code=1).values())
    assert "cannot be repaired: server deleted of" in nightly("repair", "--yes")
    assert nightly.snapshots(deleted) == []
    assert not any(nightly.night().values())
    assert nightly.restored(other) == "other"


@pytest.mark.parametrize("folder", ["index", "snapshots"])
def test_a_damaged_index_or_snapshot_file_is_repaired(nightly, folder):
    guest = nightly.boot("vm")
    nightly.set_up()
    nightly("run", "vm")
    zero(next((nightly.location / folder).iterdir()), 20, 30)
    shutil.rmtree(nightly.timer.cache / "restic")
    nightly.night(code=1)
    assert ALERT in nightly.metrics()
    nightly("repair", "--yes")
    assert not any(nightly.night().values())
    assert nightly.restored(guest) == "vm"


def test_the_nights_read_back_every_part_and_remember_damage_in_between(nightly):
    guest, _ = boot_with_data(nightly, "vm")
    nightly.set_up("--check-days", "0")
    _, data = save(nightly, guest)
    zero_the_middle(data)
    assert "reading back" not in nightly("run")

    nightly("setup", "--check-days", "100")
    part, _ = part_of(data.name, 100)
    CheckRecord(last_part=(part - 2) % 100).write(nightly.repository.record_file)
    assert "No damage was found" in nightly("check")
    assert f"reading back part {part} of 100" in nightly("run", code=1)
    assert f"reading back part {part % 100 + 1} of 100" in nightly("check", code=1)
    assert ALERT in nightly.metrics()


def test_a_repository_on_a_server_is_repaired(nightly, each_restic):
    guest, text = boot_with_data(nightly, "vm")
    nightly.set_up()
    _, data = save(nightly, guest)
    zero_the_middle(data)
    with rest_server(nightly.location) as server:
        nightly("setup", server.location)
        nightly("check", "--all", code=1)
        if each_restic == "0.14":
            assert f"data/{data.name[:2]}/{data.name}" in nightly("repair", "--yes", code=1)
            data.unlink()
        assert "The repository is repaired" in nightly("repair", "--yes")
        assert nightly.restored(guest) == text


def test_a_repair_keeps_the_backups_of_a_server_that_it_could_not_save_again(nightly):
    guest, _ = boot_with_data(nightly, "vm")
    nightly.set_up()
    zero_the_middle(save(nightly, guest)[1])
    nightly("check", code=1)
    shutil.rmtree(guest.disk.parent)
    assert "The repair is incomplete" in nightly("repair", "--yes", "--retry-after", "0", code=1)
    assert len(nightly.snapshots(guest)) == 1
    assert "restic dump failed" in nightly("restore", "vm", "--yes", code=1)
