"""Routes for the service's version and health."""

from __future__ import annotations

import socket
from collections import Counter
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

from fastapi import APIRouter

from jetbridge import __version__
from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.health import idle_gpus
from jetbridge.api.jetbridge import channels, drain, flavor_sizes, joining, space
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.recovery.routes import backups
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.api.services import ApiServices
from jetbridge.db import (
    device_health,
    fleet_health,
    host_failures,
    inventory,
    lost_disks,
    operations,
    routed,
    servers,
    ssh_sessions,
)
from jetbridge.db import services as service_rows
from jetbridge.db.clock import utcnow
from jetbridge.errors import JetbridgeError
from jetbridge.files.replaced import replaced_code
from jetbridge.model.context import RequestContext
from jetbridge.model.workflow import WORKFLOWS, Subject
from jetbridge.views.sentences import SentenceView
from jetbridge.views.status import CertificateStatus, FilterStatus, PlacementStatus, StatusView, VersionView

RESOURCES = ("audit", "devices", "fleet/reload", "hosts", "pools", "scan", "servers", "status")


router = APIRouter(prefix=PREFIX)


@router.get("", **returns(VersionView))
def version() -> VersionView:
    """Show the service's version. No login is needed."""
    return {"name": "jetbridge", "version": __version__, "api": "v1", "resources": list(RESOURCES)}


@router.get("/status", dependencies=[needs("jetbridge:status")], **returns(StatusView))
def status(services: ServicesOf, context: ContextOf) -> StatusView:
    """Show the state of the services, the hosts and Placement, as ``jetbridge status`` does."""
    now, down_time = utcnow(), services.settings.service_down_time
    cutoff = now - timedelta(seconds=down_time)
    with services.database.read() as conn:
        drains = [
            drain.view(conn, each)
            for each in operations.unfinished(conn)
            if WORKFLOWS[each.kind].subject is Subject.HOST
        ]
        fleet = fleet_health.read(conn, cutoff)
        other_devices = inventory.other_devices(inventory.by_host(conn, now, down_time))
        control_services = service_rows.control_services(conn)
        same_version, differing = service_rows.versions(conn, cutoff)
        links = joining.summary(conn)
        disks = space.summary(services, conn)
        nightly = backups.summary(conn, services.backup_notes)
        sending = channels.summary(conn)
        blamed = host_failures.listing(conn, now)
        suspects = device_health.suspects(conn)
        states = servers.counts_by_state(conn)
        unrecorded = lost_disks.count_of_guests(conn)
        unfiltered = routed.adoption_obstacle(conn)
        sessions = ssh_sessions.count(conn, now)
    has_scheduler = any(row.topic == "scheduler" and row.is_alive(now, down_time) for row in control_services)
    return {
        "version": __version__,
        "versions": _count_versions(same_version, differing),
        "other_versions": [
            {"binary": row.binary, "host": row.host, "version": row.version or "unknown"} for row in differing
        ],
        "database": services.database.shown_url,
        "hosts": {"up": fleet.up, "down": fleet.hosts - fleet.up, "not_reported": fleet.hosts - fleet.reported},
        "down_hosts": fleet.down_hosts,
        "failed_hosts": [
            {"host": each.host, "until": timestamp(each.until), "server": each.server, "error": each.error}
            for each in blamed
        ],
        "placement": _placement(services, context, fleet.reported, fleet.hosts),
        "services": [
            {
                "binary": row.binary,
                "host": row.host,
                "state": "up" if row.is_alive(now, down_time) else "down",
                "last_seen_up": f"{row.last_seen_up.isoformat()}Z" if row.last_seen_up else None,
            }
            for row in control_services
        ],
        "links": links,
        "space": disks,
        "backups": nightly,
        "channels": sending,
        "drains": drains,
        "paused_on_full_disk": fleet.paused_on_full_disk,
        "report_errors": fleet.report_errors,
        "probe_errors": fleet.probe_errors,
        "helper_problems": fleet.helper_problems,
        "network_problems": fleet.network_problems,
        "unfiltered_network": unfiltered,
        "restarts_due": _restarts_due(fleet.replaced_code),
        "certificate": _certificate(services),
        "devices": dict(sorted(fleet.devices.items())),
        "other_devices": dict(other_devices),
        "devices_of_down_hosts": fleet.conditions.total() - fleet.devices.total(),
        "conditions": dict(sorted(fleet.conditions.items())),
        "suspect_cards": [{"host": host, "address": address} for host, address, _ in suspects],
        "idle_gpus": _idle_gpus(services, has_scheduler),
        "flavor_problems": flavor_sizes.findings(services),
        "servers": {state.value: count for state, count in sorted(states.items())},
        "unrecorded_disks": unrecorded,
        "ssh_sessions": sessions,
        "filters": _filters(services, context) if has_scheduler else None,
        "aliases": sorted(services.aliases),
    }


def _count_versions(same_version: int, others: Sequence[service_rows.Service]) -> dict[str, int]:
    """Count this API and the running services by version."""
    counts = Counter({__version__: same_version + 1}) + Counter(row.version or "unknown" for row in others)
    return dict(counts.most_common())


def _idle_gpus(services: ApiServices, has_scheduler: bool) -> list[SentenceView]:
    if not has_scheduler:
        return []
    return [each.view() for each in idle_gpus.find(services).sentences.values()]


def _restarts_due(of_hosts: dict[str, str]) -> dict[str, str]:
    """Add this machine, which may run no agent."""
    if names := replaced_code():
        return {socket.gethostname(): names, **of_hosts}
    return of_hosts


def _certificate(services: ApiServices) -> CertificateStatus | None:
    """Return None if this API has no TLS."""
    if (expiry := services.certificate_expiry()) is None:
        return None
    return {"expires_at": f"{expiry.time:%Y-%m-%dT%H:%M:%SZ}", "warning": expiry.warning(datetime.now(UTC))}


def _filters(services: ApiServices, context: RequestContext) -> FilterStatus | None:
    """Ask a scheduler, whose configuration can differ from the API's. Return None if none responds."""
    try:
        reply = services.bus.call(context, "scheduler", "describe_filters", {}, source="api", timeout=5.0)
    except JetbridgeError:
        return None
    return {"active": reply["active"], "missing": reply["missing"], "ignored_properties": reply["ignored_properties"]}


def _placement(services: ApiServices, context: RequestContext, reported: int, hosts: int) -> PlacementStatus:
    """Return Placement's status. ``url`` and ``answers`` are None if this process has no Placement configured."""
    body: PlacementStatus = {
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
