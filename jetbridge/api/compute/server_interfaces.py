"""Routes that list, show, attach and detach a server's NICs."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Annotated, Any

from fastapi import APIRouter, Response
from pydantic import Field

from jetbridge import limits
from jetbridge.api.agents import call_agent, cancel_unsent, raise_failure, send_operations
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.server_create import admit_ports, require_unpromised
from jetbridge.api.compute.servers import admit, find
from jetbridge.api.fields import Body, IpAddress, Line, Tag
from jetbridge.api.microversions import check_request
from jetbridge.api.policy import needs
from jetbridge.db import operations
from jetbridge.db.connection import Connection
from jetbridge.errors import (
    Conflict,
    ForbiddenPortsWithAccelerator,
    InterfaceAttachFailed,
    Invalid,
    NotFound,
    ServiceUnavailable,
)
from jetbridge.model.networks.routed import NETWORK_ID, SUBNET_ID
from jetbridge.model.operation import Operation
from jetbridge.model.server import NetworkRequest, Server
from jetbridge.model.timeouts import pinning_seconds
from jetbridge.model.workflow import Details, storing
from jetbridge.model.workflow.details import NicChange
from jetbridge.network.nics import NicRequest, choose, request_of
from jetbridge.pci.port import ACCELERATOR_VNICS
from jetbridge.pci.request import PciRequest
from jetbridge.steps import workflows

router = APIRouter(tags=["servers"])

ATTACH_SECONDS = 120.0
"""How long the API waits for a NIC to be attached. A busy guest responds slowly."""


class FixedIp(Body):
    ip_address: IpAddress


class InterfaceAttachment(Body):
    port_id: Line | None = None
    net_id: Line | None = None
    fixed_ips: Annotated[tuple[FixedIp, ...], Field(max_length=1)] = ()
    tag: Tag | None = None


class AttachInterface(Body):
    interfaceAttachment: InterfaceAttachment = InterfaceAttachment()


def interface_view(call: Call, nic: NetworkRequest) -> dict[str, Any]:
    port = None
    if call.services.neutron is not None and nic.port_id is not None:
        with suppress(NotFound):
            port = call.services.neutron.port(nic.port_id)
    subnets = (
        port.subnet_ids if port else dict.fromkeys(nic.fixed_ips, SUBNET_ID if nic.network_id == NETWORK_ID else None)
    )
    return call.shape(
        "interface",
        {
            "net_id": nic.network_id,
            "port_id": nic.port_id,
            "mac_addr": nic.mac,
            "port_state": port.status if port else "ACTIVE" if nic.host else "DOWN",
            "fixed_ips": [{"ip_address": address, "subnet_id": subnet} for address, subnet in subnets.items()],
            "tag": nic.tag,
        },
    )


@router.get("/servers/{server_id}/os-interface", dependencies=[needs("os_compute_api:os-attach-interfaces:list")])
def index(server_id: str, call: ComputeCall) -> dict[str, Any]:
    return {"interfaceAttachments": [interface_view(call, nic) for nic in find(call, server_id).networks]}


@router.get(
    "/servers/{server_id}/os-interface/{port_id}", dependencies=[needs("os_compute_api:os-attach-interfaces:show")]
)
def show(server_id: str, port_id: str, call: ComputeCall) -> dict[str, Any]:
    return {"interfaceAttachment": interface_view(call, _nic(find(call, server_id), port_id))}


@router.post("/servers/{server_id}/os-interface", dependencies=[needs("os_compute_api:os-attach-interfaces:create")])
def attach(server_id: str, body: AttachInterface, call: ComputeCall) -> dict[str, Any]:
    """Attach a NIC to a server. The response is sent once the guest has the NIC."""
    attachment = body.interfaceAttachment
    check_request("interface", attachment.model_fields_set, call.version)
    if attachment.port_id and attachment.net_id:
        raise Invalid(
            "Invalid input for field/attribute interfaceAttachment: it has port_id and net_id. Give one of them."
        )
    if attachment.fixed_ips and not attachment.net_id:
        raise Invalid("Invalid input for field/attribute fixed_ips: it needs net_id. Give the network, too.")
    limits.NICS.check((*find(call, server_id).networks, attachment))
    nic: NicChange = {
        "port_id": attachment.port_id,
        "network_id": attachment.net_id,
        "fixed_ips": [fixed.ip_address for fixed in attachment.fixed_ips],
        "tag": attachment.tag,
    }
    device, addresses = (
        _device_request(call, server_id, attachment.port_id),
        [each.ip_address for each in attachment.fixed_ips],
    )
    check = partial(require_unpromised, port_id=attachment.port_id, network_id=attachment.net_id, addresses=addresses)
    server, operation = _begin(call, server_id, "attach", nic, device, check)
    details = _run_to_end(call, server, operation)
    attached = [each for each in find(call, server_id).networks if each.id == details.nic["id"]]
    if not attached:
        raise Conflict(f"Another request has detached the NIC from instance {server.uuid} again.")
    return {"interfaceAttachment": interface_view(call, attached[0])}


def _run_to_end(call: Call, server: Server, operation: Operation) -> Details:
    """Have the host run the operation now. Raises the operation's error."""
    seconds = ATTACH_SECONDS + pinning_seconds(server.flavor.memory_mb)
    try:
        call_agent(call, server, "run_operation", workflows.message(operation), timeout=seconds)
    except ServiceUnavailable as error:
        cancel_unsent(call, [operation], error)
        raise
    with call.services.database.read() as conn:
        operation = operations.get(conn, operation.id)
    details = operation.fields
    raise_failure(call, details)
    if operation.state != "done":  # the broker redelivered the call after the agent died
        raise InterfaceAttachFailed(server=server.uuid, reason="the request was interrupted. Retry it.")
    return details


@router.delete(
    "/servers/{server_id}/os-interface/{port_id}",
    status_code=202,
    dependencies=[needs("os_compute_api:os-attach-interfaces:delete")],
)
def detach(server_id: str, port_id: str, call: ComputeCall) -> Response:
    nic = _nic(find(call, server_id), port_id)
    if nic.vnic_type in ACCELERATOR_VNICS:
        raise ForbiddenPortsWithAccelerator(
            action="detach_interface", server=server_id, port=port_id, fix="delete the server to free the port"
        )
    _, operation = _begin(call, server_id, "detach", {"port_id": port_id})
    send_operations(call, [operation])
    return Response(status_code=202)


def _nic(server: Server, port_id: str) -> NetworkRequest:
    for nic in server.networks:
        if nic.port_id == port_id:
            return nic
    raise NotFound(
        f"Port {port_id} is not a port of server {server.uuid}: `openstack port list --server` shows its ports."
    )


def _device_request(call: Call, server_id: str, port_id: str | None) -> PciRequest | None:
    if not port_id:
        return None
    find(call, server_id)  # an unknown server is reported before an unknown port
    (nic,) = choose(call.services.ports, call.context, [NicRequest(port=port_id)])
    return request_of(nic, None, call.services.new_id)


def _begin(
    call: Call,
    server_id: str,
    kind: str,
    nic: NicChange,
    device: PciRequest | None = None,
    check: Callable[[Connection], None] = lambda conn: None,
) -> tuple[Server, Operation]:
    def write(conn: Connection) -> tuple[Server, Operation]:
        server, *_ = admit(call, conn, server_id, kind)
        check(conn)
        if kind == "attach" and not nic["port_id"]:
            admit_ports(call, conn, server.project_id, 1)
        operation = workflows.begin(conn, call.context, server, kind, storing(nic=nic))
        if device is not None:
            call.services.quotas.reserve_port(conn, server, device, call.context.request_id)
        return server, operation

    return call.services.database.write(write)
