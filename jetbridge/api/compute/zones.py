"""``os-availability-zone``. A host gets its zone from an aggregate, and is otherwise in the default zone."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from fastapi import APIRouter

from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.hypervisors import state_of
from jetbridge.api.compute.server_views import microseconds
from jetbridge.api.policy import needs
from jetbridge.db import aggregates, services
from jetbridge.db.connection import Connection
from jetbridge.db.services import Service
from jetbridge.errors import Invalid
from jetbridge.model.aggregate import DEFAULT_ZONE, INTERNAL_ZONE
from jetbridge.reasons import some

router = APIRouter(tags=["aggregates"])


def zone_of(service: Service, zones: Mapping[str, str]) -> str:
    return zones.get(service.host, DEFAULT_ZONE) if service.binary == services.COMPUTE else INTERNAL_ZONE


def require_zone(conn: Connection, zone: str, host: str | None = None) -> None:
    """Raise ``Invalid`` unless the zone exists and contains the host."""
    known = aggregates.zone_names(conn) | {DEFAULT_ZONE}
    if zone not in known:
        raise Invalid(f"The requested availability zone is not available: {zone!r}. Use one of: {some(known, 10)}.")
    if host is not None and (actual := aggregates.zones(conn, [host]).get(host, DEFAULT_ZONE)) != zone:
        raise Invalid(f"Host {host} is in availability zone {actual}, not in {zone}. Correct or omit the zone.")


@router.get("/os-availability-zone", dependencies=[needs("os_compute_api:os-availability-zone:list")])
def index(call: ComputeCall) -> dict[str, Any]:
    views = [_view(zone, members, None) for zone, members in _services_by_zone(call) if zone != INTERNAL_ZONE]
    return {"availabilityZoneInfo": views}


@router.get("/os-availability-zone/detail", dependencies=[needs("os_compute_api:os-availability-zone:detail")])
def detail(call: ComputeCall) -> dict[str, Any]:
    views = [_view(zone, members, _hosts(call, members)) for zone, members in _services_by_zone(call)]
    return {"availabilityZoneInfo": views}


def _services_by_zone(call: Call) -> list[tuple[str, list[Service]]]:
    with call.services.database.read() as conn:
        zones = aggregates.zones(conn)
        found: dict[str, list[Service]] = {} if zones else {DEFAULT_ZONE: []}
        for service in services.listing(conn):
            found.setdefault(zone_of(service, zones), []).append(service)
    return sorted(found.items())


def _hosts(call: Call, members: list[Service]) -> dict[str, Any]:
    hosts: dict[str, Any] = {}
    for service in members:
        hosts.setdefault(service.host, {})[service.binary] = {
            "active": not service.disabled,
            "available": state_of(call, service)[0] == "up",
            "updated_at": microseconds(service.last_seen_up),
        }
    return hosts


def _view(zone: str, members: list[Service], hosts: dict[str, Any] | None) -> dict[str, Any]:
    return {"zoneName": zone, "zoneState": {"available": any(not one.disabled for one in members)}, "hosts": hosts}
