"""The data of the fleet page and the host page."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Literal

from jetbridge.api.jetbridge import space
from jetbridge.api.jetbridge.views import device_view, health_view, host_facts
from jetbridge.api.services import ApiServices
from jetbridge.db import (
    cleanings,
    compute_nodes,
    device_health,
    holdings,
    host_space,
    inventory,
    kinds,
    pci_devices,
    providers,
    servers,
)
from jetbridge.db import services as service_rows
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.inventory import HostInventory

HostFilter = Literal["", "up", "down", "disabled", "free", "faulty"]
"""A state of the host, or of at least one of its devices."""


def overview(services: ApiServices, text: str, model: str, state: HostFilter, page: slice) -> dict[str, Any]:
    """Return totals of the whole fleet, and one page of the hosts that match."""
    with services.database.read() as conn:
        hosts = inventory.by_host(conn, utcnow(), services.settings.service_down_time)
        matching = [host for host in hosts if _matches(host, text.strip().lower(), model, state)]
        return {
            "models": model_counts(hosts),
            "host_states": {each: sum(host.state == each for host in hosts) for each in inventory.HOST_STATES},
            "servers": servers.counts_by_state(conn),
            "space": space.summary(services, conn),
            "matching": len(matching),
            "hosts": _host_views(conn, matching[page]),
        }


def model_counts(hosts: Iterable[HostInventory]) -> list[dict[str, Any]]:
    """Count devices by state, for each kind and model, and for each address if the inventory has addresses."""
    counts: dict[tuple[str, str, str], dict[str, int]] = {}
    for host in hosts:
        for (kind, model, state, address), count in host.devices.items():
            counts.setdefault((address, model, kind), dict.fromkeys(kinds.STATES, 0))[state] += count
    return [
        {"address": address, "model": model, "kind": kind, "states": states}
        for (address, model, kind), states in sorted(counts.items())
    ]


def _matches(host: HostInventory, text: str, model: str, state: str) -> bool:
    groups = [group for group in host.devices if model in ("", group.model)]
    return (
        (not model or bool(groups))
        and (text in host.name.lower() or any(text in group.model.lower() for group in groups))
        and (state in ("", host.state) or any(group.state == state for group in groups))
    )


def _host_views(conn: Connection, hosts: Sequence[HostInventory]) -> list[dict[str, Any]]:
    ids = [host.id for host in hosts]
    nodes = {node.id: node for node in compute_nodes.listing(conn, ids)}
    usage, errors = compute_nodes.usage(conn, ids), providers.errors(conn)
    agents = service_rows.computes(conn, [host.name for host in hosts])
    free = host_space.by_host(conn, hosts[0].name if len(hosts) == 1 else None)
    views = []
    for host in hosts:
        used = usage.get(host.id, compute_nodes.Usage())
        view = host_facts(nodes[host.id], used, agents.get(host.name), errors.get(host.id), free.get(host.name))
        views.append({**view, "state": host.state, "devices": model_counts([host])})
    return views


def host_details(services: ApiServices, name: str) -> dict[str, Any]:
    """Return a host with its NUMA nodes and each device. Raises ``HostNotFound``."""
    with services.database.read() as conn:
        node = compute_nodes.of_host(conn, name)
        (view,) = _host_views(conn, inventory.by_host(conn, utcnow(), services.settings.service_down_time, node.id))
        functions = {each.device.address: each for each in pci_devices.listing(conn, host=name)}
        last_cleanings = cleanings.last(conn, {node.id})
        problems = device_health.problems(conn, node.id)
        current_holdings = holdings.current_on_host(conn, name)
    for device in view["devices"]:
        address = device["address"]
        device["holders"] = [each for each in current_holdings if each.address == address]
        if device["kind"] == holdings.PCI:
            device.update(device_view(functions[address], last_cleanings.get((node.id, address))))
        elif address in problems:
            device.update(health=health_view(problems[address]), condition=problems[address].condition)
    view["numa_nodes"] = [
        {"id": cell.id, "cpus": len(cell.cpus | cell.pinnable), "memory_mb": cell.memory_mb}
        for cell in (node.numa.cells if node.numa else ())
    ]
    return view
