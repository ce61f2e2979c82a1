"""Device records stay correct when a guest dies, libvirtd restarts or the service is killed."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress

import pytest
from keystoneauth1.exceptions import ClientException
from openstack.exceptions import SDKException

from jetbridge.steps.observer import Moment
from jetbridge.virt.guest import hostdevs_of
from lab.hardware import EDU, NIC0, NIC1, NICS
from tests.lab.cloud import Cloud, Guest, wait_for
from tests.lab.conftest import Scenario

Boot = Callable[[str], Guest]
Arm = Callable[[str], None]
NO_RESPONSE_ERRORS = (SDKException, ClientException)
"""The service may die before it responds to the request that kills it."""


@pytest.fixture
def arm(cloud: Cloud) -> Iterator[Arm]:
    """Yield a function that restarts the service so that it kills itself after the given build or delete step."""

    def start(step: str) -> None:
        cloud.kill()
        cloud.start(kill_point=(step, Moment.CHANGED))

    yield start
    if cloud.kill_point is not None:  # the next scenario needs a service that does not kill itself
        cloud.kill()
        cloud.start()


def test_guest_that_dies_keeps_its_device(cloud: Cloud, boot: Boot, scenario: Scenario) -> None:
    """QEMU killed: the server stops, keeps its device, and starts again with it"""
    scenario.device = EDU.name
    guest = boot("edu")
    cloud.machine.run(f"kill -9 $(cat /run/libvirt/qemu/{guest.domain}.pid)")
    cloud.state_is(guest.id, "SHUTOFF")
    assert cloud.devices()[EDU.address]["instance_uuid"] == guest.id
    cloud.sdk.compute.start_server(guest.id)
    cloud.state_is(guest.id, "ACTIVE")
    guest.wait_ready()
    (proof,) = guest.report().of("edu")
    assert proof.dma
    scenario.evidence.append(f"after the second start: {proof}")


def test_guest_that_powers_off_by_itself(cloud: Cloud, boot: Boot, scenario: Scenario) -> None:
    """guest powers off: SHUTOFF, and the device is back on the host driver but still allocated"""
    scenario.device = NIC0.name
    server_id = cloud.create("near-nic", image="brief-guest")
    cloud.state_is(server_id, "SHUTOFF")
    (proof,) = Guest(cloud, server_id).report().proofs
    assert proof.dma
    scenario.evidence.append(str(proof))
    (assigned,) = [address for address, device in cloud.devices().items() if device["instance_uuid"] == server_id]
    assert cloud.devices()[assigned]["status"] == "allocated"
    assert cloud.machine.driver(assigned) == NIC0.driver


def test_stop_sends_the_power_button_to_the_guest(cloud: Cloud, boot: Boot, scenario: Scenario) -> None:
    """openstack server stop: the guest gets the power button; the device is unbound but still allocated"""
    scenario.device = EDU.name
    guest = boot("edu")
    cloud.openstack("server", "stop", guest.id)
    cloud.state_is(guest.id, "SHUTOFF")
    assert "guest: power button" in guest.console()
    assert cloud.machine.driver(EDU.address) is None
    assert cloud.devices()[EDU.address]["status"] == "allocated"
    scenario.evidence.append("power button")


def test_libvirtd_restarts_under_a_guest(cloud: Cloud, boot: Boot, scenario: Scenario) -> None:
    """libvirtd restarted: the guest keeps running, and a delete releases its device"""
    scenario.device = NIC0.name
    guest = boot("near-nic")
    process = cloud.machine.run(f"cat /run/libvirt/qemu/{guest.domain}.pid")
    cloud.machine.run(
        "kill $(pidof libvirtd); while pidof libvirtd; do sleep 0.2; done; libvirtd -d; until virsh -q uri; do sleep"
        " 0.5; done",
    )
    assert cloud.machine.run(f"cat /run/libvirt/qemu/{guest.domain}.pid") == process
    cloud.state_is(guest.id, "ACTIVE")
    (assigned,) = [address for address, device in cloud.devices().items() if device["instance_uuid"] == guest.id]
    cloud.delete(guest.id)
    assert cloud.machine.driver(assigned) == NIC0.driver
    scenario.evidence.append("nothing")


@pytest.mark.parametrize(
    ("step", "flavor", "domains"),
    [
        pytest.param("claim", "edu", 0, id="between claim and start"),
        pytest.param("start", "near-nic", 1, id="between start and allocate"),
    ],
)
def test_service_killed_during_a_build(
    cloud: Cloud, boot: Boot, arm: Arm, scenario: Scenario, step: str, flavor: str, domains: int
) -> None:
    """kill -9 during a build: the restart resumes it, and the device can be used again after its delete"""
    arm(step)
    with suppress(*NO_RESPONSE_ERRORS):
        cloud.create(flavor, "killed")
    cloud.wait_killed()
    assert len(cloud.machine.run("virsh -q list --name").split()) == domains
    cloud.start()
    server_id = cloud.sdk.compute.find_server("killed", ignore_missing=False).id
    server = cloud.settled(server_id)
    assert server.status == "ACTIVE"
    assert len(cloud.machine.run("virsh -q list --name").split()) == 1
    scenario.evidence.append(f"{domains} guests ran after the kill, and one after the restart")
    cloud.delete(server_id)
    assert {device["status"] for device in cloud.devices().values()} == {"available"}
    (proof,) = boot(flavor).report().proofs
    assert proof.dma
    scenario.device = proof.kind
    scenario.evidence.append(str(proof))


def test_service_killed_during_a_delete(cloud: Cloud, boot: Boot, arm: Arm, scenario: Scenario) -> None:
    """kill -9 during a delete, with the guest stopped but defined: the restart finishes the delete"""
    scenario.device = NIC0.name
    arm("stop")
    guest = boot("near-nic")
    domain = guest.domain
    (assigned,) = hostdevs_of(guest.xml())
    with suppress(*NO_RESPONSE_ERRORS):
        cloud.sdk.compute.delete_server(guest.id)
    cloud.wait_killed()
    assert cloud.machine.run(f"virsh domstate {domain}").strip() == "shut off"
    cloud.start(cold=True)
    wait_for("the delete is finished", lambda: None if guest.id in set(cloud.servers()) else True)
    assert cloud.machine.run("virsh -q list --all --name").strip() == ""
    assert cloud.machine.driver(assigned) == NIC0.driver
    assert cloud.devices()[assigned]["status"] == "available"
    scenario.evidence.append("the server gone, its NIC on the host's driver")


def test_device_pulled_out_while_free(cloud: Cloud, scenario: Scenario) -> None:
    """free NIC unplugged and replugged: it leaves the device list and returns"""
    scenario.device = NIC0.name
    cloud.machine.monitor("device_del", id=NIC0.qemu_id)
    wait_for("the NIC is gone", lambda: True if NIC0.address not in cloud.devices() else None)
    scenario.evidence.append("gone")
    cloud.machine.monitor("device_add", **NICS[NIC0])
    cloud.device_is(NIC0.address, "available")
    wait_for("L1 drives it", lambda: True if cloud.machine.driver(NIC0.address) == NIC0.driver else None)
    scenario.evidence.append("back")


def test_device_pulled_out_while_in_use(cloud: Cloud, boot: Boot, scenario: Scenario) -> None:
    """assigned NIC unplugged and replugged: marked lost, then restored; forgotten if lost when the server is deleted"""
    guest = boot("nic")  # this guest supports only ACPI hot-plug, which expander buses lack
    (assigned,) = hostdevs_of(guest.xml())
    nic = {NIC0.address: NIC0, NIC1.address: NIC1}[assigned]
    scenario.device = nic.name
    cloud.machine.monitor("device_del", id=nic.qemu_id)
    device = cloud.device_is(assigned, "allocated", condition="lost")
    assert device["instance_uuid"] == guest.id
    assert cloud.log_has(
        f"device {assigned} [{nic.ids}] is allocated by server {guest.id}",
        "the host doesn't report it any more: reinstall the card",
    )
    assert "guest: let go of slots" in guest.console()
    scenario.evidence.append("the guest was asked and let go: lost")

    cloud.machine.monitor("device_add", **NICS[nic])
    cloud.device_is(assigned, "allocated")
    missing = ("is owned by server", guest.id, "runs without it", "a hard reboot attaches it again")
    wait_for("the log says that the guest runs without its device", lambda: cloud.log_has(*missing))
    cloud.sdk.compute.reboot_server(guest.id, "HARD")
    cloud.state_is(guest.id, "ACTIVE")
    guest.wait_ready()
    assert hostdevs_of(guest.xml()) == (assigned,)
    (proof,) = guest.report().of("nic")
    assert (proof.facts["mac"], proof.dma) == (nic.mac, True)
    scenario.evidence.append(f"back after a hard reboot: {proof}")

    cloud.machine.monitor("device_del", id=nic.qemu_id)
    cloud.device_is(assigned, "allocated", condition="lost")
    cloud.delete(guest.id)
    wait_for("the NIC is forgotten", lambda: True if assigned not in cloud.devices() else None)
    cloud.machine.monitor("device_add", **NICS[nic])
    cloud.device_is(assigned, "available")
    wait_for("L1 drives it", lambda: True if cloud.machine.driver(assigned) == nic.driver else None)
    scenario.evidence.append("pulled out again and the server deleted: forgotten, and new when put back")
