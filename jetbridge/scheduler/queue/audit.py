"""Finds the promises that are broken, or that nobody can use. ``jetbridge.queueing`` defines the terms."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Any

from jetbridge.db import flavors, operations, reservations, servers
from jetbridge.db.connection import Connection
from jetbridge.model.time_limit import format_duration
from jetbridge.queueing import policy
from jetbridge.queueing.decisions import Cause
from jetbridge.queueing.reservations import review
from jetbridge.reasons import counted, some
from jetbridge.scheduler.queue.forecast import reason_of
from jetbridge.scheduler.queue.view import QueueView
from jetbridge.steps.waiting import waits_in_queue

MARGIN = timedelta(minutes=5)
"""How late something may be, beyond the hand-over, before it is reported."""


def findings(conn: Connection, view: QueueView) -> list[dict[str, Any]]:
    """Return the findings in the form of a host's. A notice is a state that users can see, and that is no fault of ours."""
    checks = _reservations(conn, view), _holders(view), _requests(conn, view)
    return [
        {"host": host, "ledger": "promises", "subject": subject, "text": text, "notice": notice}
        for check in checks
        for host, subject, text, notice in check
    ]


_Finding = tuple[str, str, str, bool]


def _reservations(conn: Connection, view: QueueView) -> Iterator[_Finding]:
    placements, booked = review(view.state), reservations.current(conn, view.state.now)
    members = Counter(each for each, _ in {(holder.reservation, holder.server) for holder in view.state.holders})
    offered = {each.flavorid for each in flavors.find(conn, is_public=None, include_disabled=True)} if booked else ()
    for each in booked:
        host, subject = ", ".join(filter(None, dict.fromkeys(each.hosts))), f"reservation {each.name or each.id}"
        if (placement := placements.get(each.id)) is not None and placement.missing:
            cause = placement.reason or _out_of_service(view, each.id)
            yield host, subject, f"at risk: {placement.missing} of {each.count} places have no host: {cause}", True
        if members[each.id] > each.count:
            yield host, subject, f"{members[each.id]} servers run in its {each.count} places", True
        if each.flavor not in offered and not servers.get_many(conn, filter(None, [each.server])):
            fix = f"Unless a released server will use it, run `jetbridge reservation delete {each.id}`"
            yield host, subject, f"its flavor {each.spec.flavor.name} is deleted. {fix}", True


def _out_of_service(view: QueueView, reservation_id: str) -> str:
    """Name the hosts and devices that the reservation could use if they were in service."""
    demands = next(each.shape.demands for each in view.state.reservations if each.id == reservation_id)
    causes = []
    for host in (each for each in view.state.hosts if each.name in demands):
        usable = {name for need in demands[host.name].needs for name in need.pools}
        if not host.available:
            causes.append(f"host {host.name} is {'down' if host.down else 'disabled'}")
        elif withheld := sum(pool.withheld for pool in host.pools if pool.name in usable):
            causes.append(f"host {host.name} withholds {counted(withheld, 'device')} (see `jetbridge devices health`)")
    return some(causes) or "a device or host is gone, or is not handed over in time"


def _holders(view: QueueView) -> Iterator[_Finding]:
    """Report the servers that have outlasted an end on which a request or a reservation may count."""
    state, seen = view.state, set()
    allowed = timedelta(seconds=state.rules.turnover) + MARGIN
    if state.waiting or state.reservations:
        for holder in state.holders:
            member = view.servers.members.get(holder.server) if holder.reservation else None
            end = min(holder.ends or datetime.max, member.until if member else datetime.max)
            if holder.flavor and end != datetime.min and end < state.now - allowed and holder.server not in seen:
                seen.add(holder.server)
                text = f"still holds devices that were due {_since(view, end)} ago. `jetbridge journey {holder.server}` shows its task"
                yield holder.host, f"server {holder.server}", text, holder.leaving or view.models[holder.host].host.down


def _requests(conn: Connection, view: QueueView) -> Iterator[_Finding]:
    for server, wait in policy.forecast(view.state).items():
        if wait.cause in (Cause.UNFIT, Cause.NEVER):
            text = f"waits, but {reason_of(view, server, wait)}. `jetbridge queue --cancel {server}` ends that"
            yield "", f"server {server}", text, True
    for operation in operations.unfinished(conn):
        server, waited = operation.instance_uuid, operation.updated_at or operation.created_at
        entry = view.entries.get(server)
        if not waits_in_queue(operation):
            continue
        if entry is None and waited < view.state.now - MARGIN:
            text = f"waits for devices, but is not in the queue. Run `jetbridge queue --cancel {server}`, and ask again"
            yield "", f"server {server}", text, False
        elif entry is not None and (entry.expires_at or datetime.max) < view.state.now - MARGIN:
            yield "", f"server {server}", "has outlasted its wait. Check the scheduler's log", False


def _since(view: QueueView, time: datetime) -> str:
    return format_duration(int((view.state.now - time).total_seconds()) // 60 * 60)
