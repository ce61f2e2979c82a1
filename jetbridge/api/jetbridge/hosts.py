"""Routes for hosts, devices, pools, scans and fleet reloads."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Annotated, Any

from fastapi import APIRouter, Body

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.jetbridge.views import device_view, host_facts, pool_view
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.api.services import ApiServices
from jetbridge.db import (
    cleanings,
    compute_nodes,
    host_credentials,
    inventory,
    pci_devices,
    pools,
)
from jetbridge.db import services as service_rows
from jetbridge.db.clock import utcnow
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.errors import (
    Invalid,
    NotSupported,
    PciConfigInvalidSpec,
    PciDeviceWrongAddressFormat,
    UnknownDestination,
)
from jetbridge.model.context import RequestContext
from jetbridge.pci.address import PciAddress
from jetbridge.pci.device import Condition, PciDevice, Status
from jetbridge.pci.problem import OFF_BUS
from jetbridge.pci.used import MARK, RESERVED, USED
from jetbridge.rpc.bus import Payload
from jetbridge.views.devices import CleaningResult, DeviceList
from jetbridge.views.hosts import FleetReload, HostList, HostView
from jetbridge.views.pools import PoolList
from jetbridge.views.scan import ScanView

SCAN_SECONDS = 60.0
RELOAD_SECONDS = 180.0


router = APIRouter(prefix=PREFIX)


@router.get("/hosts", dependencies=[needs("jetbridge:hosts:list")], **returns(HostList))
def hosts(services: ServicesOf, context: ContextOf) -> HostList:
    """List the ``hosts`` with their state, usage, free space and device counts."""
    now, down_time = utcnow(), services.settings.service_down_time
    with services.database.read() as conn:
        others = {each.id: inventory.other_devices([each]) for each in inventory.by_host(conn, now, down_time)}
        nodes = _by_name(compute_nodes.listing(conn))
        facts = host_facts(conn, nodes)
        agents = service_rows.computes(conn)
        devices = _count_by_host(pci_devices.listing(conn))
        link_problems = host_credentials.problems(conn)
    views: list[HostView] = []
    for node, of_node in zip(nodes, facts, strict=True):
        agent = agents.get(node.host)
        view: HostView = {
            **of_node,
            "state": "up" if agent is not None and agent.is_alive(now, down_time) else "down",
            "link_problem": link_problems.get(node.host),
            "devices": dict(devices.get(node.host, {})),
            "other_devices": dict(others[node.id]),
        }
        views.append(view)
    return {"hosts": views}


def _by_name(nodes: Iterable[ComputeNode]) -> list[ComputeNode]:
    return sorted(nodes, key=lambda node: node.host)


def _count_by_host(listed: list[pci_devices.ListedDevice]) -> Mapping[str, Mapping[str, int]]:
    counts: dict[str, dict[str, int]] = {}
    for each in listed:
        of_host = counts.setdefault(each.host, {})
        state = _state(each.device)
        of_host[state] = of_host.get(state, 0) + 1
    return counts


def _state(device: PciDevice) -> str:
    """Return the status, or the reason why an unowned device cannot be assigned. A lost one does not count as owned."""
    is_off_bus = device.problem is not None and device.problem.code == OFF_BUS
    if device.owned and (is_off_bus or device.condition is Condition.LOST):
        return Condition.LOST.value
    if device.status is not Status.AVAILABLE:
        return device.status.value
    if device.shown_condition is not Condition.OK:
        return device.shown_condition.value
    return Condition.CLEANING.value if device.extra_info.get(MARK) in (USED, RESERVED) else device.status.value


@router.get("/devices", dependencies=[needs("jetbridge:devices:list")], **returns(DeviceList))
def devices(
    services: ServicesOf,
    context: ContextOf,
    host: str | None = None,
    status: str | None = None,
    server: str | None = None,
) -> DeviceList:
    """List the PCI ``devices``, optionally of one host, status or server."""
    if status is not None and status not in {*Status, *Condition}:
        raise Invalid(reason=f"status={status!r}: use {', '.join([*Status, *Condition])}")
    owner = None if server is None else find_server(services, context, server).uuid
    with services.database.read() as conn:
        if host is not None:
            compute_nodes.of_host(conn, host)
        found = pci_devices.listing(
            conn,
            host=host,
            status=Status(status) if status in set(Status) else None,
            condition=Condition(status) if status in set(Condition) else None,  # shown beside the status
            instance_uuid=owner,
        )
        last = cleanings.last(conn, {each.device.compute_node_id for each in found})
    return {
        "devices": [device_view(each, last.get((each.device.compute_node_id, each.device.address))) for each in found]
    }


@router.post(
    "/hosts/{host}/devices/{address}/clean", dependencies=[needs("jetbridge:devices:clean")], **returns(CleaningResult)
)
def clean(
    services: ServicesOf, context: ContextOf, host: str, address: str, body: Annotated[Any, Body()] = None
) -> CleaningResult:
    """Clean a used device. With the body ``{"by_hand": true}``, record that an admin has cleaned it."""
    by_hand = (body or {}).get("by_hand", False) if isinstance(body, dict | None) else None
    if not isinstance(by_hand, bool):
        raise Invalid(reason=f"by_hand={by_hand!r}: write true or false")
    payload = {"address": pci_address(address), "by_hand": by_hand}
    with services.database.read() as conn:
        compute_nodes.of_host(conn, host)
    reply = services.bus.call(context, "compute", "clean_device", payload, source="api", server=host)
    return {"state": reply["state"]}


@router.get("/pools", dependencies=[needs("jetbridge:devices:list")], **returns(PoolList))
def list_pools(services: ServicesOf, context: ContextOf, host: str | None = None) -> PoolList:
    """List the ``pools`` of free PCI devices: one for the VFs of each physical function, and one for every other device."""
    with services.database.read() as conn:
        nodes = _by_name(compute_nodes.listing(conn)) if host is None else [compute_nodes.of_host(conn, host)]
        found = pools.by_node(conn, [node.id for node in nodes])
        unowned = pci_devices.listing(conn, host=host, status=Status.AVAILABLE, condition=Condition.OK)
    # A used one-time-use device is reserved only in Placement. The stored pools still include it, so omit it here.
    reserved = {(each.host, each.device.address) for each in unowned if _state(each.device) == Condition.CLEANING}
    free = ((node, pool) for node in nodes for pool in found.get(node.id, ()))
    return {"pools": [pool_view(node.host, pool) for node, pool in free if (node.host, pool.address) not in reserved]}


def pci_address(text: str) -> str:
    try:
        return str(PciAddress.parse(text))
    except (PciDeviceWrongAddressFormat, PciConfigInvalidSpec):
        raise Invalid(
            reason=f"{text!r} is not a PCI address: write domain:bus:slot.function, such as 0000:3b:00.0"
        ) from None


@router.get("/scan", dependencies=[needs("jetbridge:hosts:scan")], **returns(ScanView))
def scan(services: ServicesOf, context: ContextOf, host: str) -> ScanView:
    """List a host's PCI ``functions``, with the lines that would offer them to guests."""
    with services.database.read() as conn:
        compute_nodes.of_host(conn, host)
    reply = services.bus.call(context, "compute", "scan", {}, source="api", server=host, timeout=SCAN_SECONDS)
    return {"host": host, "functions": reply["functions"]}


@router.post("/fleet/reload", dependencies=[needs("jetbridge:fleet:reload")], **returns(FleetReload))
def reload(services: ServicesOf, context: ContextOf) -> FleetReload:
    """Read the simulated fleet's file again, and apply its changes."""
    return reload_fleet(context, services)


def reload_fleet(context: RequestContext, services: ApiServices) -> FleetReload:
    """Make every process that runs fleet hosts reload the fleet file.

    All of them validate it first, so a file that one refuses changes nothing. In the result, ``unserved`` lists the
    file's hosts that no process runs, ``kept`` the removed hosts that still have servers, and ``waiting`` the options
    that need a restart.

    Raises the file's validation errors, or ``NotSupported`` if no process uses a fleet.
    """
    with services.database.read() as conn:
        agents = service_rows.computes(conn)
    now, down_time = utcnow(), services.settings.service_down_time
    host_by_process: dict[str | None, str] = {}  # for each process, one of its hosts to address it by
    for host, agent in sorted(agents.items()):
        if agent.is_alive(now, down_time) and agent.owner not in host_by_process:
            with suppress(UnknownDestination):  # real hardware, or a host whose agent could not start
                _reload_process(context, services, host, check_only=True)
                host_by_process[agent.owner] = host
    if not host_by_process:
        raise NotSupported(
            reason="no running compute service uses a fleet file, so there is none to reload (start it with --fleet FILE)"
        )
    replies = [_reload_process(context, services, host, check_only=False) for host in host_by_process.values()]

    def merged(field: str) -> list[str]:
        return [name for reply in replies for name in reply.get(field, ())]

    left_out = [set(reply["left_out"]) for reply in replies]
    return {
        "added": merged("added"),
        "removed": merged("removed"),
        "changed": merged("changed"),
        "kept": merged("kept"),
        "unserved": sorted(set.intersection(*left_out)),
        "waiting": list(dict.fromkeys(merged("waiting"))),
    }


def _reload_process(context: RequestContext, services: ApiServices, host: str, *, check_only: bool) -> Payload:
    payload = {"check_only": check_only}
    return services.bus.call(
        context, "compute", "reload_fleet", payload, source="api", server=host, timeout=RELOAD_SECONDS
    )
