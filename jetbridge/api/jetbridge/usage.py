"""/jetbridge/v1/usage: device-hours for a period."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime, timedelta
from typing import cast

from fastapi import APIRouter

from jetbridge.api.call import ComputeCall
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.names import Names, NamesOf
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.api.times import parse_time
from jetbridge.db import holdings, load, unused_reservations
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.holdings import Holding
from jetbridge.errors import Invalid
from jetbridge.model.device_category import COUNTED, Category
from jetbridge.quota.device_hours import GROUPINGS, busy_hours, device_hours
from jetbridge.views.usage import Grouping, UnusedReservation, UsageCategory, UsageGroup, UsageReport, UsageRow

router = APIRouter(prefix=PREFIX)


@router.get("/usage", dependencies=[needs("jetbridge:usage")], **returns(UsageReport))
def usage(
    call: ComputeCall,
    names: NamesOf,
    start: str | None = None,
    end: str | None = None,
    by: str = "project,user,model",
    project: str | None = None,
    category: str = "gpu",
) -> UsageReport:
    """Report the GPU-hours between ``start`` and ``end``, in ``rows`` that are grouped as ``by`` says.

    ``category`` chooses other devices instead: ``drive``, ``port``, or ``other``, such as FPGAs.
    """
    chosen = _category(category)
    groupings, (period_start, period_end) = _groupings(by), _period(start, end)
    if project:
        scope: str | None = names.project_id(call, project)
    else:
        scope = None if call.allowed("jetbridge:usage:all_projects") else call.context.project
    servers: dict[str, str] = {}
    with call.services.database.read() as conn:
        found = holdings.in_period(conn, period_start, period_end, chosen, scope)
        hours = device_hours(
            _collect_server_names(found, servers) if "server" in groupings else found,
            period_start,
            period_end,
            groupings,
        )
        times = load.busy_times(conn, period_start, period_end, scope) if chosen is Category.GPU else {}
        again = holdings.in_period(conn, period_start, period_end, chosen, scope) if times else ()
        busy = busy_hours(again, times, (period_start, period_end), groupings, utcnow())
        unused = unused_reservations.overlapping(conn, period_start, period_end, chosen, scope)
        others = _other_totals(conn, period_start, period_end, chosen, scope)
    rows: list[UsageRow] = []
    for key, value in hours.items():
        group = _group_view(zip(groupings, key, strict=True), names, servers)
        measured, used = busy.get(key, (0, None))
        rows.append({**group, "device_hours": value, "busy_hours": used, "measured_hours": measured})
    rows.sort(key=lambda row: [row[name] for name in groupings])
    return {
        "start": timestamp(period_start),
        "end": timestamp(period_end),
        "by": groupings,
        "category": cast(UsageCategory, chosen.value),
        "total_hours": sum(hours.values()),
        "rows": rows,
        "other_categories": others,
        "unused_reservations": _unused_views(unused, period_start, period_end, names),
    }


def _other_totals(
    conn: Connection, start: datetime, end: datetime, chosen: Category, project_id: str | None
) -> dict[str, float]:
    totals = {}
    for category in COUNTED:
        if category is not chosen:
            held = holdings.in_period(conn, start, end, category, project_id)
            totals[category.value] = sum(device_hours(held, start, end, by=()).values())
    return {category: hours for category, hours in totals.items() if hours}


def _unused_views(
    periods: Iterable[unused_reservations.Period], start: datetime, end: datetime, names: Names
) -> list[UnusedReservation]:
    views: dict[str, UnusedReservation] = {}
    for each in periods:
        if each.reservation_uuid not in views:
            views[each.reservation_uuid] = {
                "id": each.reservation_uuid,
                "name": each.name,
                "project": names.projects.get(each.project_id, each.project_id),
                "project_id": each.project_id,
                "user": names.user(each.user_id),
                "user_id": each.user_id,
                "device_hours": 0,
            }
        length = min(each.ended_at or end, end) - max(each.started_at, start)
        views[each.reservation_uuid]["device_hours"] += each.counted_devices * max(length / timedelta(hours=1), 0)
    return list(views.values())


def _group_view(values: Iterable[tuple[Grouping, str]], names: Names, servers: Mapping[str, str]) -> UsageGroup:
    """Return the fields that identify a row. A project, user or server is shown by name, with its ID beside it."""
    group: UsageGroup = {}
    ids: UsageGroup = {}
    for grouping, value in values:
        if grouping == "project":
            group["project"], ids["project_id"] = names.projects.get(value, value), value
        elif grouping == "user":
            group["user"], ids["user_id"] = names.user(value), value
        elif grouping == "server":
            group["server"], ids["server_id"] = servers.get(value, value), value
        else:
            group[grouping] = value
    return group | ids


def _collect_server_names(found: Iterable[Holding], names: dict[str, str]) -> Iterator[Holding]:
    for holding in found:
        names[holding.instance_uuid] = holding.server_name
        yield holding


def _category(text: str) -> Category:
    if text not in COUNTED:
        raise Invalid(f"Invalid category={text!r}: use one of {', '.join(COUNTED)}.")
    return Category(text)


def _groupings(text: str) -> list[Grouping]:
    names = list(dict.fromkeys(name.strip() for name in text.split(",")))
    if not set(names) <= set(GROUPINGS):
        raise Invalid(f"Invalid grouping by={text!r}: use one or more of {', '.join(GROUPINGS)}, separated by commas.")
    return sorted((each for each in GROUPINGS if each in names), key=names.index)


def _period(start: str | None, end: str | None) -> tuple[datetime, datetime]:
    """Return the period, cut off at the present. The default is the current month."""
    now = utcnow()
    first = parse_time("start", start, slashes=True) or datetime(now.year, now.month, 1)
    last = min(parse_time("end", end, slashes=True) or now, now)
    if first > last:
        raise Invalid(
            f"The period starts at {timestamp(first)}, after its end at {timestamp(last)}. Give an earlier start."
        )
    return first, last
