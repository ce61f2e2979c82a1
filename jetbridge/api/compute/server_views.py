"""Servers as the Compute API shows them."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, overload

from jetbridge.api.advice import with_advice
from jetbridge.api.call import Call
from jetbridge.api.compute.flavor_views import embedded, links, reference
from jetbridge.api.compute.security_groups import names_of
from jetbridge.api.compute.server_addresses import Addresses
from jetbridge.api.readers import visible_faults
from jetbridge.db import aggregates, images, server_groups, services
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.faults import Fault
from jetbridge.db.services import Service
from jetbridge.model.aggregate import DEFAULT_ZONE
from jetbridge.model.server import Footprint, Server, TaskState, VmState
from jetbridge.policy.rules import RULES

ATTRIBUTES = "os_compute_api:os-extended-server-attributes"
assert ATTRIBUTES in RULES

_STATUS_BY_VM_STATE: Mapping[VmState, str] = {
    VmState.BUILDING: "BUILD",
    VmState.ACTIVE: "ACTIVE",
    VmState.STOPPED: "SHUTOFF",
    VmState.PAUSED: "PAUSED",
    VmState.RESCUED: "RESCUE",
    VmState.RESIZED: "VERIFY_RESIZE",
    VmState.SHELVED_OFFLOADED: "SHELVED_OFFLOADED",
    VmState.ERROR: "ERROR",
    VmState.DELETED: "DELETED",
}
_REBOOTS: Mapping[TaskState, str] = {TaskState.REBOOTING: "REBOOT", TaskState.REBOOTING_HARD: "HARD_REBOOT"}
_STATUS_BY_TASK: Mapping[TaskState | None, str] = {
    TaskState.RESIZE_MIGRATING: "RESIZE",
    TaskState.RESIZE_REVERTING: "REVERT_RESIZE",
    TaskState.REBUILDING: "REBUILD",
}
_WITH_PROGRESS = frozenset({"RESIZE", "VERIFY_RESIZE", "REBUILD", "ACTIVE", "BUILD", "REBOOT", "HARD_REBOOT"})
_WITH_FAULT = frozenset({"ERROR", "DELETED"})


@overload
def timestamp(when: datetime) -> str: ...
@overload
def timestamp(when: None) -> None: ...
def timestamp(when: datetime | None) -> str | None:
    return None if when is None else when.strftime("%Y-%m-%dT%H:%M:%SZ")


def microseconds(when: datetime | None) -> str | None:
    """Format a time with microseconds and no zone, as clients expect for some fields."""
    return None if when is None else when.strftime("%Y-%m-%dT%H:%M:%S.%f")


def status(server: Server) -> str:
    if server.vm_state is VmState.ACTIVE and server.task_state is not None and server.task_state in _REBOOTS:
        return _REBOOTS[server.task_state]
    return _STATUS_BY_TASK.get(server.task_state) or _STATUS_BY_VM_STATE[server.vm_state]


def states_of(word: str) -> tuple[set[VmState], frozenset[TaskState | None]] | None:
    """Return the VM and task states that map to a status, or None for an unknown status."""
    word = word.upper()
    for task, name in _REBOOTS.items():
        if word == name:
            return {VmState.ACTIVE}, frozenset({task})
    if tasks := frozenset(task for task, name in _STATUS_BY_TASK.items() if word == name):
        return set(VmState) - {VmState.DELETED}, tasks
    for state, name in _STATUS_BY_VM_STATE.items():
        if word == name:
            others = frozenset({None, *TaskState}) - set(_STATUS_BY_TASK)
            return {state}, (others - set(_REBOOTS) if state is VmState.ACTIVE else others)
    return None


@dataclass(frozen=True)
class RelatedData:
    """The data from other tables that server views need, read once for a whole list.

    ``faults`` is by server and ``agents`` by host. ``images`` has the properties by image id, but only if the caller
    may see kernel and ramdisk ids.
    """

    faults: Mapping[str, Fault] = field(default_factory=dict)
    agents: Mapping[str, Service] = field(default_factory=dict)
    images: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    zones: Mapping[str, str] = field(default_factory=dict)  # by host
    groups: Mapping[str, str] = field(default_factory=dict)  # by server
    security_groups: Mapping[str, object] = field(default_factory=dict)  # by server
    addresses: Addresses = field(default_factory=Addresses)


def related_data(call: Call, conn: Connection, servers: Sequence[Server]) -> RelatedData:
    failed = [server for server in servers if status(server) in _WITH_FAULT or server.paused_on_full_disk]
    hosts = {server.host for server in servers if server.host}
    public = RelatedData(
        faults=visible_faults(conn, call.context, failed),
        zones=aggregates.zones(conn, hosts),
        security_groups=names_of(call, conn, servers),
        addresses=Addresses.read(conn, servers),
        groups=server_groups.of_servers(conn, [server.uuid for server in servers]) if call.at_least(71) else {},
    )
    if not call.allowed(ATTRIBUTES):
        return public
    with_kernel = {server.image_ref for server in servers if server.image_ref} if call.at_least(3) else set()
    return replace(
        public,
        agents=services.computes(conn, hosts),
        images=images.properties(conn, with_kernel),
    )


def advised(call: Call, server: Server, related: RelatedData) -> RelatedData:
    """Add the advice to the fault of a single server, after the transaction. A list would ask the scheduler for each."""
    faults = {
        uuid: with_advice(call.services, call.context, server, each, call.authenticator.user_name)
        for uuid, each in related.faults.items()
    }
    return replace(related, faults=faults)


def brief(call: Call, server: Server) -> dict[str, Any]:
    return {"id": server.uuid, "name": server.display_name, "links": links(call, f"/servers/{server.uuid}")}


def detailed(call: Call, server: Server, related: RelatedData) -> dict[str, Any]:
    return call.shape("server", _all_fields(call, server, related))


def listed(call: Call, server: Server, related: RelatedData) -> dict[str, Any]:
    return {name: value for name, value in detailed(call, server, related).items() if name != "server_groups"}


def updated(call: Call, server: Server, related: RelatedData) -> dict[str, Any]:
    view = call.shape("server-updated", _all_fields(call, server, related))
    view["addresses"] = {
        name: [call.shape("address-updated", each) for each in found] for name, found in view["addresses"].items()
    }
    return view


def created(call: Call, server: Server) -> dict[str, Any]:
    return {
        "id": server.uuid,
        "links": links(call, f"/servers/{server.uuid}"),
        "OS-DCF:diskConfig": _disk_config(server),
        **password(call, server),
    }


def password(call: Call, server: Server) -> dict[str, str]:
    shown = server.admin_password if call.services.settings.api_enable_instance_password else None
    return {"adminPass": shown} if shown else {}


def _disk_config(server: Server) -> str:
    return "AUTO" if server.auto_disk_config else "MANUAL"


def _all_fields(call: Call, server: Server, related: RelatedData) -> dict[str, Any]:
    server_status = status(server)
    zone = related.zones.get(server.host, DEFAULT_ZONE) if server.host else server.availability_zone
    properties = related.images.get(server.image_ref or "", {})
    full: dict[str, Any] = {
        **brief(call, server),
        "status": server_status,
        "tenant_id": server.project_id,
        "user_id": server.user_id,
        "metadata": dict(server.metadata),
        "hostId": host_id(server),
        "image": _image(call, server),
        "flavor@ref": reference(call, server.flavor),
        "flavor@embedded": embedded(server.flavor),
        "created": timestamp(server.created_at),
        "updated": timestamp(server.updated_at or server.created_at),
        "addresses": related.addresses.of(server),
        "accessIPv4": server.access_ip_v4 or "",
        "accessIPv6": server.access_ip_v6 or "",
        "OS-DCF:diskConfig": _disk_config(server),
        "OS-EXT-AZ:availability_zone": zone or "",
        "config_drive": "True" if server.config_drive else "",
        "key_name": server.key_name,
        "OS-SRV-USG:launched_at": microseconds(server.launched_at),
        "OS-SRV-USG:terminated_at": microseconds(server.terminated_at),
        "OS-EXT-STS:task_state": server.task_state,
        "OS-EXT-STS:vm_state": server.vm_state,
        "OS-EXT-STS:power_state": int(server.power_state),
        "os-extended-volumes:volumes_attached": [
            call.shape("server-volume", {"id": each.volume_id, "delete_on_termination": each.delete_on_termination})
            for each in server.listed_volumes
        ],
        "OS-EXT-SRV-ATTR:host": server.host,
        "OS-EXT-SRV-ATTR:hypervisor_hostname": server.node,
        "OS-EXT-SRV-ATTR:instance_name": server.domain_name,
        "OS-EXT-SRV-ATTR:reservation_id": server.reservation_id,
        "OS-EXT-SRV-ATTR:launch_index": server.launch_index,
        "OS-EXT-SRV-ATTR:hostname@admin": server.hostname,
        "OS-EXT-SRV-ATTR:hostname@all": server.hostname,
        "OS-EXT-SRV-ATTR:kernel_id": properties.get("kernel_id", ""),
        "OS-EXT-SRV-ATTR:ramdisk_id": properties.get("ramdisk_id", ""),
        "OS-EXT-SRV-ATTR:root_device_name": next((each.device for each in server.volumes if each.boots), "/dev/vda"),
        "OS-EXT-SRV-ATTR:user_data": server.user_data,
        "locked": server.locked,
        "locked_reason": server.locked_reason,
        "host_status": _host_status(call, server, related.agents),
        "description": server.display_description,
        "tags": list(server.tags),
        "trusted_image_certificates": None,
        "server_groups": [related.groups[server.uuid]] if server.uuid in related.groups else [],
        "pinned_availability_zone": server.availability_zone,
    }
    if groups := related.security_groups.get(server.uuid):
        full["security_groups"] = groups
    full |= _fields_of_turn(server)
    if server_status in _WITH_PROGRESS or (server.is_released and server.task_state):  # a start may copy its disks
        full["progress"] = server.progress
    if server.uuid in related.faults:
        full["fault"] = _fault(call, related.faults[server.uuid])
    return full


def _fields_of_turn(server: Server) -> dict[str, Any]:
    """Return only the fields that are set, so that strict clients of other servers see no new one."""
    found = {
        "jetbridge:footprint": None if server.footprint is Footprint.FULL else server.footprint,
        "jetbridge:time_limit_seconds": server.time_limit_seconds,
        "jetbridge:duration_seconds": server.stated_seconds,
        "jetbridge:borrowing": server.borrows or None,
    }
    return {name: value for name, value in found.items() if value is not None}


def host_id(server: Server) -> str:
    """Return a hash of project and host, so that owners can tell hosts apart without learning their names."""
    return hashlib.sha224(f"{server.project_id}{server.host}".encode()).hexdigest() if server.host else ""


def _image(call: Call, server: Server) -> Any:
    if not server.image_ref:
        return ""
    bookmark = f"{call.url.removesuffix('/v2.1')}/images/{server.image_ref}"
    return {"id": server.image_ref, "links": [{"rel": "bookmark", "href": bookmark}]}


def _fault(call: Call, fault: Fault) -> dict[str, Any]:
    view: dict[str, Any] = {
        "code": fault.code,
        "created": timestamp(fault.created_at),
        "message": fault.message,
    }
    # The details of internal errors name hosts, so only administrators see them.
    if fault.details and (fault.code != 500 or call.allowed("os_compute_api:servers:show:fault_details")):
        view["details"] = fault.details
    return view


def _host_status(call: Call, server: Server, agents: Mapping[str, Service]) -> str:
    agent = agents.get(server.host or "")
    if agent is None:
        return "" if server.host is None else "UNKNOWN"
    if agent.forced_down:
        return "DOWN"
    if not agent.is_alive(utcnow(), call.services.settings.service_down_time):
        return "UNKNOWN"
    return "MAINTENANCE" if agent.disabled else "UP"
