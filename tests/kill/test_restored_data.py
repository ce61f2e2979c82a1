"""A kill loses nothing of a restore that needs only disk space, or whose newer data changes the record."""

import pytest

from jetbridge.cli.shared.failures import UNREACHABLE
from jetbridge.steps.observer import Moment
from tests.kill.restarts import killed_at_each
from tests.kill.transfers import check_clean
from tests.system.support import drives, points
from tests.system.support.backups import HOSTS, Nightly
from tests.system.support.child import KillableCloud, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.firmware import add_image
from tests.system.support.guest_state import TPM, tpm_file
from tests.system.support.invariants import check_always, tables_of
from tests.system.support.moves import Guest, check_audit
from tests.system.support.teams import Teams, with_users
from tests.system.support.transfers import J, archive_of, lose_files, restore_as_new
from tests.system.support.volumes import GPU, Volume, boot, check_attachments, new

RECOVERY = ("reserve", "take-disk", "switch", "spawn", "finish")
each_moment = pytest.mark.parametrize("moment", [Moment.RECORDED, Moment.CHANGED])


@pytest.fixture
def cloud(killable):
    killable.write_fleet(fleet(host("h1", [gpu(1)]), host("h2", [])))
    killable.start()
    return killable


def killed_in_each_step(cloud, moment):
    return killed_at_each(cloud, [KillPoint(step, moment) for step in RECOVERY], lambda: check_always(cloud))


def copy_in(cloud):
    [(uuid,)] = cloud.sql("SELECT uuid FROM instances WHERE display_name = 'copy' AND deleted = 0")
    return Guest(cloud, uuid)


@each_moment
def test_a_copy_gets_its_data_while_the_only_gpu_is_busy(cloud, moment):
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest)
    content = archive_of(guest)
    with killed_in_each_step(cloud, moment):
        restore_as_new(cloud, content, name="copy")
    copy = copy_in(cloud)
    assert (cloud.wait(copy.id, "SHUTOFF")["jetbridge:footprint"], len(guest.devices)) == ("disks_only", 1)
    guest.do("os-stop")
    guest.do("jetbridge:release")
    assert (copy.do("os-start"), copy.read(), Volume.of(copy)[0].read_in(copy)) == ("ACTIVE", guest.id, volume.id)
    check_clean(cloud)


@each_moment
def test_a_newer_archive_gives_the_record_its_size_and_its_volume(cloud, moment):
    """A revert and a detach leave the record as a database has it that is older than the archive."""
    guest = Guest.boot(cloud, {})
    volume = Volume.attached_with_marker(guest)
    guest.resize({}, disk=3)
    content = archive_of(guest)
    guest.do("revertResize")
    volume.detach(guest).raise_for_status()
    lose_files(guest, volume.wait("available"))
    parameters = {"server": guest.id, "volume": volume.id, "attach": volume.id, "newer": True}
    with killed_in_each_step(cloud, moment):
        cloud.client.post(f"{cloud.url}{J}/restores", params=parameters, content=content)
    assert (guest.wait_stable(), guest.do("os-start"), guest.read()) == ("SHUTOFF", "ACTIVE", guest.id)
    assert (drives.sizes(guest), volume.read_in(guest)) == ((3, 3, 3), volume.id)
    check_clean(cloud)


@pytest.fixture
def nightly(tmp_path, capsys):
    cloud = KillableCloud(tmp_path, with_users(tmp_path))
    cloud.write_fleet(HOSTS)
    cloud.start()
    try:
        yield Nightly(cloud, capsys)
    finally:
        cloud.stop()


each_part_of_the_command = pytest.mark.parametrize(
    "point",
    [
        KillPoint("create-volume-file", Moment.CHANGED),
        KillPoint("api.jetbridge.recovery.from_archive.server_draft.store", points.COMMITTED),
        KillPoint("take-disk", Moment.CHANGED),
    ],
    ids=lambda point: point.step,
)


def restore_twice(nightly, point):
    """Lose the machine, kill the service during the first restore, and repeat the command."""
    cloud, command = nightly.cloud, ("restore", "--all", "--yes", *nightly.replace_machine(HOSTS))
    cloud.stop()
    cloud.start(kill_point=point)
    nightly.teams = Teams(cloud)
    nightly(*command, code=UNREACHABLE)
    cloud.wait_killed()
    check_always(cloud)
    nightly.start()
    cloud.until(lambda: not tables_of(cloud).builds, "the interrupted operations have ended")
    nightly(*command)


@each_part_of_the_command
def test_a_repeated_command_returns_a_shelved_server_as_it_was_saved_later(nightly, point):
    guest = nightly.boot("vm", specs=GPU)
    guest.do("shelve")
    nightly.set_up()
    nightly.night()
    guest.do("unshelve")
    drives.grow(guest, 5).raise_for_status()
    volume = nightly.volume("data", guest)
    guest.write("newer")
    nightly("run", "vm")
    restore_twice(nightly, point)
    assert (guest.do("os-start"), guest.read(), drives.sizes(guest)) == ("ACTIVE", "newer", (5, 5, 5))
    assert volume.read_in(guest) == "data"
    check_attachments(nightly.cloud)
    check_audit(nightly.cloud)


@each_part_of_the_command
def test_a_repeated_command_returns_a_new_server_on_a_volume_with_its_tpm(nightly, point):
    cloud = nightly.cloud
    nightly.set_up()
    nightly.night()
    system = new("image", uuid=add_image(cloud, hw_firmware_type="uefi"), boot_index=0)
    guest = boot(cloud, system, image=False, specs=TPM)
    Volume.of(guest)[0].write("system")
    tpm = tpm_file(guest).read_text()
    nightly("run", guest.id)
    restore_twice(nightly, point)
    assert (guest.do("os-start"), Volume.of(guest)[0].read_in(guest)) == ("ACTIVE", "system")
    assert tpm_file(guest).read_text() == tpm
    check_attachments(cloud)
    check_audit(cloud)
