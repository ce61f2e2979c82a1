"""Claims, allocates and frees rows of ``pci_devices`` under the host's lock."""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from jetbridge.compute.devices.base import FollowUp, HostTransaction
from jetbridge.compute.devices.pci import unused
from jetbridge.compute.devices.pci.one_time_use import after_claim, after_cleaning
from jetbridge.compute.devices.pci.used import device_use
from jetbridge.compute.fitting import require_discovered
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import compute_nodes, pci_devices, used_devices
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.errors import ComputeResourcesUnavailable
from jetbridge.model.claim import Claim
from jetbridge.pci import device as device_states
from jetbridge.pci.device import PciDevice
from jetbridge.pci.fit import AffinityCells, Choice, Refusal, fit, pick_devices
from jetbridge.pci.pool import Level, pools_of
from jetbridge.pci.request import PciRequest
from jetbridge.pci.sync import after_free
from jetbridge.pci.used import CLEANED, MARK, USED, Clearance, Use, is_drive

logger = logging.getLogger(__name__)


def claim_devices(
    host: AgentHost,
    tx: HostTransaction,
    claim: Claim,
    present: Sequence[PciDevice],
    choice: Choice,
    shared: dict[str, str | None],
) -> list[PciDevice]:
    """Claim and return the devices that ``choice`` selects.

    Add those that the server already owns to ``shared`` instead.
    """
    reusable = {device.address for device in present if device.claim_uuid and not device.owned}
    before = _by_address(pci_devices.of_host(tx.conn, claim.compute_node_id) if reusable else present)
    devices, claimed_addresses = dict(before), []
    for request_id, chosen in pick_devices(present, choice, prefer=reusable).items():
        for address in (device.address for device in chosen):
            if before[address].instance_uuid == claim.server.uuid:
                shared[address] = request_id
                continue
            devices.update(device_states.claim(devices, address, claim.server.uuid, request_id))
            devices[address] = replace(after_claim(devices[address]), claim_uuid=claim.uuid)
            claimed_addresses.append(address)
    claimed = [devices[address] for address in sorted(claimed_addresses)]
    _save(host, tx, before, devices, "Claimed", claimed)
    uses = (device_use(host, each, claim.server.project_id) for each in claimed)
    used_devices.change(tx.conn, claim.compute_node_id, save=list(filter(None, uses)))
    return claimed


def claim_one_more(host: AgentHost, tx: HostTransaction, claim: Claim, request: PciRequest) -> None:
    """Add a device to an existing claim, near its other devices. Raises ``ComputeResourcesUnavailable``."""
    node = compute_nodes.get(tx.conn, claim.compute_node_id)
    require_discovered(node)
    devices = _by_address(pci_devices.of_host(tx.conn, node.id))
    switches = {device.extra_info.get("switch") for device in devices.values() if device.claim_uuid == claim.uuid}
    usage = compute_nodes.usage(tx.conn, [node.id])[node.id]
    if not claim.spec.pins_memory and usage.memory_mb > node.memory_mb - node.reserved_memory_mb:
        raise ComputeResourcesUnavailable(
            reason=f"the memory of host {node.host} is overcommitted, and a device would pin the server's. Migrate it first"
        )
    present = [
        replace(device, status=device_states.Status.AVAILABLE)
        if device_states.reserved_for(devices, device, claim.server.uuid)
        else device
        for device in devices.values()
    ]
    pools, cells = pools_of(present), affinity_cells(node, claim)
    choice = fit([pool for pool in pools if pool.places.get(Level.SWITCH) in switches - {None}], (request,), cells)
    if isinstance(choice, Refusal):
        choice = fit(pools, (request,), cells)
    if isinstance(choice, Refusal):
        text = "; ".join(reason.text for reason in choice.reasons)
        raise ComputeResourcesUnavailable(reason=f"on host {node.host}: {text}")
    claim_devices(host, tx, claim, present, choice, {})


def affinity_cells(node: ComputeNode, claim: Claim) -> AffinityCells | None:
    """Return the host NUMA nodes of the claim's guest, or None if it has no topology."""
    if claim.topology is None or node.numa is None:
        return None
    used = frozenset(cell.host_cell for cell in claim.topology.cells if cell.host_cell is not None)
    return AffinityCells(used, {cell.id: cell.socket for cell in node.numa.cells})


def allocate(host: AgentHost, tx: HostTransaction, claim: Claim) -> None:
    before = _by_address(pci_devices.with_relatives(tx.conn, claim.compute_node_id, claim.server.uuid))
    devices = dict(before)
    claimed = [
        each
        for each in before.values()
        if each.claim_uuid == claim.uuid and each.status is device_states.Status.CLAIMED
    ]
    for device in claimed:
        devices.update(device_states.allocate(devices, device.address, claim.server.uuid))
    _save(host, tx, before, devices, "Allocated", claimed)
    unused.end(host, tx, claimed)


def free(
    host: AgentHost, tx: HostTransaction, node_id: int, server_uuid: str, selects: Callable[[PciDevice], bool]
) -> list[PciDevice]:
    """Free and return the selected devices of the server.

    Hardware changes that were deferred while they were in use apply now.
    """
    before = _by_address(pci_devices.with_relatives(tx.conn, node_id, server_uuid))
    owned = [each for each in before.values() if each.owned and each.instance_uuid == server_uuid and selects(each)]
    if not owned:
        return owned
    # a deferred update may move the device to another card
    if any(device.stale_update is not None for device in owned):
        before = _by_address(pci_devices.of_host(tx.conn, node_id))
        tx.follow_ups.add(FollowUp.REFRESH)  # if another card has the address, the old one no longer counts as missing
    devices = dict(before)
    for device in owned:
        devices.update(device_states.free(devices, device.address, server_uuid))
    devices.update(after_free(devices, [device.address for device in owned], host.specs.current()))
    clean = [device.address for device in unused.among(tx.conn, owned)]
    devices.update((address, after_cleaning(devices[address])) for address in clean)
    _save(host, tx, before, devices, "Freed", owned)
    _record_release(host, tx, node_id, [device for device in owned if device.address not in clean], devices)
    used_devices.change(tx.conn, node_id, drop=clean)
    return owned


def _record_release(
    host: AgentHost, tx: HostTransaction, node_id: int, owned: Sequence[PciDevice], after: device_states.Devices
) -> None:
    """Record the devices for cleaning, even if they are lost or unknown.

    The options may have changed since the claim.
    """
    one_time_use_addresses = {
        device.address for device in owned if device.one_time_use or after[device.address].one_time_use
    }
    uses = (
        _released_use(host, tx, replace(each, one_time_use=each.address in one_time_use_addresses)) for each in owned
    )
    released = [use for use in uses if use is not None]
    recorded = used_devices.of_node(tx.conn, node_id) if released else {}
    left_to_admin = {address for address, use in recorded.items() if use.clearance is Clearance.ADMIN}
    released = [replace(use, clearance=Clearance.ADMIN) if use.address in left_to_admin else use for use in released]
    used_devices.change(tx.conn, node_id, save=released)
    if released:
        tx.follow_ups.add(FollowUp.CLEAN)
    if one_time_use_addresses:
        tx.follow_ups.add(FollowUp.REPORT)


def _released_use(host: AgentHost, tx: HostTransaction, device: PciDevice) -> Use | None:
    """A drive's server may have changed project since its claim."""
    drive = is_drive(device.extra_info.get("class"))
    project_id = used_devices.project_of(tx.conn, device.instance_uuid) if drive else None
    return device_use(host, replace(device, claim_uuid=None), project_id)


def _save(
    host: AgentHost,
    tx: HostTransaction,
    before: device_states.Devices,
    after: device_states.Devices,
    verb: str,
    subjects: Sequence[PciDevice],
) -> None:
    if not subjects:
        return
    changed = [device for address, device in after.items() if device != before[address]]
    pci_devices.save(tx.conn, changed, before=before, now=host.now())
    # Placement reserves a used one-time-use device, and the accelerators on a card that is in use.
    if host.settings.accelerator_device_spec or any(each.extra_info.get(MARK) in (USED, CLEANED) for each in changed):
        tx.follow_ups.add(FollowUp.REPORT)
    names, server = ", ".join(device.identity for device in subjects), subjects[0].instance_uuid
    tx.after_commit.append(
        lambda: logger.info(
            "%s %s on host %s for server %s", verb, names, host.name, server, extra=log_fields(tx.context, server)
        )
    )


def _by_address(devices: Iterable[PciDevice]) -> dict[str, PciDevice]:
    return {device.address: device for device in devices}
