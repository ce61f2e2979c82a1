"""Routes for the service's version and health."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Any

from fastapi import APIRouter

from jetbridge import __version__
from jetbridge.api.call import ContextOf
from jetbridge.api.jetbridge import space
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.services import ApiServices
from jetbridge.db import compute_nodes, pci_devices, providers, servers
from jetbridge.db import services as service_rows
from jetbridge.db.clock import utcnow
from jetbridge.db.servers import ServerFilter
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import RequestContext

RESOURCES = ("audit", "devices", "fleet/reload", "hosts", "pools", "scan", "servers", "status")


def router(services: ApiServices) -> APIRouter:
    routes = APIRouter(prefix=PREFIX, include_in_schema=False)

    @routes.get("")
    def version() -> Any:
        return {"name": "jetbridge", "version": __version__, "api": "v1", "resources": list(RESOURCES)}

    @routes.get("/status", dependencies=[needs("jetbridge:status")])
    def status(context: ContextOf) -> Any:
        with services.database.read() as conn:
            nodes = compute_nodes.listing(conn)
            registered = service_rows.listing(conn)
            control_services = [row for row in registered if row.binary != service_rows.COMPUTE]
            now, down_time = utcnow(), services.settings.service_down_time
            alive = service_rows.up(conn, now, down_time)
            up = {node.id for node in nodes if node.host in alive}
            devices = pci_devices.counts_by_status(conn)
            reachable = pci_devices.counts_by_status(conn, up)
            errors = providers.errors(conn)
            disks = space.summary(services, conn)
            living = servers.find(conn, ServerFilter(deleted=False))
        states = Counter(server.vm_state.value for server in living)
        has_scheduler = any(row.topic == "scheduler" and row.is_alive(now, down_time) for row in control_services)
        by_status: Counter[str] = Counter()
        by_condition: Counter[str] = Counter()
        for (device_status, condition), count in devices.items():
            # Devices on a host that is down cannot be assigned, so no status counts them.
            by_status[device_status.value] += reachable.get((device_status, condition), 0)
            by_condition[condition.value] += count
        return {
            "version": __version__,
            **_versions([row for row in registered if row.is_alive(now, down_time)]),
            "database": services.database.shown_url,
            "hosts": {
                "up": len(up),
                "down": len(nodes) - len(up),
                "not_reported": sum(1 for node in nodes if not node.reported),
            },
            "placement": _placement(services, context, sum(1 for node in nodes if node.reported), len(nodes)),
            "services": [
                {
                    "binary": row.binary,
                    "host": row.host,
                    "state": "up" if row.is_alive(now, down_time) else "down",
                    "last_seen_up": f"{row.last_seen_up.isoformat()}Z" if row.last_seen_up else None,
                }
                for row in control_services
            ],
            "space": disks,
            "paused_on_full_disk": Counter(server.host for server in living if server.paused_on_full_disk),
            "report_errors": {node.host: errors[node.id] for node in nodes if node.id in errors},
            "probe_errors": {node.host: node.probe_error for node in nodes if node.probe_error},
            "devices": dict(sorted((+by_status).items())),
            "devices_of_down_hosts": sum(devices.values()) - sum(reachable.values()),
            "conditions": dict(sorted(by_condition.items())),
            "servers": dict(sorted(states.items())),
            "filters": _filters(services, context) if has_scheduler else None,
            "aliases": sorted(services.aliases),
        }

    return routes


def _versions(running: Sequence[service_rows.Service]) -> dict[str, Any]:
    """Count this API and the running services by version, and list those that differ from this API."""
    counts = Counter([__version__, *(row.version or "unknown" for row in running)])
    return {
        "versions": dict(counts.most_common()),
        "other_versions": [
            {"binary": row.binary, "host": row.host, "version": row.version or "unknown"}
            for row in running
            if row.version != __version__
        ],
    }


def _filters(services: ApiServices, context: RequestContext) -> Any:
    """Ask a scheduler, whose configuration can differ from the API's. Return None if none responds."""
    try:
        return services.bus.call(context, "scheduler", "describe_filters", {}, source="api", timeout=5.0)
    except JetbridgeError:
        return None


def _placement(services: ApiServices, context: RequestContext, reported: int, hosts: int) -> Any:
    """Return Placement's status. ``url`` and ``answers`` are None if this process has no Placement configured."""
    body: dict[str, Any] = {
        "url": None,
        "answers": None,
        "error": None,
        "reported": reported,
        "waiting": hosts - reported,
    }
    if services.placement is None:
        return body
    body["url"] = services.placement.transport.url
    try:
        services.placement.by("api", context).check()
    except JetbridgeError as error:
        return {**body, "answers": False, "error": error.message}
    return {**body, "answers": True}
