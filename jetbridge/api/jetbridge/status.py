"""Routes for the service's version and health."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import UTC, datetime
from itertools import groupby
from operator import attrgetter

from fastapi import APIRouter, Request

from jetbridge import __version__
from jetbridge.api import server_states
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.health.faults import RULES, Fault
from jetbridge.api.health.problems import Health
from jetbridge.api.health.survey import Survey
from jetbridge.api.jetbridge import channels, drain, space
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.api.services import ApiServices
from jetbridge.db import (
    inventory,
    operations,
    ssh_sessions,
)
from jetbridge.db import services as service_rows
from jetbridge.db.connection import Connection
from jetbridge.model.workflow import WORKFLOWS, Subject
from jetbridge.views.status import (
    CertificateStatus,
    ControlService,
    PlacementStatus,
    ProblemView,
    StatusView,
    VersionView,
)

RESOURCES = ("audit", "devices", "fleet/reload", "hosts", "pools", "scan", "servers", "status")
MAX_LISTED = 20
"""Of the problems of one kind, and of the hosts that are down."""


router = APIRouter(prefix=PREFIX)


@router.get("", **returns(VersionView))
def version() -> VersionView:
    """Show the service's version. No login is needed."""
    return {"name": "jetbridge", "version": __version__, "api": "v1", "resources": list(RESOURCES)}


@router.get("/status", dependencies=[needs("jetbridge:status")], **returns(StatusView))
def status(request: Request) -> StatusView:
    """Show the state of the services, the hosts and Placement, as ``jetbridge status`` does.

    ``problems`` has each fault while it is true, and each deliberate state, the most severe first.
    """
    health: Health = request.app.state.health
    services, survey = health.services, health.survey()
    fleet, faults = survey.fleet, health.problems(survey)
    with services.database.read() as conn:
        unfinished = operations.unfinished(conn)
        drains = [drain.view(conn, each) for each in unfinished if WORKFLOWS[each.kind].subject is Subject.HOST]
        other_devices = inventory.other_devices(
            inventory.by_host(conn, survey.now, services.settings.service_down_time)
        )
        disks = space.summary(services, conn)
        by_word = server_states.counts(conn)
        sending = channels.summary(conn)
        sessions = ssh_sessions.count(conn, survey.now)
        versions = _count_versions(conn, survey)
    return {
        "version": __version__,
        "problems": _problem_views(faults, survey.now),
        "versions": versions,
        "other_versions": [
            {"binary": row.binary, "host": row.host, "version": row.version or "unknown"}
            for row in survey.other_versions
        ],
        "database": services.database.shown_url,
        "hosts": {"up": fleet.up, "down": fleet.hosts - fleet.up, "not_reported": fleet.hosts - fleet.reported},
        "down_hosts": fleet.down_hosts[:MAX_LISTED],
        "failed_hosts": [
            {"host": each.host, "until": timestamp(each.until), "server": each.server, "error": each.error}
            for each in survey.blamed_hosts
        ],
        "placement": _placement(survey),
        "services": [_service_view(survey, row) for row in survey.control_services],
        "links": survey.links,
        "space": disks,
        "backups": survey.backups,
        "channels": sending,
        "drains": drains,
        "paused_on_full_disk": fleet.paused_on_full_disk,
        "report_errors": fleet.report_errors,
        "probe_errors": fleet.probe_errors,
        "helper_problems": fleet.helper_problems,
        "network_problems": fleet.network_problems,
        "unfiltered_network": survey.network_obstacle,
        "restarts_due": survey.restarts_due,
        "certificate": _certificate(services),
        "devices": dict(sorted(fleet.devices.items())),
        "other_devices": dict(other_devices),
        "devices_of_down_hosts": fleet.conditions.total() - fleet.devices.total(),
        "conditions": dict(sorted(fleet.conditions.items())),
        "suspect_cards": [{"host": host, "address": address} for host, address, _ in survey.suspect_cards],
        "idle_gpus": [each.view() for each in survey.idle_gpus.sentences.values()],
        "flavor_problems": survey.flavor_findings,
        "servers": {state.value: count for state, count in sorted(survey.server_counts.items())},
        "server_states": by_word,
        "unrecorded_disks": survey.unrecorded_disks,
        "ssh_sessions": sessions,
        "filters": survey.filters,
        "aliases": sorted(services.aliases),
    }


def _problem_views(faults: Sequence[Fault], now: datetime) -> list[ProblemView]:
    """The faults of a kind are next to each other."""
    views: list[ProblemView] = []
    for kind, group in groupby(faults, key=attrgetter("kind")):
        of_kind = list(group)
        for fault in of_kind[:MAX_LISTED]:
            notice = fault.as_notice(now)
            view: ProblemView = {
                "code": kind.value,
                "severity": RULES[kind].severity.value,
                "title": notice.title,
                "sentence": fault.sentence.view(),
                "path": notice.page,
                "more": 0,
            }
            views.append(view)
        views[-1]["more"] = len(of_kind[MAX_LISTED:])
    return views


def _service_view(survey: Survey, row: service_rows.Service) -> ControlService:
    return {
        "binary": row.binary,
        "host": row.host,
        "state": "up" if survey.is_up(row) else "down",
        "last_seen_up": f"{row.last_seen_up.isoformat()}Z" if row.last_seen_up else None,
    }


def _count_versions(conn: Connection, survey: Survey) -> dict[str, int]:
    """Count this API and the running services by version."""
    counts = Counter(row.version or "unknown" for row in survey.other_versions)
    counts[__version__] = survey.same_version + 1
    # A joined host's service has the version of the controller that registered it, not that of its agent.
    for version, hosts in survey.links["other_versions"].items():
        for row in filter(survey.is_up, service_rows.computes(conn, hosts).values()):
            counts[row.version or "unknown"] -= 1
            counts[version] += 1
    return dict((+counts).most_common())


def _certificate(services: ApiServices) -> CertificateStatus | None:
    """Return None if this API has no TLS."""
    if (expiry := services.certificate_expiry()) is None:
        return None
    return {"expires_at": f"{expiry.time:%Y-%m-%dT%H:%M:%SZ}", "warning": expiry.warning(datetime.now(UTC))}


def _placement(survey: Survey) -> PlacementStatus:
    client, fleet = survey.services.placement, survey.fleet
    return {
        "url": client.transport.url if client else None,
        "answers": survey.placement_error is None if client else None,
        "error": survey.placement_error,
        "reported": fleet.reported,
        "waiting": fleet.hosts - fleet.reported,
    }
