"""The data of the fleet page and the host page."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from typing import Literal

from jetbridge.api.jetbridge import space
from jetbridge.api.jetbridge.views import device_view, health_view, host_facts
from jetbridge.api.services import ApiServices
from jetbridge.db import (
    cleanings,
    compute_nodes,
    device_health,
    holdings,
    inventory,
    kinds,
    pci_devices,
    servers,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.inventory import HostInventory
from jetbridge.views.console_fleet import (
    FleetOverview,
    HostDetails,
    HostOtherDevice,
    HostPciDevice,
    ModelCount,
)
from jetbridge.views.holdings import HoldingView
from jetbridge.views.hosts import HostFacts

HostFilter = Literal["", "up", "down", "disabled", "free", "faulty"]
"""A state of the host, or of at least one of its devices."""


def overview(services: ApiServices, text: str, model: str, state: HostFilter, page: slice) -> FleetOverview:
    """Return totals of the whole fleet, and one page of the hosts that match."""
    with services.database.read() as conn:
        hosts = inventory.by_host(conn, utcnow(), services.settings.service_down_time)
        matching = [host for host in hosts if _matches(host, text.strip().lower(), model, state)]
        return {
            "models": _model_counts(hosts),
            "host_states": {each: sum(host.state == each for host in hosts) for each in inventory.HOST_STATES},
            "servers": {each.value: count for each, count in servers.counts_by_state(conn).items()},
            "space": space.summary(services, conn),
            "matching": len(matching),
            "hosts": [
                {**facts, "state": host.state, "devices": _model_counts([host])}
                for host, facts in zip(matching[page], _host_facts(conn, matching[page]), strict=True)
            ],
        }


def device_counts(hosts: Iterable[HostInventory]) -> dict[tuple[str, str, str], Counter[str]]:
    """Count devices by state, for each address, model and kind. The address is empty if the inventory has none."""
    counts: dict[tuple[str, str, str], Counter[str]] = defaultdict(Counter)
    for host in hosts:
        for (kind, model, state, address), count in host.devices.items():
            counts[address, model, kind][state] += count
    return dict(sorted(counts.items()))


def _model_counts(hosts: Iterable[HostInventory]) -> list[ModelCount]:
    return [
        {
            "address": address,
            "model": model,
            "kind": kind,
            "states": {
                "free": states[kinds.FREE],
                "used": states[kinds.USED],
                "blocked": states[kinds.BLOCKED],
                "cleaning": states[kinds.CLEANING],
                "faulty": states[kinds.FAULTY],
                "offline": states[kinds.OFFLINE],
            },
        }
        for (address, model, kind), states in device_counts(hosts).items()
    ]


def _matches(host: HostInventory, text: str, model: str, state: str) -> bool:
    groups = [group for group in host.devices if model in ("", group.model)]
    return (
        (not model or bool(groups))
        and (text in host.name.lower() or any(text in group.model.lower() for group in groups))
        and (state in ("", host.state) or any(group.state == state for group in groups))
    )


def _host_facts(conn: Connection, hosts: Sequence[HostInventory]) -> list[HostFacts]:
    nodes = {node.id: node for node in compute_nodes.listing(conn, [host.id for host in hosts])}
    return host_facts(conn, [nodes[host.id] for host in hosts])


def host_details(services: ApiServices, name: str) -> HostDetails:
    """Return a host with its NUMA nodes and each device. Raises ``HostNotFound``."""
    with services.database.read() as conn:
        node = compute_nodes.of_host(conn, name)
        (host,) = inventory.by_host(conn, utcnow(), services.settings.service_down_time, node.id)
        (facts,) = host_facts(conn, [node])
        functions = {each.device.address: each for each in pci_devices.listing(conn, host=name)}
        last_cleanings = cleanings.last(conn, {node.id})
        problems = device_health.problems(conn, node.id)
        current_holdings = holdings.current_on_host(conn, name)
    devices: list[HostPciDevice | HostOtherDevice] = []
    for counted in _model_counts([host]):
        address = counted["address"]
        holders = [holding_view(each) for each in current_holdings if each.address == address]
        if counted["kind"] == holdings.PCI:
            function = device_view(functions[address], last_cleanings.get((node.id, address)))
            pci: HostPciDevice = {**counted, "holders": holders, **function}
            devices.append(pci)
            continue
        other: HostOtherDevice = {
            "address": address,
            "model": counted["model"],
            "kind": counted["kind"],
            "states": counted["states"],
            "holders": holders,
        }
        if address in problems:
            other["health"] = health_view(problems[address])
            other["condition"] = problems[address].condition
        devices.append(other)
    return {
        **facts,
        "state": host.state,
        "devices": devices,
        "numa_nodes": [
            {"id": cell.id, "cpus": len(cell.cpus | cell.pinnable), "memory_mb": cell.memory_mb}
            for cell in (node.numa.cells if node.numa else ())
        ],
    }


def holding_view(holding: holdings.Holding, *, show_host: bool = True) -> HoldingView:
    return {
        "instance_uuid": holding.instance_uuid,
        "server_name": holding.server_name,
        "project_id": holding.project_id,
        "user_id": holding.user_id,
        "host": holding.host if show_host else None,
        "kind": holding.kind,
        "address": holding.address,
        "device_key": holding.device_key,
        "model": holding.model,
        "resource_class": holding.resource_class,
        "started_at": holding.started_at.isoformat(),
        "ended_at": holding.ended_at.isoformat() if holding.ended_at else None,
        "id": holding.id,
    }
