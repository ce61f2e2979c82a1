"""Checks a new reservation against quotas. It counts together with what its project will hold at the same time."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime

from jetbridge.db import quota_usage, reservation_members, reservations, servers, time_limits
from jetbridge.db.connection import Connection
from jetbridge.model.footprint import restored
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.reservation import Reservation
from jetbridge.quota import demand
from jetbridge.quota.checks import Headroom, Quotas
from jetbridge.quota.resources import INSTANCES, Allowance, refusal


def allowances_at(
    conn: Connection, headroom: Headroom, project_id: str, user_id: str, start: datetime, own_server: str | None
) -> list[Allowance]:
    """Return the limits with the use of the servers that will still hold their resources at ``start``.

    Servers that run in a reservation are counted through that reservation. ``own_server`` is the existing server that
    the new reservation is for, and is not counted either. The use of ``instances`` is 0, because a stopped server can
    be started in the reservation.
    """
    excluded = set(reservation_members.current(conn, start)) | ({own_server} if own_server else set())
    for server, timer in time_limits.running(conn, project_id):
        if timer.has_ended(server.flavor, start):
            excluded.add(server.uuid)
    freed = {"project": Counter[str](), "user": Counter[str]()}
    for server in servers.get_many(conn, excluded & headroom.servers.keys()).values():
        for owner in ("project", "user") if server.user_id == user_id else ("project",):
            freed[owner].update(headroom.servers[server.uuid])
    return [
        replace(each, used=0 if each.resource == INSTANCES else each.used - freed[each.owner][each.resource])
        for each in headroom.allowances
    ]


def require_following(
    conn: Connection, quotas: Quotas, reservation: Reservation, spec: RequestSpec, now: datetime
) -> None:
    """Check what a reservation for a server would count in addition, with the server's new request. Raises ``OverQuota``."""
    amounts = demand.of_server(restored(spec), quota_usage.device_kinds(conn))
    grown = {name: amount for name, amount in amounts.items() if amount > reservation.amounts.get(name, 0)}
    project, user, start = reservation.project, reservation.user, max(reservation.start, now)
    allowances = allowances_at(conn, quotas.headroom(conn, project, user), project, user, start, reservation.server)
    others = [each for each in reservations.current(conn, now, project) if each.id != reservation.id]
    require_within(allowances, replace(reservation, amounts=grown, start=start), 1, others)


def require_within(
    allowances: Iterable[Allowance], new: Reservation, count: int, others: Sequence[Reservation]
) -> None:
    """Check ``count`` servers of ``new`` plus the peak use of the ``others`` that overlap it. Raises ``OverQuota``."""
    overlapping = [each for each in others if each.start < new.end and new.start < each.end]

    def peak(allowance: Allowance) -> int:
        same_owner = [each for each in overlapping if allowance.owner == "project" or each.user == new.user]
        totals = (
            sum(
                each.count * each.amounts.get(allowance.resource, 0)
                for each in same_owner
                if each.start <= time < each.end
            )
            for time in {max(each.start, new.start) for each in same_owner}
        )
        return max(totals, default=0)

    peaks = {each: peak(each) for each in allowances}
    # If it fits without the reservations, `jetbridge quota show` does not explain the refusal, so that names them.
    fits_alone = refusal(peaks, new.amounts, count) is None
    names = [each.name or each.id for each in overlapping] if fits_alone else []
    with_peaks = [replace(each, used=each.used + more) for each, more in peaks.items()]
    if error := refusal(with_peaks, new.amounts, count, reservations=names):
        raise error
