"""Reads the policy's ``State`` from the database. Every decision about promises starts here.

``jetbridge.queueing`` defines the terms, such as shape, holder and promise.
"""

from __future__ import annotations

import threading
from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import TypeVar

from jetbridge.config.settings import Settings
from jetbridge.db import mobility, queue, queue_inputs, request_specs, reservation_members, reservations
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.queue import Entry
from jetbridge.db.servers import awaiting_claim, get_many
from jetbridge.model.claim import Role
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.reservation import Reservation as StoredReservation
from jetbridge.model.server import Footprint, Server
from jetbridge.model.server_group import GroupPolicy
from jetbridge.model.workflow import MOVE_AND_START, kinds_with
from jetbridge.queueing.state import Request, Reservation, Rules, State
from jetbridge.scheduler.coordinator import with_constraints
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.queue.hosts import HostModel, read_host
from jetbridge.scheduler.queue.shapes import ShapeBuilder, shape_key
from jetbridge.scheduler.queue.usage import RecentUsage
from jetbridge.scheduler.queue.view import QueueView, RequestKind, Servers
from jetbridge.scheduler.snapshot import SnapshotCache
from jetbridge.steps import idle_servers

T = TypeVar("T")

RELEASING_OPERATIONS = kinds_with(lambda workflow: workflow.frees_devices)

REFUSAL_PERIOD = timedelta(minutes=1)
"""How long a host that refused a kind of request is not offered to it, unless the host changes."""

ESTIMATE_PERIOD = timedelta(minutes=1)
"""How long the estimates of a server's copy are cached."""


class StateReader:
    """Rereads only the hosts whose generation changed, and decodes one request of each shape. Thread-safe."""

    def __init__(self, database: Database, settings: Settings, snapshot: SnapshotCache, shapes: ShapeBuilder) -> None:
        self._database = database
        self._settings = settings
        self._snapshot = snapshot
        longest_run = settings.reservations_max_duration_hours * 3600
        self._rules = Rules(settings.queue_grace_seconds, settings.queue_cleaning_seconds, longest_run=longest_run)
        self._lock = threading.Lock()  # guards the fields below
        self._shapes = shapes
        self._usage = RecentUsage(timedelta(hours=settings.queue_usage_half_life_hours))
        self._models: dict[int, HostModel] = {}
        self._empty = Fleet(())
        self._stored: dict[str, tuple[RequestSpec, Collection[str]]] = {}  # by shape key
        self._refused: dict[tuple[str, str], tuple[int, datetime]] = {}  # by shape and host: its generation, and until
        self._estimates: dict[str, tuple[datetime, str | None, Mapping[str, float]]] = {}  # by server, with its host

    def hosts(self) -> Fleet:
        return self._snapshot.hosts()

    def revision(self) -> object:
        """Return a value that changes with the stored inputs of ``read``, at a small part of its cost."""
        with self._database.read() as conn:
            return (
                self._snapshot.hosts_in(conn),
                queue.checksum(conn),
                reservations.checksum(conn),
                queue_inputs.timers_checksum(conn),
                queue_inputs.in_operation(conn, RELEASING_OPERATIONS),
                idle_servers.release_times(conn, utcnow()).keys(),
            )

    def read(
        self, specs: Sequence[RequestSpec] = (), excluded: Collection[str] = (), *, fresh: bool = False
    ) -> QueueView:
        """Read a snapshot, with the shapes of ``specs``. With ``fresh``, ask Placement again about traits."""
        with self._lock:
            self._shapes.forget(self._stored, traits=fresh)
            return self._read(specs, excluded)

    def read_as_if(self, changed: RequestSpec) -> QueueView:
        """Read a snapshot in which the reservations for a server follow ``changed``, instead of its stored request."""
        with self._lock:
            return self._read((), (), changed)

    def locked(
        self,
        work: Callable[[Connection, QueueView], T],
        specs: Sequence[RequestSpec] = (),
        excluded: Collection[str] = (),
    ) -> T:
        """Run ``work`` in a transaction during which no other process promises anything.

        Call ``read`` with the same specs shortly before, so that no request to Placement is needed under the lock.
        """

        def write(conn: Connection) -> T:
            queue.lock(conn)
            with self._lock:  # a writer's statements see different states, so the view has a connection of its own
                view = self._read(specs, excluded)
            return work(conn, view)

        return self._database.write(write)

    def note_refusal(self, view: QueueView, key: str, host: str) -> None:
        """Record that a host has refused a kind of request for a reason that only Placement or the claim knows."""
        with self._lock:
            self._refused[key, host] = view.models[host].state.generation, view.state.now + REFUSAL_PERIOD

    def reserved_kind(self, conn: Connection, reservation: StoredReservation) -> RequestKind:
        """Return the kind of a place in a new reservation. Call it within ``locked``."""
        with self._lock:
            return self._reserved_kind(conn, reservation, _current_servers(self._models.values()))

    def _read(
        self, specs: Sequence[RequestSpec], excluded: Collection[str], changed: RequestSpec | None = None
    ) -> QueueView:
        with self._database.read() as conn:
            fleet, now = self._snapshot.hosts_in(conn), utcnow()
            self._update_hosts(conn, fleet)
            models = {model.host.name: model for model in self._models.values()}
            on_hosts = _current_servers(models.values())
            entries = {each.instance_uuid: each for each in queue.entries(conn)}
            granted = {
                uuid: self._models[each.compute_node_id].host.name
                for uuid, each in entries.items()
                if each.compute_node_id in self._models
            }
            stored: dict[str, tuple[RequestSpec, Collection[str]]] = {}
            for key, server in {each.shape: server for server, each in entries.items()}.items():
                spec, avoided = self._stored.get(key) or queue.request(conn, server)
                stored[key] = replace(spec, instance_uuid=server), avoided  # its constraints need a server that exists
            asked = [shape_key(conn, spec, excluded) for spec in specs]
            stored |= {key: (spec, excluded) for key, spec in zip(asked, specs, strict=True)}
            kinds = {key: self._kind(conn, key, *each, granted) for key, each in stored.items()}
            booked = _following_servers(conn, reservations.current(conn, now), changed)
            starting = {*entries, *queue_inputs.in_operation(conn, [MOVE_AND_START])} if booked else set()
            kinds |= {each.id: self._reserved_kind(conn, each, on_hosts) for each in booked}
            self._stored = stored | {_reserved_key(conn, each): (each.spec, ()) for each in booked}
            requests = {uuid: kinds[each.shape] for uuid, each in entries.items()}
            requests |= {spec.instance_uuid: kinds[key] for key, spec in zip(asked, specs, strict=True)}
            movable = [on_hosts[uuid] for uuid, kind in requests.items() if _may_move(kind) and uuid in on_hosts]
            servers = Servers(
                now,
                frozenset(uuid for uuid, server in on_hosts.items() if server.footprint is Footprint.FULL),
                queue_inputs.timers(conn),
                reservation_members.read(conn, now) if booked else {},
                queue_inputs.in_operation(conn, RELEASING_OPERATIONS),
                self._copy_seconds(conn, movable, now),
            )
            waiting = self._waiting(servers, entries, kinds, models)
            usage = self._usage.read(conn, now) if waiting else {}
            idle = idle_servers.release_times(conn, now) if waiting else {}
        held = [holder for model in models.values() for holder in servers.holders(model)]
        held += filter(
            None,
            (servers.promised_holder(kinds[entries[each].shape], entries[each], granted[each]) for each in granted),
        )
        promises = [to_policy(each, kinds[each.id]) for each in booked]
        # A place that followed its server during a move would take the devices that the move was meant to reach.
        promises = [each._replace(home=None) if each.server in starting else each for each in promises]
        state = State(now, [model.host for model in models.values()], held, waiting, promises, usage, self._rules, idle)
        return QueueView(state, tuple(kinds[key] for key in asked), fleet, models, entries, kinds, servers, booked)

    def _update_hosts(self, conn: Connection, fleet: Fleet) -> None:
        models = {}
        for state in fleet:
            known = self._models.get(state.compute_node_id)
            models[state.compute_node_id] = known if known and known.state is state else read_host(conn, state)
        empty = (model.empty for model in models.values())
        same_hosts = [state.host for state in fleet] == [
            state.host for state in self._empty
        ] and models.keys() == self._models.keys()
        self._models, self._empty = models, self._empty.changed(empty) if same_hosts else Fleet(empty)

    def _kind(
        self, conn: Connection, key: str, spec: RequestSpec, excluded: Collection[str], granted: Mapping[str, str]
    ) -> RequestKind:
        spec = with_constraints(conn, spec, self._settings)
        if spec.constraints.hosts:
            spec = replace(spec, constraints=spec.constraints.with_pending(granted))
        shape, refusal = self._shapes.build(key, spec, excluded, self._empty, self._models)
        return RequestKind.of(spec, shape, refusal, _unplaced_members(conn, spec))._replace(excluded=excluded)

    def _reserved_kind(
        self, conn: Connection, reservation: StoredReservation, on_hosts: Mapping[str, Server]
    ) -> RequestKind:
        """A reservation for an existing server can use the hosts on which that server could start."""
        spec = reservation.spec
        if (server := on_hosts.get(str(reservation.server))) is not None:
            stays = mobility.why_stay(conn, server, enabled=self._settings.move_on_start)
            spec = replace(spec, home=server.host, force_host=server.host if stays else None)
        spec = with_constraints(conn, spec, self._settings)
        # Any released server of the flavor can restart in a shared place, and brings its disk space along.
        key, is_shared = _reserved_key(conn, reservation), reservation.server is None
        built = self._shapes.build(key, spec, (), self._empty, self._models, reserved=is_shared)
        return RequestKind.of(spec, *built)

    def _copy_seconds(
        self, conn: Connection, movable: Sequence[Server], now: datetime
    ) -> dict[str, Mapping[str, float]]:
        self._estimates = {
            uuid: each for uuid, each in self._estimates.items() if each[0] <= now < each[0] + ESTIMATE_PERIOD
        }
        for server in movable:
            if server.uuid not in self._estimates or self._estimates[server.uuid][1] != server.host:
                hosts = [model.host.name for model in self._models.values()]
                self._estimates[server.uuid] = now, server.host, mobility.copy_seconds(conn, server, hosts)
        return {server.uuid: self._estimates[server.uuid][2] for server in movable}

    def _waiting(
        self,
        servers: Servers,
        entries: Mapping[str, Entry],
        kinds: Mapping[str, RequestKind],
        models: Mapping[str, HostModel],
    ) -> list[Request]:
        refused = defaultdict[str, frozenset[str]](frozenset)
        for (key, host), (generation, until) in list(self._refused.items()):
            if host in models and models[host].state.generation == generation and servers.now < until:
                refused[key] |= {host}
            else:
                del self._refused[key, host]
        waiting = []
        for uuid, entry in entries.items():
            if entry.since and entry.compute_node_id is None and not is_overdue(entry, servers.now):
                request = servers.request(kinds[entry.shape], uuid, entry)
                waiting.append(request._replace(refused_on=refused[entry.shape]) if refused else request)
        return waiting


def _following_servers(
    conn: Connection, stored: Sequence[StoredReservation], changed: RequestSpec | None
) -> list[StoredReservation]:
    """Give each reservation for a server that server's present request. That of a deleted server is for its flavor.

    One that now needs other resources comes last until a review has stored that, so it takes no other one's place.
    """
    owners = [each.server for each in stored if each.server is not None]
    if not owners:
        return list(stored)
    living = get_many(conn, owners).keys()
    requests = request_specs.get_many(conn, list(living))
    if changed is not None:
        requests[changed.instance_uuid] = changed
    same: list[StoredReservation] = []
    different: list[StoredReservation] = []
    for each in stored:
        reservation = each if each.server in living else replace(each, server=None)
        present = reservation.following(requests.get(str(reservation.server)))
        (same if present.needs_the_same_as(reservation) else different).append(present)
    return same + different


def _reserved_key(conn: Connection, reservation: StoredReservation) -> str:
    """Return the key under which the shape is cached. The request of a reservation for a server can change."""
    if reservation.server is None:
        return reservation.id
    return f"{reservation.id} {shape_key(conn, reservation.spec, ())}"


def to_policy(reservation: StoredReservation, kind: RequestKind) -> Reservation:
    each = reservation
    period = each.start, each.stop
    return Reservation(
        each.id, each.project, each.flavor, kind.shape, *period, each.hosts, each.delay, each.server, kind.spec.home
    )


def _unplaced_members(conn: Connection, spec: RequestSpec) -> frozenset[str]:
    group = spec.constraints.group
    if group is None or group.policy is not GroupPolicy.AFFINITY or spec.constraints.members_by_host:
        return frozenset()
    return awaiting_claim(conn, [spec.instance_uuid, *spec.constraints.members])


def _current_servers(models: Collection[HostModel]) -> dict[str, Server]:
    claims = (claim for model in models for claim, _ in model.held)
    return {claim.server.uuid: claim.server for claim in claims if claim.role is Role.CURRENT}


def _may_move(kind: RequestKind) -> bool:
    return kind.spec.home is not None and kind.spec.force_host is None


def is_overdue(entry: Entry, now: datetime) -> bool:
    return entry.expires_at is not None and entry.expires_at <= now
