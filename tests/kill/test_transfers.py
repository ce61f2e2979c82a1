"""A kill in the middle of a backup's download or a restore's upload harms no guest, and leaves nothing behind."""

from contextlib import suppress

import httpx
import pytest

from jetbridge.steps.observer import Moment
from tests.kill.transfers import check_clean
from tests.system.support.child import KillPoint
from tests.system.support.moves import Guest
from tests.system.support.transfers import (
    J,
    archive_of,
    leftovers,
    lose_files,
    more_than_the_sockets_hold,
    restore_as_new,
    restore_in_place,
)
from tests.system.support.volumes import GPU, Volume, hosts

LARGE = "x" * (24 << 20)


@pytest.fixture
def cloud(killable):
    killable.write_fleet(hosts())
    killable.start()
    return killable


def test_a_killed_download_leaves_the_guest_running_and_the_next_one_works(cloud):
    guest = Guest.boot(cloud, GPU)
    guest.write(content := more_than_the_sockets_hold())
    with cloud.client.stream("GET", f"{cloud.url}{J}/servers/{guest.id}/archive") as response:
        chunks = response.iter_bytes()
        assert next(chunks)  # a joined host connects only after the response has begun
        cloud.kill()
        with pytest.raises(httpx.TransportError):
            list(chunks)
    cloud.start()
    check_clean(cloud)
    assert (guest.wait_stable(), guest.running_on) == ("ACTIVE", ["h1"])
    assert content.encode() in archive_of(guest)


@pytest.mark.parametrize("in_place", [True, False])
def test_a_killed_upload_leaves_nothing_and_can_be_repeated(cloud, in_place):
    guest = Guest.boot(cloud, GPU)
    (volume := Volume.attached_with_marker(guest)).write(LARGE)
    content = archive_of(guest)
    if in_place:
        lose_files(guest, volume)

    def send(body):
        return restore_in_place(guest, [volume], body) if in_place else restore_as_new(cloud, body)

    def killed_in_the_middle():
        yield content[: 12 << 20]
        cloud.until(lambda: list(cloud.state.glob("sim/*/volumes/.upload*/*/*")), "the volume is arriving")
        cloud.kill()
        killed.append(True)

    killed = []
    with suppress(httpx.TransportError):
        assert not send(killed_in_the_middle()).is_success
    cloud.until(lambda: killed, "the fault has struck")
    cloud.start()
    for name in ("h1", "h2"):
        cloud.update_resources(name)
    cloud.until(lambda: not leftovers(cloud.state), "nothing is left", lambda: leftovers(cloud.state))

    response = send(content).raise_for_status()
    restored = guest if in_place else Guest(cloud, response.json()["import"]["id"])
    assert (restored.do("os-start") if in_place else restored.wait_stable()) == "ACTIVE"
    assert restored.read() == guest.id
    assert Volume.of(restored)[0].read_in(restored) == LARGE
    check_clean(cloud)


def test_a_killed_recovery_keeps_its_upload_and_completes(cloud):
    content = archive_of(guest := Guest.boot(cloud, GPU))
    lose_files(guest)
    cloud.arm(KillPoint("take-disk", Moment.CHANGED))
    with suppress(httpx.TransportError):
        restore_in_place(guest, [], content)
    cloud.wait_killed()
    cloud.start()
    assert (guest.wait_stable(), guest.do("os-start"), guest.read()) == ("SHUTOFF", "ACTIVE", guest.id)
    check_clean(cloud)
