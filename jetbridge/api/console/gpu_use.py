"""Reads what the timeline shows, for all callers at once, and keeps it in memory until something changes.

A week of a large fleet has too many turns to read for each change. So those that have ended are read once an hour.
"""

from __future__ import annotations

import threading
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cache
from typing import NamedTuple

from jetbridge.api.jetbridge.device_names import DeviceNames
from jetbridge.db import generations, inventory, kinds, queue, queue_inputs, reservations, services, turns
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.gpus import Gpus, gpu_models, other_models
from jetbridge.db.holdings import VGPU
from jetbridge.db.inventory import HostInventory
from jetbridge.db.queue import QueuedRequest
from jetbridge.db.turns import Turn
from jetbridge.model.hourly_use import HourlyUse, whole_hour
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.reservation import OUT_OF_SERVICE, Reservation
from jetbridge.model.waiting import is_preemptible
from jetbridge.rpc.replies import QueuePlace
from jetbridge.views.states import FleetDeviceState

HISTORY = timedelta(days=7)
MAX_CARDS = 16
"""A model with more cards is drawn as one band."""
MAX_AGE = timedelta(minutes=1)
"""The revision leaves out a server's name."""
COMMIT_MARGIN = timedelta(minutes=10)
"""A turn that ended this long ago has been committed."""

GpusOn = Callable[[RequestSpec, str], dict[str, int]]
"""Counts by model the GPUs that a request would get on a host, or with "" on any."""


class Booking(NamedTuple):
    """A reservation's GPUs of one model. ``placed`` leaves out those of the servers for which no host has room."""

    id: str
    name: str
    project: str
    user: str
    gpus: int
    placed: int
    start: datetime
    end: datetime
    risk: str | None = None
    flavor: str = ""
    hosts: tuple[str, ...] = ()


class Expected(NamedTuple):
    """A waiting request's GPUs of one model, and its turn as far as that is known."""

    server: str
    name: str
    project: str
    user: str
    gpus: int
    since: datetime
    position: int | None = None
    start: datetime | None = None
    end: datetime | None = None
    reservation: str | None = None
    is_preemptible: bool = False


@dataclass
class ModelUse:
    """``cards`` has the state of each host and address. If it is empty, the model is a band.

    ``past`` is only for cards. ``hours`` is only for a band: it has all turns by project, and ``all_hours`` their sum.
    """

    has_vgpus: bool = False
    is_gpu: bool = True
    states: Counter[str] = field(default_factory=Counter)
    cards: dict[tuple[str, str], FleetDeviceState] = field(default_factory=dict)
    past: list[Turn] = field(default_factory=list)
    current: list[Turn] = field(default_factory=list)
    hours: defaultdict[str, HourlyUse] = field(default_factory=lambda: defaultdict(HourlyUse))
    all_hours: HourlyUse = field(default_factory=HourlyUse)
    bookings: list[Booking] = field(default_factory=list)

    @property
    def is_band(self) -> bool:
        """A name that only a request or a reservation has, such as "T4 or V100", has no band."""
        return not self.cards and bool(self.states or self.current)

    def add_up(self, ended: Iterable[ModelUse]) -> None:
        """Take over the turns that have ended, and sum up the hours. Call it once, when ``current`` is complete."""
        for part in ended:
            self.past += part.past
            for project, hours in part.hours.items():
                self.hours[project].include(hours)
        for turn in () if self.cards else self.current:
            self.hours[turn.project].add(turn.start, turn.end)
        for hours in self.hours.values():
            self.all_hours.include(hours)


class GpuUse(NamedTuple):
    """Shared between threads, so nothing may change it."""

    models: Mapping[str, ModelUse]
    queue: Sequence[QueuedRequest] = ()
    stops: Mapping[str, datetime] = {}  # when each reservation stops its servers
    gpus_on: GpusOn = lambda spec, host: {}

    def expected(self, places: Mapping[str, tuple[int, QueuePlace]]) -> dict[str, list[Expected]]:
        """Return the waiting requests by model, in the order of the queue."""
        found = defaultdict(list)
        for each in self.queue:
            spec = each.spec
            position, place = places.get(spec.instance_uuid, (None, None))
            request = Expected(spec.instance_uuid, each.name, spec.project_id, each.user_id, 0, each.since, position)
            request = request._replace(is_preemptible=is_preemptible(spec.flavor))
            request, host = self._with_turn(request, place) if place else (request, "")
            for model, count in self.gpus_on(spec, host).items():
                found[model].append(request._replace(gpus=count))
        return {model: sorted(requests, key=lambda each: each.position or 0) for model, requests in found.items()}

    def _with_turn(self, request: Expected, place: QueuePlace) -> tuple[Expected, str]:
        """Return the request with its expected turn, and the host of that."""
        turn = place.get("turn")
        if turn is None or place["expected_start"] is None:
            return request, ""
        start = datetime.fromisoformat(place["expected_start"])
        deadline = start + timedelta(seconds=turn["seconds"]) if turn["seconds"] else None
        end = min(filter(None, (deadline, self.stops.get(turn["reservation"] or ""))), default=None)
        return request._replace(start=start, end=end, reservation=turn["reservation"]), turn["host"]


class SharedGpuUse:
    """Thread-safe. The first caller after a change reads the database, and the others wait for it."""

    def __init__(self, database: Database, down_time: int) -> None:
        self._database, self._down_time = database, down_time
        self._lock = threading.Lock()  # guards the fields below
        self._use, self._revision, self._read_at = GpuUse({}), object(), datetime.min
        self._history: dict[str, ModelUse] = {}
        self._history_key = object()

    def read(self) -> GpuUse:
        with self._lock, self._database.read() as conn:
            now = utcnow()
            revision = _revision(conn, now, self._down_time)
            if revision != self._revision or not timedelta(0) <= now - self._read_at < MAX_AGE:
                self._use, self._revision, self._read_at = self._read(conn, now), revision, now
            return self._use

    def _read(self, conn: Connection, now: datetime) -> GpuUse:
        gpus, hosts = Gpus(gpu_models(conn)), inventory.by_host(conn, now, self._down_time)
        models = _installed(conn, gpus, hosts, lambda node: inventory.by_host(conn, now, self._down_time, node)[0])
        for turn in turns.current(conn, gpus, {each.name for each in hosts if each.state == inventory.DOWN}, now):
            model = models[turn.model]
            model.current.append(turn)
            if (turn.host, turn.address) not in model.cards:  # as with an external Cyborg
                model.cards.clear()
        _mark_other_devices(conn, models)
        self._add_past(conn, gpus, models, now)

        waiting, booked = queue.listing(conn), reservations.current(conn, now)
        if not waiting and not booked:
            return GpuUse(dict(models))
        gpus_on = _counter_of_gpus(DeviceNames.read(conn), gpus, hosts)
        for name, booking in (each for reservation in booked for each in _bookings(reservation, gpus_on)):
            models[name].bookings.append(booking)
        return GpuUse(dict(models), waiting, {each.id: each.stop for each in booked}, gpus_on)

    def _add_past(self, conn: Connection, gpus: Gpus, models: Mapping[str, ModelUse], now: datetime) -> None:
        settled = whole_hour(now - COMMIT_MARGIN)
        with_cards = {name for name, each in models.items() if each.cards}
        if (key := (settled, with_cards, set(gpus.ids))) != self._history_key:
            self._history = _by_model(turns.ended(conn, gpus, settled - HISTORY, settled), with_cards)
            self._history_key = key
        parts = self._history, _by_model(turns.ended(conn, gpus, settled), with_cards)
        for name, model in models.items():
            model.add_up(part[name] for part in parts if name in part)


def _revision(conn: Connection, now: datetime, down_time: int) -> object:
    unavailable = services.unavailable(conn, services.COMPUTE, now - timedelta(seconds=down_time))
    return (
        generations.read(conn).checksum,
        {host: each.is_alive(now, down_time) for host, each in unavailable.items()},
        turns.checksum(conn),
        queue_inputs.timers_checksum(conn),
        queue.checksum(conn),
        reservations.checksum(conn),
    )


def _installed(
    conn: Connection, gpus: Gpus, hosts: Iterable[HostInventory], by_address: Callable[[int], HostInventory]
) -> defaultdict[str, ModelUse]:
    """Count each model's devices, and list the cards of the models that have few."""
    models, nodes = defaultdict[str, ModelUse](ModelUse), defaultdict[str, set[int]](set)
    for host in hosts:
        for group, count in host.devices.items():
            is_faulty_vgpu_card = group.kind == VGPU and group.state == kinds.FAULTY  # counted under the card's name
            if gpus.include(group.kind, group.model) and not is_faulty_vgpu_card:
                models[group.model].states[group.state] += count
                models[group.model].has_vgpus |= group.kind == VGPU
                nodes[group.model].add(host.id)
    read_host = cache(by_address)
    for name, model in models.items():
        if not model.has_vgpus and model.states.total() <= MAX_CARDS:
            model.cards = _cards(name, map(read_host, nodes[name]), model.states.total())
    return models


def _mark_other_devices(conn: Connection, models: Mapping[str, ModelUse]) -> None:
    for name in other_models(conn) & models.keys():
        models[name].is_gpu = False


def _cards(model: str, hosts: Iterable[HostInventory], devices: int) -> dict[tuple[str, str], FleetDeviceState]:
    """Return none if several devices share an address, as the mediated devices of an accelerator do."""
    cards = {(host.name, each.address): each.state for host in hosts for each in host.devices if each.model == model}
    return dict(sorted(cards.items())) if len(cards) == devices else {}


def _by_model(ended: Iterable[Turn], with_cards: set[str]) -> dict[str, ModelUse]:
    models = defaultdict[str, ModelUse](ModelUse)
    for turn in ended:
        if turn.model in with_cards:
            models[turn.model].past.append(turn)
        else:
            models[turn.model].hours[turn.project].add(turn.start, turn.end)
    return models


def _counter_of_gpus(names: DeviceNames, gpus: Gpus, hosts: Iterable[HostInventory]) -> GpusOn:
    """An alias may match several models. The promised host then tells which it will be."""
    models_of = {host.name: frozenset(group.model for group in host.devices) for host in hosts}
    among = cache(names.among)

    def gpus_on(spec: RequestSpec, host: str) -> dict[str, int]:
        on_host = among(models_of[host]).gpus_of(spec, gpus.ids) if host in models_of else None
        return on_host or names.gpus_of(spec, gpus.ids)

    return gpus_on


def _bookings(reservation: Reservation, gpus_on: GpusOn) -> Iterator[tuple[str, Booking]]:
    """Yield the reservation's part of each model. One without GPUs has the model ""."""
    counts = Counter[str]()
    for host, servers in Counter(reservation.hosts).items():
        counts.update({model: servers * count for model, count in gpus_on(reservation.spec, host).items()})
    flavor, missing = reservation.spec.flavor.name, reservation.missing
    risk = (reservation.risk or OUT_OF_SERVICE) if missing else None
    owner, period = (reservation.project, reservation.user), (reservation.start, reservation.end)
    for model, count in (counts or {"": 0}).items():
        placed = count * (reservation.count - missing) // reservation.count
        booking = Booking(reservation.id, reservation.name, *owner, count, placed, *period, risk, flavor)
        yield model, booking._replace(hosts=reservation.hosts)
