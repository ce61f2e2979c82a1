"""Power actions are checked against the guest. tests/guest/test_power.py has real guests."""

import pytest

from jetbridge.compute.operations import power
from tests.system.support.cloud import running
from tests.system.support.lost_data import upload
from tests.system.support.moves import EVERYTHING, Guest, check_agreement, delete_all, every_kind, prepare

pytestmark = pytest.mark.all_in_one

SOFT, HARD = {"type": "SOFT"}, {"type": "HARD"}
NEVER = 10**6


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("power"), every_kind()) as started:
        prepare(started)
        yield started


@pytest.fixture
def cloud(shared, monkeypatch):
    monkeypatch.setattr(power, "SHUTDOWN_RETRY_SECONDS", 0.01)
    yield shared
    delete_all(shared)


def domain_of(guest):
    return guest.cloud.hypervisor("h1").domain_by_uuid(guest.id)


def run_id(guest):
    """libvirt numbers each run of a domain."""
    return guest.cloud.domains("h1")[domain_of(guest).name]["id"]


@pytest.mark.parametrize("release", ["false", "true"])
def test_a_stop_repeats_its_request_until_the_guest_complies(cloud, release):
    guest = Guest.boot(cloud, {"jetbridge:release_on_stop": release})
    cloud.hypervisor("h1").guest_misses_shutdown(domain_of(guest).name, 3)
    assert guest.do("os-stop") == "SHUTOFF"
    assert domain_of(guest).powered_off


@pytest.mark.slow
def test_a_soft_reboot_restarts_a_slow_guest_with_its_devices_and_edits(cloud):
    guest, hypervisor = Guest.boot(cloud, EVERYTHING | {"jetbridge:release_on_stop": "true"}), cloud.hypervisor("h1")
    name, devices, before = domain_of(guest).name, guest.devices, run_id(guest)
    edited = hypervisor.domain_xml(name, defined=True).replace("<on_crash>destroy", "<on_crash>restart")
    hypervisor.define_domain(edited)
    hypervisor.guest_misses_shutdown(name, 3)

    assert (guest.do("reboot", SOFT), guest.message) == ("ACTIVE", "")
    assert run_id(guest) > before
    assert (guest.devices, hypervisor.domain_xml(name, defined=True)) == (devices, edited)
    check_agreement(cloud)

    hypervisor.guest_poweroff(name)
    cloud.until(lambda: cloud.show(guest.id).get("jetbridge:footprint") == "disks_only", "the server is released")


def test_a_soft_reboot_powers_off_a_guest_that_never_complies_and_says_so(cloud):
    image = upload(cloud, os_shutdown_timeout="0")
    guest = Guest(cloud, cloud.boot(cloud.flavor("deaf", {}), imageRef=image, host="h1"))
    assert guest.wait_stable() == "ACTIVE"
    before = run_id(guest)
    cloud.hypervisor("h1").guest_misses_shutdown(domain_of(guest).name, NEVER)
    assert guest.do("reboot", SOFT) == "ACTIVE"
    assert guest.message == "The guest did not shut down within 0 s, so it was powered off."
    assert run_id(guest) > before
    delete_all(cloud)
    cloud.client.delete(f"{cloud.url}/image/v2/images/{image}").raise_for_status()


def test_a_hard_reboot_replaces_a_soft_one_that_waits(cloud):
    guest = Guest.boot(cloud, {})
    before = run_id(guest)
    cloud.hypervisor("h1").guest_misses_shutdown(domain_of(guest).name, NEVER)
    cloud.act(guest.id, "reboot", SOFT)
    cloud.until(lambda: cloud.domains("h1")[domain_of(guest).name]["missed_requests"] < NEVER, "the guest is asked")
    assert guest.do("reboot", HARD) == "ACTIVE"
    assert run_id(guest) == before + 1


def test_a_guest_that_another_tool_paused_is_paused_and_can_be_unpaused(cloud):
    guest = Guest.boot(cloud, {})
    cloud.hypervisor("h1").pause_domain(domain_of(guest).name)
    cloud.update_resources("h1")
    cloud.wait(guest.id, "PAUSED")
    assert (guest.do("unpause"), domain_of(guest).state) == ("ACTIVE", "running")
