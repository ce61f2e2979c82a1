"""Reads the policy's ``State`` from the database. Every decision about promises starts here.

``jetbridge.queueing`` defines the terms, such as shape, holder and promise.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import NamedTuple, TypeVar

from jetbridge.config.settings import Settings
from jetbridge.db import holders, queue, reservations
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.queue import Entry
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.reservation import may_use_reservation
from jetbridge.model.time_limit import Timer, limit_seconds
from jetbridge.model.waiting import is_preemptible
from jetbridge.model.workflow import STOP_AND_RELEASE
from jetbridge.queueing.state import Holder, Request, Reservation, Rules, Shape, State
from jetbridge.scheduler.coordinator import with_constraints
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.queue.hosts import HostModel, read_host
from jetbridge.scheduler.queue.shapes import ShapeBuilder, shape_key
from jetbridge.scheduler.queue.usage import RecentUsage
from jetbridge.scheduler.snapshot import SnapshotCache

T = TypeVar("T")

RELEASING_OPERATIONS = ("delete", "shelve", STOP_AND_RELEASE)
"""The operations after which a server holds no devices."""


class RequestKind(NamedTuple):
    """A class of equal requests. ``spec`` is the request spec of any one of them, with its constraints."""

    spec: RequestSpec
    shape: Shape
    seconds: int | None
    preemptible: bool
    flavor: str | None  # None: it uses no reservation

    def request(self, server: str, submitted: datetime, protected: datetime | None = None) -> Request:
        spec = self.spec
        optional_fields = self.seconds, spec.force_host, self.preemptible, self.flavor, protected
        return Request(server, spec.project_id, self.shape, submitted, *optional_fields)


class QueueView(NamedTuple):
    """One snapshot. ``asked`` has the kind of each request spec that the caller passed. ``kinds`` also covers ``entries``.

    ``entries`` are by server, ``kinds`` by shape key, and ``models`` by host name. ``running`` are the servers that
    hold their flavor's resources, so that a request for one is a move.
    """

    state: State
    asked: tuple[RequestKind, ...]
    fleet: Fleet
    models: Mapping[str, HostModel]
    entries: Mapping[str, Entry]
    kinds: Mapping[str, RequestKind]
    timers: Mapping[str, Timer]
    running: frozenset[str]

    @property
    def shapes(self) -> tuple[Shape, ...]:
        return tuple(kind.shape for kind in self.asked)


class StateReader:
    """Rereads only the hosts whose generation changed, and decodes one request of each shape. Thread-safe."""

    def __init__(self, database: Database, settings: Settings, snapshot: SnapshotCache, shapes: ShapeBuilder) -> None:
        self._database = database
        self._settings = settings
        self._snapshot = snapshot
        self._rules = Rules(settings.queue_grace_seconds, settings.queue_cleaning_seconds)
        self._lock = threading.Lock()  # guards the fields below
        self._shapes = shapes
        self._usage = RecentUsage(timedelta(hours=settings.queue_usage_half_life_hours))
        self._models: dict[int, HostModel] = {}
        self._empty = Fleet(())
        self._stored: dict[str, tuple[RequestSpec, Collection[str]]] = {}  # by shape key

    def hosts(self) -> Fleet:
        return self._snapshot.hosts()

    def read(
        self, specs: Sequence[RequestSpec] = (), excluded: Collection[str] = (), *, fresh: bool = False
    ) -> QueueView:
        """Read a snapshot, with the shapes of ``specs``. With ``fresh``, ask Placement again about traits."""
        with self._lock:
            self._shapes.forget(self._stored, traits=fresh)
            return self._read(specs, excluded)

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

    def _read(self, specs: Sequence[RequestSpec], excluded: Collection[str]) -> QueueView:
        with self._database.read() as conn:
            fleet, now = self._snapshot.hosts_in(conn), utcnow()
            self._update_hosts(conn, fleet)
            entries = {each.instance_uuid: each for each in queue.entries(conn)}
            current_reservations = reservations.current(conn, now)
            stored: dict[str, tuple[RequestSpec, Collection[str]]] = {}
            for key, server in {each.shape: server for server, each in entries.items()}.items():
                spec, avoided = self._stored.get(key) or queue.request(conn, server)
                stored[key] = (
                    replace(spec, instance_uuid=server),
                    avoided,
                )  # use the constraints of a server that still exists
            asked = [shape_key(conn, spec, excluded) for spec in specs]
            stored |= {key: (spec, excluded) for key, spec in zip(asked, specs, strict=True)}
            stored |= {each.id: (each.spec, ()) for each in current_reservations}
            self._stored = stored
            kinds = {key: self._kind(conn, key, *each) for key, each in stored.items()}
            timers, members = holders.timers(conn), reservations.members(conn) if current_reservations else {}
            held = [
                *self._claim_holders(entries, timers, holders.in_operation(conn, RELEASING_OPERATIONS), members),
                *self._promised_holders(entries, kinds, timers, members, now),
            ]
            waiting = [
                kinds[each.shape].request(server, each.since, each.protected_at)
                for server, each in entries.items()
                if each.since and each.compute_node_id is None and not is_overdue(each, now)
            ]
            usage = self._usage.read(conn, now) if waiting else {}
        models = {model.host.name: model for model in self._models.values()}
        promises = [
            Reservation(each.id, each.project, each.flavor, kinds[each.id].shape, each.start, each.end, each.hosts)
            for each in current_reservations
        ]
        state = State(now, [model.host for model in models.values()], held, waiting, promises, usage, self._rules)
        claims = (claim for model in models.values() for claim, _ in model.held)
        running = frozenset(claim.server.uuid for claim in claims if not claim.server.is_released)
        return QueueView(state, tuple(kinds[key] for key in asked), fleet, models, entries, kinds, timers, running)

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

    def _kind(self, conn: Connection, key: str, spec: RequestSpec, excluded: Collection[str]) -> RequestKind:
        spec = with_constraints(conn, spec, self._settings)
        shape = self._shapes.build(key, spec, excluded, self._empty, self._models)
        flavor = spec.flavor.flavorid if spec.omitted is None and may_use_reservation(spec) else None
        return RequestKind(spec, shape, limit_seconds(spec.flavor), is_preemptible(spec.flavor), flavor)

    def _claim_holders(
        self,
        entries: Mapping[str, Entry],
        timers: Mapping[str, Timer],
        leaving: Mapping[str, datetime],
        members: Mapping[str, str],
    ) -> Iterator[Holder]:
        for model in self._models.values():
            host = model.host.name
            if model.cleaning.needs:
                yield Holder(f"cleaning on {host}", host, model.cleaning, leaving=True)
            for claim, demand in model.held:
                uuid, flavor = claim.server.uuid, claim.spec.flavor
                # A start asks for its whole flavor, including the ports and drives that its released server has kept.
                restarts = uuid in entries and claim.spec.omitted is not None
                if (demand.needs or demand.amounts) and not restarts:
                    timer = timers.get(uuid)
                    ends = leaving.get(uuid) or (timer.deadline(flavor) if timer else None)
                    started = timer.started_at if timer else claim.server.launched_at
                    reservation = (
                        members.get(uuid) if claim.spec.omitted is None else None
                    )  # the server is released, so its reservation slot is free
                    yield Holder(
                        uuid, host, demand, ends, uuid in leaving, is_preemptible(flavor), started, reservation
                    )

    def _promised_holders(
        self,
        entries: Mapping[str, Entry],
        kinds: Mapping[str, RequestKind],
        timers: Mapping[str, Timer],
        members: Mapping[str, str],
        now: datetime,
    ) -> Iterator[Holder]:
        """Yield the requests that have a host and have yet to claim it."""
        for uuid, entry in entries.items():
            if entry.compute_node_id in self._models:
                host, kind = self._models[entry.compute_node_id].host.name, kinds[entry.shape]
                if (demand := kind.shape.demands.get(host)) is not None:
                    ends = timers.get(uuid, Timer(now)).deadline(kind.spec.flavor)
                    yield Holder(uuid, host, demand, ends, False, kind.preemptible, now, members.get(uuid))


def is_overdue(entry: Entry, now: datetime) -> bool:
    return entry.expires_at is not None and entry.expires_at <= now
