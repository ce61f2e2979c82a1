"""Reports a project's CPU, memory and disk hours for a period."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import groupby
from typing import Annotated, Any

from fastapi import APIRouter, Query
from pydantic import BaseModel, ConfigDict

from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.server_views import microseconds
from jetbridge.api.paging import MAX_LIMIT, Limit
from jetbridge.api.policy import needs
from jetbridge.api.times import parse_time
from jetbridge.db import servers
from jetbridge.db.clock import utcnow
from jetbridge.db.paging import Page
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import Invalid
from jetbridge.model.server import Server

router = APIRouter(tags=["usage"])

PAGES_SINCE = 40
HOUR = 3600.0


@dataclass(frozen=True)
class Period:
    start: datetime
    stop: datetime

    def hours_of(self, server: Server) -> float:
        """Return the hours that the server has existed in the period so far, or 0 if it was never launched."""
        if server.launched_at is None:
            return 0.0
        began, ended = max(server.launched_at, self.start), min(server.terminated_at or utcnow(), self.stop)
        return max((ended - began).total_seconds(), 0.0) / HOUR


class UsageQuery(BaseModel):
    """The query parameters of both usage routes. Results are paged by server, in order of server id."""

    model_config = ConfigDict(frozen=True)

    start: str | None = None
    end: str | None = None
    limit: Limit | None = None
    marker: str | None = None

    def period(self) -> Period:
        """Raises ``Invalid``."""
        now = utcnow()
        period = Period(parse_time("start", self.start) or now, parse_time("end", self.end) or now)
        if period.start > period.stop:
            raise Invalid(f"Invalid start time {self.start}: it is after the end, {self.end or 'now'}.")
        return period


def _servers(call: Call, query: UsageQuery, period: Period, project: str | None) -> Sequence[Server]:
    """Return the servers that existed during the period, paginated from ``PAGES_SINCE``."""
    marker, limit = (query.marker, query.limit or MAX_LIMIT) if call.at_least(PAGES_SINCE) else (None, None)
    wanted = ServerFilter(project_id=project, existed_during=(period.start, period.stop), uuid_after=marker)
    page = Page(limit, sort=(("uuid", "asc"),))
    with call.services.database.read() as conn:
        existing = servers.find(conn, wanted, page)
        deleted = servers.find(conn, replace(wanted, deleted=True, changes_since=period.start), page)
    return sorted((*existing, *deleted), key=lambda server: server.uuid)[:limit]


def _usage(project: str, found: Sequence[Server], period: Period, *, detailed: bool) -> dict[str, Any]:
    hours = [(server, period.hours_of(server)) for server in found]
    total = {
        "tenant_id": project,
        "start": microseconds(period.start),
        "stop": microseconds(period.stop),
        "total_hours": sum(each for _, each in hours),
        "total_vcpus_usage": sum(server.flavor.vcpus * each for server, each in hours),
        "total_memory_mb_usage": sum(server.flavor.memory_mb * each for server, each in hours),
        "total_local_gb_usage": sum(_disk(server) * each for server, each in hours),
    }
    return {**total, "server_usages": [_of_server(*each) for each in hours]} if detailed else total


def _disk(server: Server) -> int:
    return server.flavor.root_disk_gb + server.flavor.ephemeral_gb


def _of_server(server: Server, hours: float) -> dict[str, Any]:
    assert server.launched_at is not None
    ended = server.terminated_at
    return {
        "instance_id": server.uuid,
        "name": server.display_name,
        "tenant_id": server.project_id,
        "flavor": server.flavor.name,
        "vcpus": server.flavor.vcpus,
        "memory_mb": server.flavor.memory_mb,
        "local_gb": _disk(server),
        "state": "terminated" if ended else server.vm_state.value,
        "started_at": microseconds(server.launched_at),
        "ended_at": microseconds(ended),
        "hours": hours,
        "uptime": int(((ended or utcnow()) - server.launched_at).total_seconds()),
    }


@router.get("/os-simple-tenant-usage", dependencies=[needs("os_compute_api:os-simple-tenant-usage:list")])
def usages(call: ComputeCall, query: Annotated[UsageQuery, Query()], detailed: str = "0") -> dict[str, Any]:
    period = query.period()
    by_project = sorted(_servers(call, query, period, None), key=lambda server: server.project_id)
    return {
        "tenant_usages": [
            _usage(project, list(found), period, detailed=detailed.lower() in ("1", "true"))
            for project, found in groupby(by_project, key=lambda server: server.project_id)
        ]
    }


@router.get("/os-simple-tenant-usage/{project_id}")
def usage(project_id: str, call: ComputeCall, query: Annotated[UsageQuery, Query()]) -> dict[str, Any]:
    call.require("os_compute_api:os-simple-tenant-usage:show", project_id)
    period = query.period()
    found = _servers(call, query, period, project_id)
    return {"tenant_usage": _usage(project_id, found, period, detailed=True) if found else {}}
