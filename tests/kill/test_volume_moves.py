"""SIGKILL in every step that moves a volume. The move resumes, the marker stays, and one host at most can write to it."""

from __future__ import annotations

import pytest

from jetbridge.model.workflow import COPY_VOLUMES, FETCH_VOLUMES, RECALL_VOLUMES, RETURN_VOLUMES, WORKFLOWS
from jetbridge.steps.observer import Moment
from jetbridge.virt.simulated.disks import read_data
from tests.kill.moves import VOLUME_STEPS
from tests.kill.restarts import killed_at_each
from tests.kill.results import check_results
from tests.system.support.child import SENT, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.moves import Guest, check_agreement, delete_all
from tests.system.support.volumes import GPU, Volume, check_attachments, check_no_copies, volume_files

FETCHED, DEACTIVATED = KillPoint("fetch_volume", SENT), KillPoint("deactivate_volume", SENT)
CASES = {}
"""Each scenario, with the steps and calls in which it is killed."""


def hosts(failing_on_h2=None):
    fail = {failing_on_h2: {"error": "injected", "times": 99}} if failing_on_h2 else {}
    return fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)], simulate={"fail": fail}))


def case(*kill_points):
    def register(scenario):
        CASES[scenario.__name__] = scenario, kill_points
        return scenario

    return register


@case(COPY_VOLUMES, DEACTIVATED, "switch", "spawn")
def migration(cloud, guest, volume, killed):
    killed(lambda: cloud.act(guest.id, "migrate"))
    assert (guest.wait_stable(), volume.host, volume.read_in(guest)) == ("VERIFY_RESIZE", "h2", volume.id)
    guest.do("confirmResize")


@case("check-disk", "release", "clean", "settle-volumes")
def confirmation(cloud, guest, volume, killed):
    guest.do("migrate")
    killed(lambda: cloud.act(guest.id, "confirmResize"))
    assert (guest.wait_stable(), volume.host, volume.read_in(guest)) == ("ACTIVE", "h2", volume.id)


@case("halt", FETCHED, DEACTIVATED, RETURN_VOLUMES, "switch-back", "clean")
def revert(cloud, guest, volume, killed):
    guest.do("migrate")
    volume.write("since the move")
    killed(lambda: cloud.act(guest.id, "revertResize"))
    assert (guest.wait_stable(), volume.host, volume.read_in(guest)) == ("ACTIVE", "h1", "since the move")


@case(COPY_VOLUMES, "switch", RECALL_VOLUMES, "switch-back", "clean")
def failed_start(cloud, guest, volume, killed):
    guest.do("os-stop")
    guest.do("jetbridge:release")
    other = Guest.boot(cloud, GPU)
    cloud.reload(hosts("start_domain"))
    killed(lambda: cloud.act(guest.id, "os-start"))
    assert (guest.wait_stable(), guest.host, volume.host) == ("SHUTOFF", "h1", "h1")
    cloud.delete(other.id)
    cloud.wait_gone(other.id)
    assert (guest.do("os-start"), volume.read_in(guest)) == ("ACTIVE", volume.id)


@case("await-copy", FETCHED, COPY_VOLUMES, DEACTIVATED, "switch-volumes", "wake-copies")
def attach(cloud, guest, volume, killed):
    volume.detach(guest)
    successor = Guest.boot(cloud, GPU, on="h2")
    killed(lambda: volume.attach(successor))
    assert (volume.wait("in-use").host, volume.read_in(successor)) == ("h2", volume.id)


@case(FETCH_VOLUMES, "plug-volume")
def waiting_attach(cloud, guest, volume, killed):
    """The attach and the move of its volume are two operations, whose steps have no fixed order."""
    attach(cloud, guest, volume, killed)


@case("clean", "wake-copies", "settle-volumes")
def failed_attach(cloud, guest, volume, killed):
    volume.detach(guest)
    successor = Guest.boot(cloud, GPU, on="h2")
    cloud.reload(hosts("fetch_volume"))
    killed(lambda: volume.attach(successor))
    assert (volume.wait("available").host, read_data(volume.file)) == ("h1", volume.id)


@case(COPY_VOLUMES, "switch-volumes")
def drain(cloud, guest, volume, killed):
    delete_all(cloud)
    killed(lambda: cloud.client.post(f"{cloud.url}/jetbridge/v1/hosts/h1/drain", json={}))
    assert (volume.host, read_data(volume.file)) == ("h2", volume.id)


@pytest.mark.ci
def test_every_step_is_killed():
    killed = {each for _, kill_points in CASES.values() for each in kill_points}
    assert killed >= {*VOLUME_STEPS, *WORKFLOWS["volume-move"].steps}


@pytest.mark.timeout(900)
@pytest.mark.parametrize("moment", [Moment.RECORDED, Moment.CHANGED])
@pytest.mark.parametrize("name", CASES)
def test_a_move_that_is_killed_in_each_step_keeps_the_volume(killable, name, moment):
    """The service is killed before each step's work, or after it. A kill at a call always comes inside its step."""
    cloud, (scenario, listed) = killable, CASES[name]
    steps = [each for each in listed if moment is Moment.CHANGED or isinstance(each, str)]
    kill_points = [KillPoint(each, moment) if isinstance(each, str) else each for each in steps]

    def killed(request):
        with killed_at_each(cloud, kill_points, lambda: volume_files(cloud)):  # no volume may be active on two hosts
            request()
        check_agreement(cloud)

    cloud.write_fleet(hosts())
    cloud.start()
    guest = Guest.boot(cloud, GPU)
    scenario(cloud, guest, Volume.attached_with_marker(guest), killed)
    check_agreement(cloud)
    check_results(cloud)
    check_attachments(cloud)
    check_no_copies(cloud)
