"""``jetbridge backups restore --all`` after each kind of loss. tests/guest also has it stop and start the service."""

import shutil

import pytest

from jetbridge.cli.shared.failures import UNREACHABLE, USAGE
from tests.system.support.backups import Nightly
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import force_down
from tests.system.support.restores import hosts, migrate, refusal
from tests.system.support.teams import with_users
from tests.system.support.volumes import GPU, Volume

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow, pytest.mark.direct_hosts("stops the hosts with the service")]


@pytest.fixture
def nightly(tmp_path, capsys):
    with running(tmp_path, hosts(2), with_users(tmp_path)) as cloud:
        yield Nightly(cloud, capsys)


def test_a_server_of_a_lost_host_returns_without_a_volume_that_has_no_backup(nightly):
    cloud = nightly.cloud
    guest = nightly.boot("vm", "admin", GPU, host="h1")
    saved = nightly.volume("saved", guest, "admin")
    nightly.set_up()
    nightly.night()
    newer = nightly.volume("newer", guest, "admin")
    cloud.stop()
    shutil.rmtree(cloud.state / "sim/h1")
    cloud.write_fleet(fleet(host("h2", [gpu(1)])))
    nightly.start()
    force_down(cloud, "h1")

    outcome = nightly("restore", "--all", "--yes", "--json", code=1)
    [failed] = outcome["failed"]
    assert failed["id"] == newer.id
    assert f"server {guest.id} returns without it" in failed["error"]
    assert guest.do("os-start") == "ACTIVE"
    assert guest.read() == "vm"
    assert [each.id for each in Volume.of(guest)] == [saved.id]
    assert saved.read_in(guest) == "saved"


def test_after_a_damaged_database_the_newer_data_on_the_hosts_is_adopted_instead_of_restored(nightly):
    cloud = nightly.cloud
    guest = nightly.boot("train", "admin", GPU, host="h1")
    nightly.set_up()
    nightly.night()
    migrate(guest, "h2")
    guest.write("newest")
    cloud.stop()
    for each in cloud.state.glob("jetbridge.sqlite3*"):
        each.write_bytes(b"damaged" * 1000)
    assert "repeat this command" in nightly("restore", "--all", "--yes", code=UNREACHABLE)
    nightly.start()

    asked = nightly("restore", "--all", code=USAGE)
    assert "server train moved from h1 to h2 running yes" in " ".join(asked.split())
    assert "nothing was adopted" in asked
    assert "jetbridge adopt" in refusal(guest, "delete")
    done = nightly("restore", "--all", "--yes")
    assert "adopted 1 of 1 change" in done
    assert "0 restored, 0 failed" in done
    assert guest.running_on == ["h2"]
    assert guest.read() == "newest"


def test_a_file_is_checked_before_anything_is_stopped_or_replaced(nightly, tmp_path):
    cloud, file = nightly.cloud, tmp_path / "monday.tar.gz"
    assert "is not a file" in nightly("restore", "--all", file, code=USAGE)
    file.write_text("no archive")
    assert "is not a complete backup" in nightly("restore", "--all", file, "--yes", code=1)
    file.unlink()
    nightly.jetbridge("backup", file, "--state-dir", cloud.state)
    assert "Leave out --snapshot" in nightly("restore", "--all", file, "--snapshot", "1f", code=USAGE)
    assert "Add --yes" in nightly("restore", "--all", file, code=USAGE)
    assert "is used by another jetbridge" in nightly("restore", "--all", file, "--yes", code=1)
    assert not list(cloud.state.glob("restore-*"))
    cloud.stop()
    assert "Then run `jetbridge adopt`" in nightly("restore", "--all", file, "--yes", code=UNREACHABLE)
    assert list(cloud.state.glob("restore-*"))
    nightly.start()
