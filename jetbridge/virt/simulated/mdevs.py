"""Creates, starts and removes a simulated host's mediated devices, as libvirt does through mdevctl."""

from __future__ import annotations

import uuid as uuids

from jetbridge.virt.nodedev import parse_node_device
from jetbridge.virt.nodedev_types import NodeDevice
from jetbridge.virt.simulated.documents import mdev_document
from jetbridge.virt.simulated.machine import SimulatedMachine
from jetbridge.virt.simulated.rules import Refused
from jetbridge.virt.simulated.state import MachineState, MdevRecord
from jetbridge.virt.xml import child_text, parse_xml

_FIRST_GROUP = 100_000


def new(machine: SimulatedMachine, state: MachineState, xml: str) -> MdevRecord:
    """Return the record of a new mdev that is defined, started and set to autostart. Raises ``Refused``."""
    try:
        root = parse_xml(xml)
    except ValueError as error:
        raise Refused(f"XML error: (node_device_definition) {error}") from error
    kind = root.find("capability[@type='mdev']/type")
    parent_name, type_id = child_text(root, "parent"), str(kind.get("id", "")) if kind is not None else ""
    parent = _parent_with_capacity(machine, parent_name or "", type_id)
    text = child_text(root, "capability[@type='mdev']/uuid") or str(uuids.uuid4())
    try:
        uuid = str(uuids.UUID(text))
    except ValueError as error:
        raise Refused(f"XML error: Unable to parse uuid '{text}'") from error
    if uuid in _uuids(machine, state):
        raise Refused("internal error: Unable to start mediated device: Error: Device already exists")
    state.last_group += 1
    document = mdev_document(
        uuid, type_id, parent.name, parent.path or "", _address(parent), _FIRST_GROUP + state.last_group
    )
    return MdevRecord(parse_node_device(document).name, uuid, type_id, parent.name, document)


def start(machine: SimulatedMachine, state: MachineState, name: str) -> None:
    """Raises Refused."""
    record = _record(state, name)
    if record.active:
        raise Refused("Requested operation is not valid: Device is already active")
    _parent_with_capacity(machine, record.parent, record.type)
    record.active = True


def stop(state: MachineState, name: str) -> None:
    """Stop an mdev. Raises ``Refused`` if a running guest uses it."""
    record = _record(state, name)
    _check_unused(state, record)
    record.active = False
    if record.transient:
        del state.mdevs[name]


def remove(state: MachineState, name: str) -> bool:
    """Remove an mdev, and return whether it existed. Raises ``Refused`` if a running guest uses it."""
    record = state.mdevs.get(name)
    if record is None:
        return False
    _check_unused(state, record)
    del state.mdevs[name]
    return True


def _check_unused(state: MachineState, record: MdevRecord) -> None:
    if any(domain.running and record.uuid in domain.mdevs for domain in state.domains.values()):
        raise Refused(f"internal error: Unable to destroy '{record.name}': device in use")


def active_uuids(machine: SimulatedMachine, state: MachineState) -> list[str]:
    return [*_recorded_uuids(machine), *(mdev.uuid for mdev in state.mdevs.values() if mdev.active)]


def _uuids(machine: SimulatedMachine, state: MachineState) -> list[str]:
    return [*_recorded_uuids(machine), *(mdev.uuid for mdev in state.mdevs.values())]


def _recorded_uuids(machine: SimulatedMachine) -> list[str]:
    return [node.mdev.uuid for text in machine.hardware.others if (node := parse_node_device(text)).mdev]


def _record(state: MachineState, name: str) -> MdevRecord:
    if name not in state.mdevs:
        raise Refused(f"Node device not found: no node device with matching name '{name}'")
    return state.mdevs[name]


def _parent_with_capacity(machine: SimulatedMachine, name: str, type_id: str) -> NodeDevice:
    nodes = {node.name: node for node in map(parse_node_device, machine.documents())}
    parent = nodes.get(name)
    if parent is None:
        raise Refused(f"unsupported configuration: invalid parent device '{name}'")
    failed, address = "internal error: Unable to start mediated device: Error:", _address(parent)
    if not parent.mdev_types:
        raise Refused(f"{failed} Unable to find parent device '{address}'")
    offered = next((offer for offer in parent.mdev_types if offer.id == type_id), None)
    if offered is None:
        raise Refused(f"{failed} Parent {address} does not support mdev type {type_id}")
    if offered.available < 1:
        raise Refused(f"{failed} No available instances of {type_id} on {address}")
    return parent


def _address(parent: NodeDevice) -> str:
    return parent.pci.address if parent.pci else (parent.path or parent.name).rsplit("/", 1)[-1]
