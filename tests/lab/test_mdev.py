"""The lab's mediated device types, and guests that Jetbridge did not create."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from lab.guest import guest_kernel
from lab.hardware import EDU, VGPUS
from lab.machine import Machine
from tests.lab.cloud import Cloud, wait_for
from tests.lab.conftest import Scenario
from tests.lab.console import READY, read_report

MDEVS = {
    "4b20d080-1b54-4048-85b3-a6a62d165c01": (VGPUS[1].address, "labvgpu-2", 2),
    "4b20d080-1b54-4048-85b3-a6a62d165c02": ("mtty", "mtty-1", 1),
}
"""By UUID: parent, type, ports."""


def test_mdev_types(machine: Machine, scenario: Scenario) -> None:
    """mediated types: mdevctl, sysfs and libvirt list those of labvgpu and mtty"""
    scenario.device = f"{len(VGPUS)} x {VGPUS[0].name}, mtty"
    found = types_by_mdevctl(machine)
    cards = {card.address: {"labvgpu-1", "labvgpu-2"} for card in VGPUS}
    assert {parent: set(types) for parent, types in found.items()} == {**cards, "mtty": {"mtty-1", "mtty-2"}}
    assert found[VGPUS[1].address] == {
        "labvgpu-1": 4,
        "labvgpu-2": 2,
    }  # the service may have created mdevs on the other parents
    types = f"/sys/class/mdev_bus/{VGPUS[1].address}/mdev_supported_types"
    assert machine.read(f"{types}/labvgpu-1/available_instances") == "4"
    names = {f"pci_{re.sub('[:.]', '_', card.address)}" for card in VGPUS}
    assert set(machine.run("virsh -q nodedev-list --cap mdev_types").split()) == {"mtty_mtty", *names}
    scenario.evidence.append("no guest: every type has its places")


def test_a_foreign_guest_is_left_alone_and_its_device_is_not_assigned(cloud: Cloud, scenario: Scenario) -> None:
    """foreign guest with mdevs and a configured PCI device: left alone, and the device is not assigned"""
    machine = cloud.machine
    scenario.device = f"{EDU.name}, " + ", ".join(kind for _, kind, _ in MDEVS.values())
    with mediated_devices(machine), foreign_guest(machine):
        console = wait_for("the foreign guest reports", lambda: _console(machine))
        report = read_report(console)
        mdevs = {int(proof.facts["ports"]): (proof.ids, proof.facts["echo"]) for proof in report.of("serial")}
        assert mdevs == dict.fromkeys((1, 2), ("4348:3253", "56"))  # 0x56, the echoed "V"
        scenario.evidence += map(str, report.proofs)
        cloud.device_is(EDU.address, "available", condition="held")
        scenario.evidence.append("meanwhile: " + cloud.refused("edu"))
        assert "running" in machine.run("virsh domstate foreign")
        left = machine.run("mdevctl list")
        assert all(uuid in left for uuid in MDEVS)
    cloud.device_is(EDU.address, "available")


def types_by_mdevctl(machine: Machine) -> Mapping[str, Mapping[str, int]]:
    """Return the available instances by parent and type."""
    found: dict[str, dict[str, int]] = {}
    parent = kind = ""
    for line in machine.run("mdevctl types").splitlines():
        depth, text = len(line) - len(line.lstrip()), line.strip()
        if depth == 0:
            parent = text
        elif depth == 2:
            kind = text
        elif text.startswith("Available instances:"):
            found.setdefault(parent, {})[kind] = int(text.split(": ")[1])
    return found


@contextmanager
def mediated_devices(machine: Machine) -> Iterator[None]:
    for uuid, (parent, kind, _) in MDEVS.items():
        machine.run(f"mdevctl start -u {uuid} -p {parent} --type {kind}")
    machine.run("udevadm settle")
    try:
        yield
    finally:
        machine.run("; ".join(f"mdevctl stop -u {uuid}" for uuid in MDEVS) + "; udevadm settle")


@contextmanager
def foreign_guest(machine: Machine) -> Iterator[None]:
    """Run a guest created directly with libvirt, without Jetbridge."""
    mdevs = "".join(
        f"<hostdev mode='subsystem' type='mdev' model='vfio-pci'><source><address uuid='{uuid}'/></source></hostdev>"
        for uuid in MDEVS
    )
    bus, slot = EDU.address.split(":")[1:]
    edu = f"<address domain='0' bus='0x{bus}' slot='0x{slot.split('.')[0]}' function='0x{slot[-1]}'/>"
    machine.put(
        "/tmp/foreign.xml",
        f"""<domain type='qemu'>
          <name>foreign</name> <memory unit='MiB'>64</memory> <vcpu>1</vcpu>
          <os><type machine='q35'>hvm</type><kernel>{guest_kernel()}</kernel></os> <features><acpi/></features>
          <devices>
            <serial type='file'><source path='/tmp/foreign.console'/></serial> <memballoon model='none'/> {mdevs}
            <hostdev mode='subsystem' type='pci' managed='yes'><source>{edu}</source></hostdev>
          </devices>
        </domain>""",
    )
    machine.run("rm -f /tmp/foreign.console; virsh create /tmp/foreign.xml")
    try:
        yield
    finally:
        machine.run("virsh destroy foreign")


def _console(machine: Machine) -> str | None:
    text = machine.run("cat /tmp/foreign.console", check=False)
    return text if READY in text else None
