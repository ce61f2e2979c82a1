"""``os-aggregates``: named sets of hosts, with metadata that the scheduler's filters read."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Annotated, Any

from fastapi import APIRouter, Path, Response

from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.server_views import microseconds
from jetbridge.api.fields import MAX_INT, Body, HostName, MetadataKey, MetadataValue, Name
from jetbridge.api.policy import needs
from jetbridge.db import aggregates as db
from jetbridge.db import compute_nodes, queue
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.model.aggregate import DEFAULT_ZONE, INTERNAL_ZONE, OVERRIDES, ZONE_KEY, Aggregate
from jetbridge.placement.aggregates import mirror, try_mirror
from jetbridge.quota import objects
from jetbridge.reasons import some

router = APIRouter(tags=["aggregates"])

RULE = "os_compute_api:os-aggregates"
UUID_SINCE = 41

AggregateId = Annotated[int, Path(ge=-MAX_INT, le=MAX_INT)]


class AggregateChange(Body):
    name: Name | None = None
    availability_zone: Name | None = None


class NewAggregate(AggregateChange):
    name: Name


class CreateAggregate(Body):
    aggregate: NewAggregate


class UpdateAggregate(Body):
    aggregate: AggregateChange


class AggregateHost(Body):
    host: HostName


class AggregateMetadata(Body):
    metadata: dict[MetadataKey, MetadataValue | None]


class AggregateAction(Body):
    add_host: AggregateHost | None = None
    remove_host: AggregateHost | None = None
    set_metadata: AggregateMetadata | None = None


@router.get("/os-aggregates", dependencies=[needs(f"{RULE}:index")])
def index(call: ComputeCall) -> dict[str, Any]:
    with call.services.database.read() as conn:
        return {"aggregates": [_view(call, aggregate) for aggregate in db.listing(conn)]}


@router.post("/os-aggregates", dependencies=[needs(f"{RULE}:create")])
def create(body: CreateAggregate, call: ComputeCall) -> dict[str, Any]:
    def write(conn: Connection) -> Aggregate:
        db.lock(conn)
        objects.AGGREGATES.admit(conn, call.services.settings)
        empty = db.create(conn, call.services.new_id(), body.aggregate.name)
        created = with_metadata(empty, {ZONE_KEY: body.aggregate.availability_zone})
        db.save(conn, empty, created)
        return created

    view = _view(call, call.services.database.write(write))
    return {"aggregate": {key: value for key, value in view.items() if key not in ("hosts", "metadata")}}


@router.get("/os-aggregates/{aggregate_id}", dependencies=[needs(f"{RULE}:show")])
def show(aggregate_id: AggregateId, call: ComputeCall) -> dict[str, Any]:
    with call.services.database.read() as conn:
        return {"aggregate": _view(call, db.get(conn, aggregate_id))}


@router.put("/os-aggregates/{aggregate_id}", dependencies=[needs(f"{RULE}:update")])
def update(aggregate_id: AggregateId, body: UpdateAggregate, call: ComputeCall) -> dict[str, Any]:
    change = body.aggregate
    zone = change.model_dump(include={ZONE_KEY}, exclude_unset=True)
    if change.name is None and not zone:
        raise Invalid("Invalid input for field/attribute aggregate. Give a name, an availability_zone or both.")
    return _change(call, aggregate_id, lambda old: replace(with_metadata(old, zone), name=change.name or old.name))


@router.delete("/os-aggregates/{aggregate_id}", dependencies=[needs(f"{RULE}:delete")], response_class=Response)
def delete(aggregate_id: AggregateId, call: ComputeCall) -> Response:
    def write(conn: Connection) -> None:
        db.lock(conn)
        if hosts := db.get(conn, aggregate_id).hosts:
            raise Invalid(f"Cannot delete aggregate {aggregate_id}: it is not empty. Remove {some(hosts)} first.")
        db.delete(conn, aggregate_id)

    services = call.services
    with services.database.read() as conn:
        uuid = db.get(conn, aggregate_id).uuid
    if services.placement is not None:  # after the delete, no periodic pass could remove leftover members
        mirror(services.database, services.placement.by("api", call.context), uuid)
    services.database.write(write)
    return Response()


@router.post("/os-aggregates/{aggregate_id}/action")
def action(aggregate_id: AggregateId, body: AggregateAction, call: ComputeCall) -> dict[str, Any]:
    given = [(name, argument) for name, argument in body if argument is not None]
    if len(given) != 1:
        raise Invalid("The request body must have exactly one of add_host, remove_host and set_metadata.")
    ((name, argument),) = given
    call.require(f"{RULE}:{name}")
    if name == "set_metadata":
        return _change(call, aggregate_id, lambda old: with_metadata(old, argument.metadata))
    change = _with_host if name == "add_host" else _without_host
    return _change(call, aggregate_id, lambda old: change(old, argument.host))


def _with_host(aggregate: Aggregate, host: str) -> Aggregate:
    if host in aggregate.hosts:
        raise Conflict(f"Aggregate {aggregate.name} already has host {host}.")
    return replace(aggregate, hosts=tuple(sorted((*aggregate.hosts, host))))


def _without_host(aggregate: Aggregate, host: str) -> Aggregate:
    if host not in aggregate.hosts:
        raise NotFound(f"Cannot remove host {host}: it is not in aggregate {aggregate.name}.")
    return replace(aggregate, hosts=tuple(other for other in aggregate.hosts if other != host))


def with_metadata(aggregate: Aggregate, changes: Mapping[str, str | None]) -> Aggregate:
    metadata = {key: value for key, value in {**aggregate.metadata, **changes}.items() if value is not None}
    zone = metadata.get(ZONE_KEY, DEFAULT_ZONE)
    if not zone.strip() or not zone.isprintable() or ":" in zone or zone == INTERNAL_ZONE:
        raise Invalid(f"Invalid {ZONE_KEY}={zone!r}: use a name without a colon, other than {INTERNAL_ZONE}.")
    for key in metadata.keys() & OVERRIDES.keys():
        try:
            OVERRIDES[key](metadata[key])
        except ValueError:
            raise Invalid(f"Invalid aggregate property {key}={metadata[key]!r}: write a number, such as 2.") from None
    return replace(aggregate, metadata=metadata)


def _change(call: Call, aggregate_id: int, change: Callable[[Aggregate], Aggregate]) -> dict[str, Any]:
    def write(conn: Connection) -> tuple[Aggregate, Aggregate]:
        db.lock(conn)
        before = db.get(conn, aggregate_id)
        after = replace(change(before), updated_at=utcnow())
        objects.AGGREGATE_PROPERTIES.admit_growth(call.services.settings, before.metadata, after.metadata)
        db.save(conn, before, after)  # locks the hosts, so the checks below see every earlier claim
        for host in set(after.hosts) - set(before.hosts):
            compute_nodes.of_host(conn, host)
        if (problem := zone_problem(conn, before, after)) is not None:
            error = Invalid if before.hosts == after.hosts else Conflict
            raise error(f"Cannot change aggregate {before.name}: {problem}.")
        return before, after

    services = call.services
    before, after = services.database.write(write)
    if before.hosts != after.hosts and services.placement is not None:
        try_mirror(services.database, services.placement.by("api", call.context), after.uuid)
    return {"aggregate": _view(call, after)}


def zone_problem(conn: Connection, before: Aggregate, after: Aggregate) -> str | None:
    """Check that each host stays in one zone, and that no server leaves the zone that its owner requested."""
    old_zones, new_zones = (dict.fromkeys(each.hosts, each.zone) for each in (before, after))
    changed = sorted(host for host in old_zones | new_zones if old_zones.get(host) != new_zones.get(host))
    zones_from_other_aggregates = db.zones(conn, changed, without=after.id)
    for host, zone in zones_from_other_aggregates.items():
        if new_zones.get(host) not in (None, zone):
            return f"host {host} is already in availability zone {zone}. Remove it from that zone's aggregate first"
    resulting_zones = {
        host: new_zones.get(host) or DEFAULT_ZONE for host in changed if host not in zones_from_other_aggregates
    }
    if servers := db.servers_outside_zone(conn, resulting_zones):
        return (
            f"these servers would leave their requested availability zone: {some(servers)}. Move or delete them first"
        )
    if before.zone not in (None, DEFAULT_ZONE, *db.zone_names(conn)) and (
        waiting := [
            each.spec.instance_uuid for each in queue.listing(conn) if each.spec.availability_zone == before.zone
        ]
    ):
        return f"these servers wait for a host in availability zone {before.zone}: {some(waiting)}. Cancel them first"
    return None


def _view(call: Call, aggregate: Aggregate) -> dict[str, Any]:
    return {
        "id": aggregate.id,
        **({"uuid": aggregate.uuid} if call.at_least(UUID_SINCE) else {}),
        "name": aggregate.name,
        "availability_zone": aggregate.zone,
        "hosts": list(aggregate.hosts),
        "metadata": dict(aggregate.metadata),
        "created_at": microseconds(aggregate.created_at),
        "updated_at": microseconds(aggregate.updated_at),
        "deleted_at": None,
        "deleted": False,
    }
