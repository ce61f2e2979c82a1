"""/jetbridge/v1/holders: who has the GPUs, and who waits for them. The response names no host."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from typing import NamedTuple, get_args

from fastapi import APIRouter

from jetbridge.api import server_sentences
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.device_names import DeviceNames
from jetbridge.api.jetbridge.names import Names, NamesOf
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import (
    choices,
    inventory,
    kinds,
    lost_devices,
    queue,
    queue_inputs,
    reservation_members,
    reservations,
    servers,
    unused_reservations,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.gpus import Gpus, gpu_models
from jetbridge.db.queue import QueuedRequest
from jetbridge.quota.demand import devices_without_ports
from jetbridge.views.holders import HolderList, HolderState, HolderView

router = APIRouter(prefix=PREFIX)

STATES = get_args(HolderState)


class _Party(NamedTuple):
    """A server or a reservation."""

    project_id: str
    user_id: str
    name: str
    server_id: str | None = None


class _Row(NamedTuple):
    model: str
    state: HolderState
    gpus: int
    party: _Party | None = None
    until: datetime | None = None
    position: int | None = None


@router.get("/holders", dependencies=[needs("jetbridge:queue:list")], **returns(HolderList))
def index(call: ComputeCall, names: NamesOf) -> HolderList:
    """List by model the GPUs, vGPUs and accelerators that are held, reserved, waited for or free.

    Members get only counts of other projects, unless the admin has chosen to show names.
    """
    now = utcnow()
    with call.services.database.read() as conn:
        gpus, models = Gpus(gpu_models(conn)), DeviceNames.read(conn)
        reserved = list(_reserved(conn, gpus, models, now))
        hosts = inventory.by_host(conn, now, call.services.settings.service_down_time)
        rows = [*_held(conn, hosts, gpus, now), *reserved, *_free(hosts, gpus, reserved)]
        listed, shows_names = queue.listing(conn), choices.shows_names(conn)
    rows += _waiting(call, listed, gpus, models)
    shown, hidden = [], []
    for row in rows:
        if shows_names or row.party is None or call.context.sees(row.party.project_id):
            shown.append(row)
        else:
            hidden.append(row)
    ordered = sorted([*shown, *_counted(hidden)], key=_order)
    return {"holders": [_view(call, names, row) for row in ordered], "hides_names": bool(hidden)}


def _held(conn: Connection, hosts: Iterable[inventory.HostInventory], gpus: Gpus, now: datetime) -> Iterator[_Row]:
    down = {host.id for host in hosts if host.state == inventory.DOWN}
    held = gpus.held(conn)
    existing = servers.get_many(conn, {uuid for uuid, _, _ in held})
    timers, reserved_until = queue_inputs.timers(conn), reservation_members.end_times(conn, now)
    lost = lost_devices.counts(conn)
    for uuid, model, count in held:
        if (server := existing.get(uuid)) is not None:
            deadline = timers[uuid].deadline(server.flavor) if uuid in timers else None
            end = min(filter(None, (deadline, reserved_until.get(uuid))), default=None)
            party = _Party(server.project_id, server.user_id, server.display_name, uuid)
            if server.compute_node_id in down:
                yield _Row(model, "offline", count, party)
            else:
                state: HolderState = "borrowed" if server.borrows else "held"
                row = _Row(model, state, count, party, max(end, now) if end else None)
                yield from _lost_apart(row, lost[uuid, model])


def _lost_apart(held: _Row, lost: int) -> Iterator[_Row]:
    if lost:
        yield held._replace(state="lost", gpus=lost, until=None)
    if lost < held.gpus:
        yield held._replace(gpus=held.gpus - lost)


def _reserved(conn: Connection, gpus: Gpus, models: DeviceNames, now: datetime) -> Iterator[_Row]:
    unused = unused_reservations.current(conn)
    for each in reservations.current(conn, now) if unused else ():
        if each.id not in unused:
            continue
        places = unused[each.id].devices / max(devices_without_ports(each.spec), 1)
        for model, count in models.gpus_of(each.spec, gpus.ids).items():
            if reserved := round(places * count):
                yield _Row(model, "reserved", reserved, _Party(each.project, each.user, each.name), each.end)


def _free(hosts: Iterable[inventory.HostInventory], gpus: Gpus, reserved: Iterable[_Row]) -> list[_Row]:
    free = Counter[str]()
    for host in hosts:
        for group, count in host.devices.items():
            if group.state == kinds.FREE and gpus.include(group.kind, group.model):
                free[group.model] += count
    for row in reserved:
        free[row.model] -= row.gpus
    return [_Row(model, "free", count) for model, count in free.items() if count > 0]


def _waiting(call: Call, listed: Sequence[QueuedRequest], gpus: Gpus, models: DeviceNames) -> Iterator[_Row]:
    places = server_sentences.forecast_if_available(call.services, call.context, listed)
    for each in listed:
        party = _Party(each.spec.project_id, each.user_id, each.name, each.spec.instance_uuid)
        position, place = places.get(each.spec.instance_uuid, (None, None))
        start = datetime.fromisoformat(place["expected_start"]) if place and place["expected_start"] else None
        for model, count in models.gpus_of(each.spec, gpus.ids).items():
            yield _Row(model, "waiting", count, party, start, position)


def _counted(rows: Iterable[_Row]) -> Iterator[_Row]:
    """Yield one row without names for each model and state."""
    groups: dict[tuple[str, HolderState], list[_Row]] = defaultdict(list)
    for row in rows:
        groups[row.model, row.state].append(row)
    for (model, state), alike in groups.items():
        until = min((each.until for each in alike if each.until), default=None)
        position = min((each.position for each in alike if each.position), default=None)
        yield _Row(model, state, sum(each.gpus for each in alike), None, until, position)


def _order(row: _Row) -> tuple[str, int, int, datetime, str]:
    name = row.party.name if row.party else ""
    return row.model, STATES.index(row.state), row.position or 0, row.until or datetime.max, name


def _view(call: Call, names: Names, row: _Row) -> HolderView:
    party = row.party
    return {
        "model": row.model,
        "count": row.gpus,
        "state": row.state,
        "user": names.user(party.user_id) if party else None,
        "project": names.projects.get(party.project_id, party.project_id) if party else None,
        "name": party.name if party else None,
        "server_id": party.server_id if party and call.context.sees(party.project_id) else None,
        "until": timestamp(row.until),
        "position": row.position,
    }
