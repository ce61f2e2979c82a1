"""Makes one caller's timeline of the GPUs. It reads nothing.

The planner promises hosts and never cards, so expected turns and reservations are listed apart from the cards.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal, NamedTuple

from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.console.gpu_use import HISTORY, Booking, Expected, GpuUse, ModelUse
from jetbridge.api.jetbridge.names import Names
from jetbridge.db import kinds
from jetbridge.db.turns import Turn
from jetbridge.model.context import RequestContext
from jetbridge.model.hourly_use import HOUR, HourlyUse, whole_hour
from jetbridge.views.states import FleetDeviceState
from jetbridge.views.timeline import (
    TimelineBand,
    TimelineCard,
    TimelineModel,
    TimelineParty,
    TimelinePerson,
    TimelineRequest,
    TimelineReservation,
    TimelineTurn,
    TimelineView,
)

Span = Literal["days", "weeks"]
_BACK_AND_AHEAD = {"days": (timedelta(days=1), timedelta(days=3)), "weeks": (HISTORY, timedelta(days=7))}

HAND_OVER = timedelta(minutes=5)
"""Turns on one card with at most this gap are adjacent."""
ROWS = 8
"""The holders of a band, the requests and the people that one model lists."""
OWN_ROWS = 25
"""The caller's own holders and requests are listed besides those, up to this number."""


class _Window(NamedTuple):
    start: datetime
    now: datetime
    end: datetime

    @property
    def hours(self) -> int:
        return (self.end - self.start) // HOUR


class _Period(NamedTuple):
    start: datetime
    end: datetime
    gpus: int


@dataclass(frozen=True)
class Viewer:
    """With ``shows_names``, the admin lets members see who of another project has the GPUs or waits for them."""

    context: RequestContext
    names: Names
    shows_names: bool
    shows_hosts: bool

    def may_name(self, project: str) -> bool:
        return self.shows_names or self.context.sees(project)

    def owns(self, each: Turn | Expected | Booking) -> bool:
        return each.user == self.context.user and each.project == self.context.project

    def party(self, each: Turn | Expected | Booking, key: str, *, is_present: bool = True) -> TimelineParty | None:
        """``shows_names`` covers only the present, not another project's past turns or its plans."""
        is_ours = self.context.sees(each.project)
        if not is_ours and not (self.shows_names and is_present):
            return None
        return {
            "user": self.names.user(each.user),
            "project": self.names.projects.get(each.project, each.project),
            "name": each.name or None,
            "id": key if key and is_ours else None,
            "is_ours": is_ours,
            "is_mine": self.owns(each),
        }


def view(
    use: GpuUse,
    expected: Mapping[str, Sequence[Expected]],
    viewer: Viewer,
    span: Span,
    now: datetime,
    *,
    allows_reservations: bool,
) -> TimelineView:
    back, ahead = _BACK_AND_AHEAD[span]
    window = _Window(whole_hour(now) - back, now, whole_hour(now) + ahead)
    names = sorted(use.models.keys() | expected.keys(), key=lambda name: (not name, name))
    models = [_model(name, use.models.get(name, ModelUse()), expected.get(name, ()), viewer, window) for name in names]
    return {
        "start": timestamp(window.start),
        "now": timestamp(now.replace(second=0)),  # so that the page is not drawn again for each poll
        "end": timestamp(window.end),
        "models": [each for each in models if each["name"] or each["reservations"]],
        "allows_reservations": allows_reservations,
    }


def _model(name: str, use: ModelUse, waiting: Sequence[Expected], viewer: Viewer, window: _Window) -> TimelineModel:
    in_use = Counter(each.reservations[0] for each in use.current if each.reservations)
    reserved = _reserved_now(use, in_use, window.now)
    named = [each for each in use.current if viewer.may_name(each.project)] if use.is_band else []
    return {
        "name": name,
        "unit": "vGPU" if use.has_vgpus else "GPU" if use.is_gpu else "device",
        "total": use.states.total(),
        "in_use": sum(not each.is_stranded for each in use.current),
        "reserved": reserved,
        "free": use.states[kinds.FREE] - reserved,
        "cards": list(_cards(use, _kept_cards(use, reserved, window.now), viewer, window)) if use.cards else [],
        "band": _band(use, waiting, viewer, window) if use.is_band else None,
        "holders": _holders(named, viewer),
        "people": _people(named, viewer),
        "waiting": len(waiting),
        "requests": _requests(waiting, viewer, has_nameless=not use.is_band),
        "reservations": _reservations(use.bookings, in_use, viewer, window, has_nameless=bool(use.cards)),
    }


def _reserved_now(use: ModelUse, in_use: Counter[str], now: datetime) -> int:
    """Count the free GPUs that reservations keep. ``in_use`` has the GPUs of each reservation's servers."""
    unused = sum(max(each.placed - in_use[each.id], 0) for each in use.bookings if each.start <= now)
    return min(unused, use.states[kinds.FREE])  # the rest is still with the previous holder


def _kept_cards(use: ModelUse, count: int, now: datetime) -> set[tuple[str, str]]:
    """Choose the free cards that stand for the unused part of the reservations, from their hosts if possible."""
    promised = Counter[str]()
    for booking in use.bookings:
        for host in booking.hosts if booking.start <= now else ():
            promised[host] += booking.gpus // len(booking.hosts)
    promised.subtract(turn.host for turn in use.current if turn.reservations)
    free = [card for card, state in use.cards.items() if state == kinds.FREE]
    on_those_hosts = []
    for host, address in free:
        if promised[host] > 0:
            promised[host] -= 1
            on_those_hosts.append((host, address))
    return set(list(dict.fromkeys([*on_those_hosts, *free]))[:count])


def _cards(use: ModelUse, kept: set[tuple[str, str]], viewer: Viewer, window: _Window) -> Iterator[TimelineCard]:
    on_card = defaultdict[tuple[str, str], list[Turn]](list)
    past = sorted((each for each in use.past if each.end and each.end > window.start), key=lambda each: each.start)
    for turn in [*past, *use.current]:
        on_card[turn.host, turn.address].append(turn)
    for (host, address), state in use.cards.items():
        turns = _merged(on_card[host, address], viewer)
        yield _card(host, address, state, turns, viewer, is_reserved=(host, address) in kept)


def _card(
    host: str, address: str, state: FleetDeviceState, turns: Sequence[Turn], viewer: Viewer, *, is_reserved: bool
) -> TimelineCard:
    return {
        "host": host if viewer.shows_hosts else None,
        "address": address if viewer.shows_hosts else None,
        "state": state,
        "is_reserved": is_reserved,
        "past": [_turn(each, 1, viewer) for each in turns if not each.server],
        "holder": next((_turn(each, 1, viewer) for each in turns if each.server), None),
    }


def _merged(turns: Iterable[Turn], viewer: Viewer) -> list[Turn]:
    """Join the adjacent turns that the viewer could tell apart only by their boundary."""

    def label(turn: Turn) -> tuple[str, ...] | None:
        is_named = viewer.may_name(turn.project) if turn.server else viewer.context.sees(turn.project)
        return (turn.project, turn.user, turn.server) if is_named else None

    found: list[Turn] = []
    for turn in turns:
        last = found[-1] if found else None
        if last and last.end and label(last) == label(turn) and turn.start - last.end <= HAND_OVER:
            found[-1] = turn._replace(start=last.start)
        else:
            found.append(turn)
    return found


def _turn(turn: Turn, count: int, viewer: Viewer) -> TimelineTurn:
    return {
        "party": viewer.party(turn, turn.server, is_present=bool(turn.server)),
        "count": count,
        "start": timestamp(turn.start),
        "end": timestamp(turn.end),
        "in_reservation": bool(turn.reservations),
        "is_stranded": turn.is_stranded,
        "is_preemptible": turn.is_preemptible,
        "is_borrowed": turn.is_borrowed,
    }


def _holders(named: Sequence[Turn], viewer: Viewer) -> list[TimelineTurn]:
    """List the caller's own servers, and then those whose turns end first."""
    counts = Counter(each.server for each in named)
    by_end = sorted({each.server: each for each in named}.values(), key=lambda each: each.end or datetime.max)
    own = [each for each in by_end if viewer.owns(each)][:OWN_ROWS]
    others = [each for each in by_end[: ROWS + OWN_ROWS] if not viewer.owns(each)][:ROWS]
    return [_turn(each, counts[each.server], viewer) for each in own + others]


def _people(named: Iterable[Turn], viewer: Viewer) -> list[TimelinePerson]:
    most = Counter(each.user for each in named).most_common(ROWS)
    return [{"user": viewer.names.user(user), "count": count} for user, count in most]


def _requests(waiting: Sequence[Expected], viewer: Viewer, *, has_nameless: bool) -> list[TimelineRequest]:
    queued = (each for each in waiting if each.position)
    positions = {each.server: position for position, each in enumerate(queued, 1)}
    shown = [each for each in waiting if has_nameless or viewer.may_name(each.project)]
    later_own = [each for each in shown[ROWS:] if viewer.owns(each)][:OWN_ROWS]
    return [
        {
            "party": viewer.party(each, each.server),
            "count": each.gpus,
            "position": positions.get(each.server),
            "since": timestamp(each.since) if viewer.context.sees(each.project) else None,
            "start": timestamp(each.start),
            "end": timestamp(each.end),
            "in_reservation": each.reservation is not None,
            "is_preemptible": each.is_preemptible,
        }
        for each in shown[:ROWS] + later_own
    ]


def _reservations(
    bookings: Iterable[Booking], in_use: Counter[str], viewer: Viewer, window: _Window, *, has_nameless: bool
) -> list[TimelineReservation]:
    """List all that the caller can look up, because the page has their buttons. Others only if they can be drawn."""
    found: list[TimelineReservation] = []
    for each in sorted(bookings, key=lambda each: each.start):
        is_ours, used = viewer.context.sees(each.project), min(in_use[each.id], each.gpus)
        named = each._replace(name=each.flavor) if is_ours and not each.name else each  # a flavor may be private
        party = viewer.party(named, each.id, is_present=each.start <= window.now and used < each.gpus)
        if party or (has_nameless and each.start < window.end):
            found.append(
                {
                    "party": party,
                    "flavor": each.flavor if is_ours else None,
                    "count": each.gpus,
                    "in_use": used,
                    "start": timestamp(each.start),
                    "end": timestamp(each.end),
                    "risk": each.risk if is_ours else None,
                }
            )
    return found


def _periods_by_reservation(current: Iterable[Turn], waiting: Iterable[Expected]) -> dict[str, list[_Period]]:
    """Return the turns that fill each reservation."""
    found = defaultdict[str, list[_Period]](list)
    for turn in current:
        for reservation in turn.reservations:
            found[reservation].append(_Period(turn.start, turn.end or datetime.max, 1))
    for each in waiting:
        if each.reservation and each.start:
            found[each.reservation].append(_Period(each.start, each.end or datetime.max, each.gpus))
    return found


def _band(use: ModelUse, waiting: Sequence[Expected], viewer: Viewer, window: _Window) -> TimelineBand:
    inside = _periods_by_reservation(use.current, waiting)
    reserved, expected = HourlyUse(), HourlyUse()
    for booking in use.bookings:
        for period in _unfilled(booking, inside.get(booking.id, []), window.now):
            reserved.add(*period)
    for each in waiting:
        if each.start:
            expected.add(each.start, each.end, each.gpus)
    scope = viewer.context.project_scope
    own = use.all_hours if scope is None else use.hours.get(scope, HourlyUse())
    held, ours = use.all_hours.means(window.start, window.hours), own.means(window.start, window.hours)
    # A preemptible or idle server gives way before its deadline, so the plans may need GPUs that are drawn as held.
    room = [max(use.states.total() - each, 0) for each in held]
    kept = list(map(min, room, reserved.means(window.start, window.hours)))
    return {
        "ours": _rounded(ours),
        "others": _rounded(_less(held, ours)),
        "reserved": _rounded(kept),
        "expected": _rounded(map(min, _less(room, kept), expected.means(window.start, window.hours))),
    }


def _unfilled(booking: Booking, turns: Sequence[_Period], now: datetime) -> Iterator[_Period]:
    """Yield what the turns leave of a reservation from now on, so that a server inside it counts once."""
    start = max(booking.start, now)
    changes = Counter({start: booking.placed})
    for turn in turns:
        changes[max(turn.start, start)] -= turn.gpus
        changes[max(turn.end, start)] += turn.gpus
    moments, left = sorted(each for each in changes if each < booking.end), 0
    for moment, following in zip(moments, [*moments[1:], booking.end], strict=False):
        left += changes[moment]
        yield _Period(moment, following, max(left, 0))


def _less(values: Iterable[float], taken: Iterable[float]) -> list[float]:
    return [value - part for value, part in zip(values, taken, strict=True)]


def _rounded(values: Iterable[float]) -> list[float]:
    return [round(each, 2) for each in values]
