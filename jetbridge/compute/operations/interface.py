"""The steps that attach and detach the NICs of an existing server.

A NIC's row has ``task`` set until the last step. ``free_ports``, or else reconciliation, removes every such NIC.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace

from jetbridge.compute import guest_warnings, ownership, store
from jetbridge.compute.devices.base import HostTransaction, HostView
from jetbridge.compute.devices.pci import assignment
from jetbridge.compute.devices.port import binding, warnings
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.host_use import require_unused
from jetbridge.compute.hot_plug import attach_device
from jetbridge.db import claims, interfaces, pci_devices, request_specs, servers
from jetbridge.db.codec import requests_from_text, requests_to_text
from jetbridge.db.connection import Connection
from jetbridge.errors import (
    AttachInterfaceNotSupported,
    ComputeResourcesUnavailable,
    DomainNotFound,
    ForbiddenPortsWithAccelerator,
    InterfaceAttachFailed,
    InterfaceAttachPciClaimFailed,
    JetbridgeError,
    NotFound,
    PciDeviceDetachFailed,
)
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model import states
from jetbridge.model.context import RequestContext
from jetbridge.model.footprint import without_request
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import NetworkRequest, Server
from jetbridge.model.timeouts import pinning_seconds
from jetbridge.model.workflow import storing
from jetbridge.network.embedded import mac_address
from jetbridge.network.nics import NicRequest, check_mac, choose, nic_of, request_of
from jetbridge.pci.device import PciDevice
from jetbridge.pci.flavor import flavor_policy
from jetbridge.pci.port import ACCELERATOR_VNICS, VnicType
from jetbridge.sentences.message import own, worded
from jetbridge.sentences.prose import closed
from jetbridge.steps.runner import StepRun
from jetbridge.virt.guest import attached_xml
from jetbridge.virt.guest.nics import element_xml, tuned_element

logger = logging.getLogger(__name__)

UNPLUG_SECONDS = 20.0
"""The timeout for a guest to release a hot-unplugged device."""

POLL_SECONDS = 0.2  # the agent receives no libvirt event for an unplug


@dataclass(frozen=True)
class NicContext:
    host: AgentHost
    context: RequestContext | None
    server: Server
    nic: NetworkRequest

    @property
    def node_id(self) -> int:
        assert self.server.compute_node_id is not None
        return self.server.compute_node_id


def _unplug(work: NicContext) -> None:
    """Remove the NIC from the guest. Raises ``PciDeviceDetachFailed`` if the guest does not release it in time."""
    seconds = UNPLUG_SECONDS
    if work.nic.request_id:  # unplugging a guest's last VFIO device unpins its memory
        seconds += pinning_seconds(work.server.flavor.memory_mb)
    deadline = time.monotonic() + seconds
    _detach_device(work)
    while _nic_xml(work) is not None:
        if time.monotonic() > deadline:
            raise PciDeviceDetachFailed(
                device=f"{work.nic.vnic_type} NIC {work.nic.mac}",
                reason=f"the guest did not give it back within {seconds:g} s",
            )
        time.sleep(POLL_SECONDS)
    _detach_device(
        work, defined=True
    )  # last, so that a guest that refuses the unplug still has the NIC after a restart


def _detach_device(work: NicContext, *, defined: bool = False) -> None:
    """Detach the NIC from the running guest or from its definition, if it is there."""
    host, element = work.host, _nic_xml(work, defined=defined)
    if element is not None:
        name = ownership.own_domain(host, work.server)
        with host.hypervisor_span(work.context, "detach_device", work.server.uuid, domain=name):
            host.connection.detach_device(name, element, defined=defined)


def _release(work: NicContext) -> None:
    _check_unplugged(work)
    row = _reload_nic(work)
    if row is not None:
        binding.release_ports(work.host, work.context, work.server.uuid, [row])


def _delete_nic(work: NicContext) -> None:
    """Free the NIC's device, and delete its request and its row."""
    _check_unplugged(work)
    host, uuid, request_id = work.host, work.server.uuid, work.nic.request_id
    warnings.record_mac(host, uuid, work.nic, is_unknown=False)

    def write(tx: HostTransaction) -> None:
        if request_id is not None:
            assignment.free(host, tx, work.node_id, uuid, lambda device: device.request_id == request_id)
            _save_requests(tx.conn, without_request(request_specs.get(tx.conn, uuid), request_id))
        interfaces.delete(tx.conn, work.nic.id)

    store.locked(host, work.context, work.node_id, write)


def _save_requests(conn: Connection, spec: RequestSpec) -> None:
    request_specs.save(conn, spec)
    servers.set_pci_requests(conn, spec.instance_uuid, spec.pci_requests)


def claim_port(host: AgentHost, run: StepRun) -> None:
    """Add the NIC's row, and claim its device if it needs one. Without a port or network, use the only network."""
    _require_original_request(run)
    server, nic_details, claim = run.server, run.details.nic, store.current_claim(host, run.server.uuid)
    states.ATTACH.check(replace(server, task_state=None))  # a task that came later waits for this operation
    requested = NicRequest(
        nic_details["network_id"], nic_details["port_id"], nic_details["tag"], tuple(nic_details["fixed_ips"])
    )
    (chosen,) = choose(
        host.ports, run.context, [requested] if nic_details["network_id"] or nic_details["port_id"] else "auto"
    )
    if chosen.vnic_type is VnicType.VIRTIO_FORWARDER:
        raise AttachInterfaceNotSupported(
            server=server.uuid,
            reason="the forwarder needs shared memory, which cannot be added to a running guest; create the server with the port",
        )
    if chosen.port is not None and chosen.vnic_type in ACCELERATOR_VNICS:
        raise ForbiddenPortsWithAccelerator(
            action="attach_interface",
            server=server.uuid,
            port=chosen.port.id,
            fix=own("create the server with the port"),
        )
    request = request_of(chosen, flavor_policy(claim.spec.flavor.extra_specs, claim.spec.image_properties), host.new_id)
    nic = replace(nic_of(chosen, mac_address(f"{server.uuid}-{host.new_id()}"), request), task="attach")

    def write(tx: HostTransaction) -> None:
        if chosen.port is not None:
            check_mac(chosen.port, {each.mac: each.port_id for each in interfaces.of_server(tx.conn, server.uuid)})
        (row,) = interfaces.add(tx.conn, server.uuid, [nic], now=host.now())
        if request is not None:
            assignment.claim_one_more(host, tx, claim, request)
        run.complete(
            tx.conn, storing(nic={"id": row.id, "pci_requests": requests_to_text([request] if request else [])})
        )

    with _as_attach_error(server):
        store.taking_devices(host, run.context, run.operation.kind, claim, write)


def plug(host: AgentHost, run: StepRun) -> None:
    """Bind the port, give the NIC to the guest, and add it to the server's request."""
    _require_original_request(run)
    server, claim, requests = run.server, run.current, requests_from_text(run.details.nic["pci_requests"])
    assert claim is not None
    with host.database.read() as conn:
        (nic,) = (each for each in interfaces.of_server(conn, server.uuid) if each.id == run.details.nic["id"])
    work = NicContext(host, run.context, server, replace(nic, claim_uuid=claim.uuid))

    def keep(tx: HostTransaction) -> None:
        if requests:
            assignment.allocate(host, tx, claim)
            _save_requests(tx.conn, replace(claim.spec, pci_requests=(*claim.spec.pci_requests, *requests)))
        interfaces.update(tx.conn, nic.id, task=None, now=host.now())
        run.complete(tx.conn)

    with _as_attach_error(server):
        with run.part("ports"):
            if (device := _device(work)) is not None:
                require_unused(host, [device.address], "attach_device")
            function = binding.function_of(host, work.nic, device) if device else None
            bound = binding.bind_port(host, run.context, server, work.nic, function)
            binding.enforce_rules(host, [work.nic])
        with run.part("plug"):
            name, settings = (
                ownership.own_domain(host, server),
                stored_settings(server.flavor, claim.spec.image_properties),
            )
            xml = element_xml(tuned_element(bound, settings, server.flavor.vcpus))
            attach_device(host, run.context, server, name, xml, what="another NIC")
        with run.part("record-attached"):
            store.locked(host, run.context, work.node_id, keep)


def unplug(host: AgentHost, run: StepRun) -> None:
    """Mark the NIC and remove it from the guest. If the guest does not release it, it stays attached."""
    server, port_id = run.server, run.details.nic["port_id"]
    states.DETACH.check(replace(server, task_state=None))
    nic = next((each for each in server.networks if each.port_id == port_id), None)
    if run.resumed and nic is None:
        return
    if nic is None or (nic.task is not None and not run.resumed):
        raise NotFound(f"Port {port_id} is not a port of server {server.uuid}.")
    run.commit(lambda conn: interfaces.update(conn, nic.id, task="detach", now=host.now()))
    try:
        _unplug(NicContext(host, run.context, server, nic))
    except JetbridgeError:
        host.database.write(lambda conn: interfaces.update(conn, nic.id, task=None, now=host.now()))
        raise


def free_ports(host: AgentHost, run: StepRun) -> None:
    _remove_marked_nics_of(host, run.context, run.server)


def remove_marked_nics(host: AgentHost, view: HostView) -> bool:
    """Remove the NICs that an operation left behind, and those whose port was deleted. Return whether there were any."""
    removed, stuck = False, {}
    with host.database.read() as conn:
        with_pending_nics = interfaces.servers_with_pending_nics(conn)
    for uuid in sorted((with_pending_nics & view.servers.keys()) - view.busy):
        with store.idle_server(host, uuid) as server:
            if server is None or server.compute_node_id != view.node.id:
                continue
            try:
                removed |= _remove_marked_nics_of(host, None, server)
            except JetbridgeError as error:
                text = worded(
                    "A NIC can't be detached yet: {error} The host keeps trying.", error=closed(error.message)
                )
                stuck[uuid] = [GuestWarning("nic-not-detached", text)]
    if view.servers:
        guest_warnings.record_for_host(host, "nic-detach", stuck)
    return removed


def _remove_marked_nics_of(host: AgentHost, context: RequestContext | None, server: Server) -> bool:
    with host.database.read() as conn:
        marked = [nic for nic in interfaces.of_server(conn, server.uuid) if nic.task is not None]
    for nic in marked:
        fields = log_fields(context, server.uuid)
        logger.info("Removing NIC %s (port %s) from server %s", nic.mac, nic.port_id, server.uuid, extra=fields)
        work = NicContext(host, context, server, nic)
        _unplug(work)
        _release(work)
        _delete_nic(work)
    return bool(marked)


def _require_original_request(run: StepRun) -> None:
    """Refuse to resume an interrupted attach. The caller may have retried, and permission checks need its token."""
    if run.resumed or (run.details.has_token and not run.context.token):
        raise InterfaceAttachFailed(server=run.server.uuid, reason="the request was interrupted. Retry it.")


@contextmanager
def _as_attach_error(server: Server) -> Iterator[None]:
    """Translate a failure into the error for the API's caller."""
    try:
        yield
    except ComputeResourcesUnavailable as error:
        reason = str(error.facts.get("reason", error.message))
        raise InterfaceAttachPciClaimFailed(server=server.uuid, reason=reason) from error
    except JetbridgeError as error:
        if error.http_status < 500:
            raise
        raise InterfaceAttachFailed(server=server.uuid, reason=error.message) from error


def _device(work: NicContext) -> PciDevice | None:
    if work.nic.request_id is None:
        return None
    with work.host.database.read() as conn:
        claim = claims.current(conn, work.server)
        devices = pci_devices.of_claim(conn, claim) if claim else []
    return next((device for device in devices if device.request_id == work.nic.request_id), None)


def _reload_nic(work: NicContext) -> NetworkRequest | None:
    """Read the NIC's row again."""
    with work.host.database.read() as conn:
        return next((nic for nic in interfaces.of_server(conn, work.server.uuid) if nic.id == work.nic.id), None)


def _nic_xml(work: NicContext, *, defined: bool = False) -> str | None:
    """Return the NIC's XML in the running or the defined domain, or None."""
    row, device = _reload_nic(work) or work.nic, _device(work)
    try:
        xml = work.host.connection.domain_xml(ownership.own_domain(work.host, work.server), defined=defined)
    except DomainNotFound:
        return None
    return attached_xml(xml, row.mac, device.address if device else None)


def _check_unplugged(work: NicContext) -> None:
    """Refuse to free a device that the guest still has."""
    if _nic_xml(work) is not None or _nic_xml(work, defined=True) is not None:
        raise PciDeviceDetachFailed(device=f"{work.nic.vnic_type} NIC {work.nic.mac}", reason="the guest still has it")
