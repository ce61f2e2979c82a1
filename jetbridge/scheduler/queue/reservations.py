"""Grants and changes reservations, and moves them off failed devices.

Each decision is made and stored under the lock that admissions take, so no two processes promise the same resources.
"""

from __future__ import annotations

import logging
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import partial

from jetbridge.config.settings import Settings
from jetbridge.db import (
    quota_usage,
    request_specs,
    reservation_members,
    reservations,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Forbidden, LimitReached
from jetbridge.limits import RESERVED_SERVERS
from jetbridge.model.context import RequestContext
from jetbridge.model.reservation import Reservation, whole_length
from jetbridge.model.time_limit import format_duration
from jetbridge.queueing.decisions import Cause, Grant, ReservationPlacement
from jetbridge.queueing.reservations import count_on_empty_hosts, grant, latest_stop, review, with_end
from jetbridge.queueing.state import Reservation as PolicyReservation
from jetbridge.queueing.state import State
from jetbridge.queueing.timetable import Timetable
from jetbridge.quota import demand
from jetbridge.quota.reserved import require_within
from jetbridge.quota.resources import Allowance
from jetbridge.rpc import payloads, replies
from jetbridge.scheduler.queue import reserved_hours
from jetbridge.scheduler.queue.reader import StateReader, to_policy
from jetbridge.scheduler.queue.view import QueueView
from jetbridge.steps import reservation_notices

logger = logging.getLogger(__name__)

IN_USE_REASON = "the resources are in use or promised at that time."
REASONS = {
    Cause.BUSY: "servers without a time limit hold or wait for the resources, so no start can be promised."
    " Reserve fewer servers or another flavor, or try again later.",
    Cause.UNFIT: "the devices would be free, but no host could take the servers: {reason}. Choose another flavor,"
    " or ask an admin.",
    Cause.UNAVAILABLE: "the hosts or devices that fit are out of service. Try again later, or ask an admin.",
    Cause.NEVER: "the hosts that are in service could not hold that many even if they were empty."
    " Reserve fewer servers or another flavor.",
}
"""Why no later start is possible either. The texts name no host, server or project."""


@dataclass(frozen=True)
class Reservations:
    database: Database
    settings: Settings
    reader: StateReader
    started_at: datetime = field(default_factory=utcnow)

    def handle_reserve(self, context: RequestContext, payload: payloads.Reserve) -> replies.Grant:
        """Store a reservation if it can be kept. Raises ``OverQuota`` and ``LimitReached``."""
        spec = request_specs.from_json(payload["spec"])
        self.reader.read([spec], fresh=True)
        return self.reader.locked(partial(self._reserve, context, payload), [spec])

    def _reserve(
        self, context: RequestContext, payload: payloads.Reserve, conn: Connection, view: QueueView
    ) -> replies.Grant:
        spec, now = request_specs.from_json(payload["spec"]), view.state.now
        start, end = datetime.fromisoformat(payload["start"]), datetime.fromisoformat(payload["end"])
        if reservations.matching(conn, payload["id"]):  # a duplicate message
            return {"granted": True, "earliest": None, "reason": ""}
        others, limit = reservations.current(conn, now, spec.project_id), self.settings.reservations_max_per_project
        if len(others) >= limit:
            option = "[reservations]max_per_project"
            raise LimitReached(objects="reservations in the project", limit=limit, fix="Delete some", option=option)
        new = Reservation(payload["id"], payload["name"], context.user, spec, payload["amounts"], start, end, (), now)
        new = replace(new, server=payload.get("server"))
        _require_length(conn, view.state, new, payload.get("max_seconds"))
        require_within((Allowance(**each) for each in payload["allowances"]), new, payload["count"], others)
        kind = self.reader.reserved_kind(conn, new)
        decided = grant(view.state, to_policy(new, kind), payload["count"])
        if not decided.hosts:
            return _refusal(decided)
        # The grant counts on the others being where the policy has placed them.
        placed = [each._replace(hosts=found.hosts) for each, found in _placements(view.state)]
        new = replace(new, hosts=tuple(sorted(decided.hosts)), delay=decided.delay, early=decided.early)
        reservations.create(conn, new)
        reservation_notices.created(conn, context, new, now)
        _store_review(conn, replace(view.state, reservations=[*placed, to_policy(new, kind)]))
        return {"granted": True, "earliest": None, "reason": ""}

    def handle_count(self, context: RequestContext, payload: payloads.RequestSpecs) -> replies.Capacity:
        """Return the most servers that a reservation of each request could have at any time."""
        view = self.reader.read([request_specs.from_json(spec) for spec in payload["specs"]])
        table = Timetable(view.state)
        counts = [count_on_empty_hosts(table, kind.shape, RESERVED_SERVERS.maximum) for kind in view.asked]
        return {"capacity": [{"fits": count, "reason": None} for count in counts]}

    def handle_change(self, context: RequestContext, payload: payloads.ChangeReservation) -> replies.Change:
        """Move a reservation's end, unless that breaks a promise. Raises ``Conflict``, ``Forbidden`` and ``OverQuota``."""
        self.reader.read()
        return self.reader.locked(partial(_change, context, payload))

    def handle_review(self, context: RequestContext, payload: payloads.Empty) -> replies.Done:
        self.review(self.reader.read())
        return {}

    def review_once_hosts_can_be_back(self, view: QueueView) -> None:
        """After a start, give the hosts time to connect. Until then, an old heartbeat may be the controller's fault."""
        is_new = abs(view.state.now - self.started_at) < timedelta(seconds=self.settings.service_down_time)
        if not is_new or all(host.alive for host in view.fleet):
            self.review(view)

    def review(self, view: QueueView) -> None:
        """Store what has changed: which reservations have ended, their requests, hosts, risks and use, and the servers that carry on."""
        with self.database.read() as conn:
            changed = reservations.has_unclosed(conn, view.state.now) or any(_changes(conn, view.state))
            changed = changed or bool(_with_new_requests(conn, view) or reserved_hours.changes(conn, view.state))
        if changed:
            self.reader.locked(_review)


def _refusal(decided: Grant) -> replies.Grant:
    if decided.earliest is not None:
        return {"granted": False, "earliest": decided.earliest.isoformat(), "reason": IN_USE_REASON}
    return {
        "granted": False,
        "earliest": None,
        "reason": REASONS[decided.cause or Cause.BUSY].format(reason=decided.reason),
    }


def _require_length(conn: Connection, state: State, reservation: Reservation, limit: int | None) -> None:
    if limit is None:
        return
    gap, longest = timedelta(seconds=state.rules.turnover), timedelta(seconds=limit)
    others = reservations.ending_after(conn, reservation.start - longest - gap, reservation.project)
    if (total := whole_length(reservation, (each for each in others if each.id != reservation.id), gap)) > longest:
        together = " together with the project's adjoining ones" if total > reservation.end - reservation.start else ""
        raise Forbidden(
            f"The reservation would last {format_duration(round(total.total_seconds()))}{together}, and the limit is"
            f" {format_duration(limit)} ([reservations]max_duration_hours). Choose a shorter one, or ask an admin."
        )


def _change(
    context: RequestContext, payload: payloads.ChangeReservation, conn: Connection, view: QueueView
) -> replies.Change:
    state, end = view.state, datetime.fromisoformat(payload["end"])
    others = {each.id: each for each in reservations.current(conn, state.now)}
    old, running = (
        others.pop(payload["id"], None),
        {each.id: each for each in state.reservations if each.end > state.now},
    )
    if old is None or old.id not in running:
        raise Conflict("The reservation has ended, so it cannot be changed. Create a new one.")
    stop = min(old.stop, end)
    if end > old.end:
        _require_length(conn, state, replace(old, end=end), payload["max_seconds"])
        own = [each for each in others.values() if each.project == old.project]
        allowances = (Allowance(**each) for each in payload["allowances"])
        require_within(allowances, replace(old, start=old.end, end=end), old.count, own)
        stop, turnover = latest_stop(state, running[old.id], end), timedelta(seconds=state.rules.turnover)
        if stop + turnover < end:  # it bears the hand-over, but no more than that
            return {"changed": False, "latest": max(stop + turnover if stop > old.stop else stop, old.end).isoformat()}
    with reservation_notices.changing(conn, context, old, state.now):
        reservations.set_end(conn, old.id, end, round((end - stop).total_seconds()), state.now)
        _store_review(conn, with_end(state, old.id, stop))
    return {"changed": True, "latest": None}


def _placements(state: State) -> list[tuple[PolicyReservation, ReservationPlacement]]:
    found = review(state)
    return [(each, found[each.id]) for each in state.reservations if each.id in found]


def _changes(conn: Connection, state: State) -> tuple[dict[str, ReservationPlacement], dict[str, Sequence[str]]]:
    """Return the placements that differ from the stored ones, and likewise the reservations of each member."""
    if not state.reservations:
        return {}, {}
    stored, placements = {each.id: each for each in reservations.current(conn, state.now)}, _placements(state)
    moved = {
        each.id: found
        for each, found in placements
        if (old := stored.get(each.id)) and (tuple(sorted(old.hosts)), old.missing, old.risk) != found[:3]
    }
    by_end, chains = sorted(placements, key=lambda pair: pair[0].end), {}
    for server, member in reservation_members.read(conn, state.now).items():
        chain = (member.chain[0], *(each.id for each, found in by_end if server in found.heirs))
        if chain != member.chain:
            chains[server] = chain
    return moved, dict(chains)


def _with_new_requests(conn: Connection, view: QueueView) -> list[Reservation]:
    """Return the reservations whose server now needs other resources, and that have a place for those."""
    following = [each for each in view.reservations if each.server is not None]
    stored = {each.id: each for each in reservations.current(conn, view.state.now)} if following else {}
    changed = [each for each in following if each.id in stored and not each.needs_the_same_as(stored[each.id])]
    placements = review(view.state) if changed else {}
    return [each for each in changed if each.id in placements and not placements[each.id].missing]


def _review(conn: Connection, view: QueueView) -> None:
    for each in _with_new_requests(conn, view):
        amounts = demand.of_server(each.spec, quota_usage.device_kinds(conn))
        reservations.set_request(conn, each.id, each.spec, amounts, view.state.now)
    _store_review(conn, view.state)


def _store_review(conn: Connection, state: State) -> None:
    moved, chains = _changes(conn, state)
    for uuid, found in moved.items():
        if found.missing:
            reservation_notices.at_risk(conn, uuid, state.now)
        reservations.place(conn, uuid, found.hosts, found.missing, found.reason, state.now)
        if found.missing:
            logger.warning("Reservation %s is at risk: no host has room for %d of its servers", uuid, found.missing)
        else:
            logger.info("Reservation %s is on %s", uuid, ", ".join(dict.fromkeys(found.hosts)))
    for server, chain in chains.items():
        reservation_members.set_chain(conn, server, chain)
    reserved_hours.record(conn, state)
    reservations.close(conn, state.now)
