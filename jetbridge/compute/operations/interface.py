"""Attaches and detaches the NICs of an existing server.

A NIC's row has ``task`` set until the last step. Recovery detaches every such NIC with the three idempotent detach
steps.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable
from dataclasses import dataclass, replace

from jetbridge.compute import ownership, store
from jetbridge.compute.devices.base import HostTransaction, HostView
from jetbridge.compute.devices.pci import assignment
from jetbridge.compute.devices.port import binding
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.host_use import require_unused
from jetbridge.db import actions, claims, interfaces, operations, pci_devices, request_specs, servers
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
    ServerInvalidState,
    error_text,
)
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import NetworkRequest, Server, VmState
from jetbridge.network.embedded import mac_address
from jetbridge.network.nics import NicRequest, ResolvedNic, check_mac, choose, nic_of, request_of
from jetbridge.pci.device import PciDevice
from jetbridge.pci.flavor import flavor_policy
from jetbridge.pci.port import ACCELERATOR_VNICS, VnicType
from jetbridge.pci.request import PciRequest
from jetbridge.steps.runtime import Step, StepFailed, run_steps
from jetbridge.virt.guest import GuestNic, attached_xml
from jetbridge.virt.guest.nics import element_xml, tuned_element

logger = logging.getLogger(__name__)

ATTACH_EVENT = "compute_attach_interface"
DETACH_EVENT = "compute_detach_interface"

UNPLUG_SECONDS = 20.0
"""The timeout for a guest to release a hot-unplugged device."""

_LOOK_AGAIN = 0.2  # seconds between polls: the agent receives no libvirt event for an unplug


@dataclass(frozen=True)
class NicContext:
    """The state of the steps. Recovery rebuilds it from the NIC's row."""

    host: AgentHost
    context: RequestContext | None
    server: Server
    nic: NetworkRequest
    request: PciRequest | None = None
    guest_nic: GuestNic | None = None

    @property
    def node_id(self) -> int:
        assert self.server.compute_node_id is not None
        return self.server.compute_node_id


# --- detach steps, also used to undo an attach and to recover from a crash ---


def _unplug(work: NicContext) -> None:
    """Remove the NIC from the guest. Raises ``PciDeviceDetachFailed`` if the guest does not release it in time."""
    deadline = time.monotonic() + UNPLUG_SECONDS
    _take_out(work)
    while _element(work) is not None:
        if time.monotonic() > deadline:
            raise PciDeviceDetachFailed(
                device=f"{work.nic.vnic_type} NIC {work.nic.mac}",
                reason=f"the guest did not release it within {UNPLUG_SECONDS:g} s",
            )
        time.sleep(_LOOK_AGAIN)
    _take_out(work, defined=True)  # last, so that a guest that refuses the unplug still has the NIC after a restart


def _take_out(work: NicContext, *, defined: bool = False) -> None:
    """Detach the NIC from the running guest or from its definition, if it is there."""
    host, element = work.host, _element(work, defined=defined)
    if element is not None:
        name = ownership.own_domain(host, work.server)
        with host.hypervisor_span(work.context, "detach_device", work.server.uuid, domain=name):
            host.connection.detach_device(name, element, defined=defined)


def _release(work: NicContext) -> None:
    _check_unplugged(work)
    row = _row(work)
    if row is not None:
        binding.release_ports(work.host, work.context, work.server.uuid, [row])


def _forget(work: NicContext) -> None:
    """Free the NIC's device, and delete its request and its row."""
    _check_unplugged(work)
    host, uuid, request_id = work.host, work.server.uuid, work.nic.request_id

    def write(tx: HostTransaction) -> None:
        if request_id is not None:
            assignment.free(host, tx, work.node_id, uuid, lambda device: device.request_id == request_id)
            spec = request_specs.get(tx.conn, uuid)
            _set_requests(tx.conn, spec, tuple(each for each in spec.pci_requests if each.request_id != request_id))
        interfaces.delete(tx.conn, work.nic.id)

    store.locked(host, work.context, work.node_id, write)


def _set_requests(conn: Connection, spec: RequestSpec, requests: tuple[PciRequest, ...]) -> None:
    if requests != spec.pci_requests:
        request_specs.save(conn, replace(spec, pci_requests=requests))
        servers.set_pci_requests(conn, spec.instance_uuid, requests)


def _step(name: str, action: Callable[[NicContext], None]) -> Step[NicContext]:
    def do(work: NicContext) -> NicContext:
        action(work)
        return work

    return Step(name, do)


DETACH_STEPS = (_step("unplug", _unplug), _step("ports", _release), _step("free", _forget))


# --- attach steps ---


def _claim(work: NicContext) -> NicContext:
    host, request, claim = work.host, work.request, store.current_claim(work.host, work.server.uuid)
    if request is not None:
        store.locked(host, work.context, work.node_id, lambda tx: assignment.claim_one_more(host, tx, claim, request))
    return replace(work, nic=replace(work.nic, claim_uuid=claim.uuid))


def _bind(work: NicContext) -> NicContext:
    device = _device(work)
    if device is not None:
        require_unused(work.host, [device.address], "attach_device")
    function = binding.function_of(work.host, work.nic, device) if device else None
    bound = binding.bind_port(work.host, work.context, work.server, work.nic, function)
    row = _row(work)
    assert row is not None
    return replace(work, nic=row, guest_nic=bound)


def _plug(work: NicContext) -> NicContext:
    assert work.guest_nic is not None
    host, name = work.host, ownership.own_domain(work.host, work.server)
    with host.database.read() as conn:
        properties = request_specs.get(conn, work.server.uuid).image_properties
    flavor = work.server.flavor
    xml = element_xml(tuned_element(work.guest_nic, stored_settings(flavor, properties), flavor.vcpus))
    with host.hypervisor_span(work.context, "attach_device", work.server.uuid, domain=name):
        host.connection.attach_device(name, xml)
    return work


def _keep(work: NicContext) -> NicContext:
    """Allocate the device, and add the request and the NIC to the server."""
    host, claim = work.host, store.current_claim(work.host, work.server.uuid)

    def write(tx: HostTransaction) -> None:
        if work.request is not None:
            assignment.allocate(host, tx, claim)
            _set_requests(tx.conn, claim.spec, (*claim.spec.pci_requests, work.request))
        interfaces.update(tx.conn, work.nic.id, task=None, now=host.now())

    store.locked(host, work.context, work.node_id, write)
    return work


ATTACH_STEPS: tuple[Step[NicContext], ...] = (
    Step("claim", _claim, _forget),
    Step("ports", _bind, _release),
    Step("plug", _plug, _unplug),
    Step("keep", _keep),
)


def attach_interface(
    host: AgentHost, context: RequestContext, server: Server, requested: NicRequest | None
) -> NetworkRequest:
    """Attach a NIC under the server's lock, or undo everything and raise.

    With ``requested`` None, use the only network.
    """
    (chosen,) = choose(host.ports, context, "auto" if requested is None else [requested])
    if chosen.vnic_type is VnicType.VIRTIO_FORWARDER:
        raise AttachInterfaceNotSupported(
            server=server.uuid,
            reason="a running guest can't begin to share its memory with the forwarder; create the server with the port",
        )
    if chosen.port is not None and chosen.vnic_type in ACCELERATOR_VNICS:
        raise ForbiddenPortsWithAccelerator(
            action="attach_interface", server=server.uuid, port=chosen.port.id, fix="create the server with the port"
        )
    nic, request, build = _note_attach(host, server, chosen)
    start = NicContext(host, context, server, nic, request)
    try:
        run_steps(
            ATTACH_STEPS,
            start,
            record=lambda step: _record(host, build, step),
            recorded=ATTACH_STEPS[0].name,
            observe=host.observe,
        )
    except StepFailed as failed:
        reason = str(failed)
        host.database.write(lambda conn: operations.fail(conn, build, reason, now=host.now()))
        raise _as_asked(server, failed) from failed
    host.database.write(lambda conn: operations.finish(conn, build, now=host.now()))
    row = _row(start)
    assert row is not None
    logger.info(
        "Port %s is attached to server %s on host %s",
        row.port_id,
        server.uuid,
        host.name,
        extra=log_fields(context, server.uuid),
    )
    return row


def detach_interface(host: AgentHost, context: RequestContext, server: Server, port_id: str) -> None:
    """Detach a NIC under the server's lock. If the guest does not release the NIC, it stays attached."""
    nic, build = _note_detach(host, server, port_id)
    work = NicContext(host, context, server, nic)
    try:
        run_steps(
            DETACH_STEPS,
            work,
            record=lambda step: _record(host, build, step),
            recorded=DETACH_STEPS[0].name,
            observe=host.observe,
        )
    except StepFailed as failed:
        reason, stays = str(failed), failed.step == DETACH_STEPS[0].name

        def fail(conn: Connection) -> None:
            operations.fail(conn, build, reason, now=host.now())
            if stays:
                interfaces.update(conn, nic.id, task=None, now=host.now())

        host.database.write(fail)
        raise failed.cause from failed
    host.database.write(lambda conn: operations.finish(conn, build, now=host.now()))
    logger.info(
        "Port %s is detached from server %s on host %s",
        port_id,
        server.uuid,
        host.name,
        extra=log_fields(context, server.uuid),
    )


def recover(host: AgentHost, build: Operation) -> None:
    """Fail an interrupted attach or detach. ``finish_interrupted`` removes the NIC."""
    message = f"The {build.kind} of a NIC stopped in step {build.step}: the process that ran it has stopped."

    def write(conn: Connection) -> None:
        operations.fail(conn, build.id, message, now=host.now())
        actions.finish_all(conn, build.instance_uuid, error=message, now=host.now())

    host.database.write(write)


def finish_interrupted(host: AgentHost, view: HostView) -> bool:
    """Detach the NICs whose attach or detach was interrupted. Return whether there were any."""
    found = False
    with host.database.read() as conn:
        unsettled = interfaces.unsettled(conn)
    for uuid in sorted((unsettled & view.servers.keys()) - view.busy):
        with host.locks.try_hold(uuid) as free:
            server = store.server(host, uuid) if free and not store.is_busy(host, uuid) else None
            if server is None or server.compute_node_id != view.node.id:
                continue
            try:
                found |= take_out_lost(host, server)
            except JetbridgeError as error:
                logger.error("A NIC of server %s can't be detached yet: %s", uuid, error, extra=log_fields(None, uuid))
    return found


def take_out_lost(host: AgentHost, server: Server) -> bool:
    """Detach the server's NICs that have an unfinished task, under its lock. Return whether there were any."""
    with host.database.read() as conn:
        lost = [nic for nic in interfaces.of_server(conn, server.uuid) if nic.task is not None]
    for nic in lost:
        logger.warning(
            "The %s of NIC %s (port %s) of server %s was interrupted; detaching the NIC",
            nic.task,
            nic.mac,
            nic.port_id,
            server.uuid,
            extra=log_fields(None, server.uuid),
        )
        work = NicContext(host, None, server, nic)
        for step in DETACH_STEPS:
            step.do(work)
    return bool(lost)


def _note_attach(host: AgentHost, server: Server, chosen: ResolvedNic) -> tuple[NetworkRequest, PciRequest | None, int]:
    def write(conn: Connection) -> tuple[NetworkRequest, PciRequest | None, int]:
        _check_idle(conn, server, "attach_interface")
        if chosen.port is not None:
            check_mac(chosen.port, {nic.mac: nic.port_id for nic in interfaces.of_server(conn, server.uuid)})
        spec = request_specs.get(conn, server.uuid)
        policy = flavor_policy(spec.flavor.extra_specs, spec.image_properties)
        request = request_of(chosen, policy, host.new_id)
        nic = replace(nic_of(chosen, mac_address(f"{server.uuid}-{host.new_id()}"), request), task="attach")
        (noted,) = interfaces.add(conn, server.uuid, [nic], now=host.now())
        build = operations.start(
            conn, server.uuid, host.owner, kind="attach", host=host.name, step=ATTACH_STEPS[0].name, now=host.now()
        )
        return noted, request, build.id

    return host.database.write(write)


def _note_detach(host: AgentHost, server: Server, port_id: str) -> tuple[NetworkRequest, int]:
    def write(conn: Connection) -> tuple[NetworkRequest, int]:
        _check_idle(conn, server, "detach_interface")
        nic = next((nic for nic in interfaces.of_server(conn, server.uuid) if nic.port_id == port_id), None)
        if nic is None or nic.task is not None:
            raise NotFound(f"Port {port_id} is not a port of server {server.uuid}.")
        interfaces.update(conn, nic.id, task="detach", now=host.now())
        build = operations.start(
            conn, server.uuid, host.owner, kind="detach", host=host.name, step=DETACH_STEPS[0].name, now=host.now()
        )
        return nic, build.id

    return host.database.write(write)


def _check_idle(conn: Connection, server: Server, action: str) -> None:
    now = servers.get(conn, server.uuid)
    if now.task_state is not None:
        raise ServerInvalidState(action=action, server=server.uuid, attr="task_state", state=str(now.task_state))
    if now.vm_state not in (VmState.ACTIVE, VmState.STOPPED) or now.compute_node_id != server.compute_node_id:
        raise ServerInvalidState(action=action, server=server.uuid, attr="vm_state", state=str(now.vm_state))


def _record(host: AgentHost, build_id: int, step: str) -> None:
    host.database.write(lambda conn: operations.set_step(conn, build_id, step, now=host.now()))


def _as_asked(server: Server, failed: StepFailed) -> JetbridgeError:
    """Translate a failure into the error for the API's caller."""
    cause = failed.cause
    reason = error_text(cause)
    if isinstance(cause, ComputeResourcesUnavailable):
        return InterfaceAttachPciClaimFailed(server=server.uuid, reason=str(cause.facts.get("reason", reason)))
    if isinstance(cause, JetbridgeError) and cause.http_status < 500:
        return cause
    return InterfaceAttachFailed(server=server.uuid, reason=reason)


def _device(work: NicContext) -> PciDevice | None:
    if work.nic.request_id is None:
        return None
    with work.host.database.read() as conn:
        claim = claims.current(conn, work.server)
        devices = pci_devices.of_claim(conn, claim) if claim else []
    return next((device for device in devices if device.request_id == work.nic.request_id), None)


def _row(work: NicContext) -> NetworkRequest | None:
    """Read the NIC's row again."""
    with work.host.database.read() as conn:
        return next((nic for nic in interfaces.of_server(conn, work.server.uuid) if nic.id == work.nic.id), None)


def _element(work: NicContext, *, defined: bool = False) -> str | None:
    """Return the NIC's XML in the running or the defined domain, or None."""
    row, device = _row(work) or work.nic, _device(work)
    try:
        xml = work.host.connection.domain_xml(ownership.own_domain(work.host, work.server), defined=defined)
    except DomainNotFound:
        return None
    return attached_xml(xml, row.mac, device.address if device else None)


def _check_unplugged(work: NicContext) -> None:
    """Refuse to free a device that the guest still has."""
    if _element(work) is not None or _element(work, defined=True) is not None:
        raise PciDeviceDetachFailed(device=f"{work.nic.vnic_type} NIC {work.nic.mac}", reason="the guest still has it")
