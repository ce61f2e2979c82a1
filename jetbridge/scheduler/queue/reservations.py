"""Grants reservations, moves them off failed devices, and keeps extended time limits from breaking a promise.

Each decision is made and stored under the lock that admissions take, so no two processes promise the same resources.
"""

from __future__ import annotations

import logging
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from jetbridge.config.settings import Settings
from jetbridge.db import holders, request_specs, reservations, servers, time_limits
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, LimitReached
from jetbridge.model.context import RequestContext
from jetbridge.model.reservation import Reservation
from jetbridge.model.time_limit import format_duration
from jetbridge.queueing.decisions import Cause, Grant, ReservationPlacement
from jetbridge.queueing.policy import latest_end
from jetbridge.queueing.reservations import grant, review
from jetbridge.quota.reserved import require_within
from jetbridge.quota.resources import Allowance
from jetbridge.rpc import payloads, replies
from jetbridge.scheduler.queue.reader import RELEASING_OPERATIONS, QueueView, StateReader

logger = logging.getLogger(__name__)

IN_USE_REASON = "the resources are in use or promised at that time."
REASONS = {
    Cause.BUSY: "servers without a time limit hold or wait for the resources, so no start can be promised."
    " Reserve fewer servers or another flavor, or try again later.",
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
        require_within((Allowance(**each) for each in payload["allowances"]), new, payload["count"], others)
        decided = grant(view.state, view.shapes[0], payload["count"], start, end, spec.force_host)
        if not decided.hosts:
            return _refusal(decided)
        self._store_review(conn, view)  # the grant counts on the others being where the policy has placed them
        reservations.create(conn, replace(new, hosts=tuple(sorted(decided.hosts))))
        return {"granted": True, "earliest": None, "reason": ""}

    def review(self, view: QueueView) -> None:
        """Store the reservations' hosts and risks if they have changed."""
        if view.state.reservations:
            with self.database.read() as conn:
                changed = _changed_placements(conn, view)
            if changed:
                self.reader.locked(self._store_review)

    def _store_review(self, conn: Connection, view: QueueView) -> None:
        for uuid, standing in _changed_placements(conn, view).items():
            reservations.place(conn, uuid, standing.hosts, standing.missing, view.state.now)
            if standing.missing:
                logger.warning(
                    "Reservation %s is at risk: no host has room for %d of its servers", uuid, standing.missing
                )
            else:
                logger.info("Reservation %s is on %s", uuid, ", ".join(dict.fromkeys(standing.hosts)))

    def handle_extend(self, context: RequestContext, payload: payloads.ExtendTimeLimit) -> replies.Done:
        """Store an extension that the API has allowed. Raises ``Conflict``."""
        self.reader.read()
        self.reader.locked(partial(_extend, payload))
        return {}


def _refusal(decided: Grant) -> replies.Grant:
    if decided.earliest is not None:
        return {"granted": False, "earliest": decided.earliest.isoformat(), "reason": IN_USE_REASON}
    return {"granted": False, "earliest": None, "reason": REASONS[decided.cause or Cause.BUSY]}


def _changed_placements(conn: Connection, view: QueueView) -> dict[str, ReservationPlacement]:
    stored = {each.id: (tuple(sorted(each.hosts)), each.missing) for each in reservations.current(conn, view.state.now)}
    return {uuid: standing for uuid, standing in review(view.state).items() if stored.get(uuid, standing) != standing}


def _extend(payload: payloads.ExtendTimeLimit, conn: Connection, view: QueueView) -> None:
    server = servers.get(conn, payload["server_uuid"])  # the row lock excludes a stop at the deadline
    timer, refused = time_limits.of_server(conn, server), f"Cannot extend server {server.display_name}"
    deadline, wanted = timer.deadline(server.flavor) if timer else None, datetime.fromisoformat(payload["deadline"])
    if timer is None or deadline is None or server.uuid in holders.in_operation(conn, RELEASING_OPERATIONS):
        raise Conflict(f"{refused}: its time limit is no longer running.")
    if wanted <= deadline:  # a duplicate message
        return
    if (latest := latest_end(view.state, server.uuid)) is not None and wanted > latest:
        seconds = int((latest - deadline).total_seconds())
        rest = f"Extend it by at most {format_duration(seconds)}." if seconds > 0 else "Start it again later."
        until = f"{max(latest, view.state.now):%Y-%m-%dT%H:%M:%SZ}"
        raise Conflict(f"{refused}: after {until}, its resources are promised to the queue or a reservation. {rest}")
    time_limits.save(conn, server.uuid, timer.extended(server.flavor, round((wanted - deadline).total_seconds())))
