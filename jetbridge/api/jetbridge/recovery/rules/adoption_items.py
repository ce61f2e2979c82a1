"""The changes that hosts report to an adoption, and the starts that an earlier adoption owes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from jetbridge.model.adoption import Change, Goal, Item
from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.server import Server, VmState

START_OWED_FOR = timedelta(days=7)
"""After that, the owner has evidently done without the server."""

_CHANGES = {Goal.RELEASED: Change.RELEASED, Goal.SHELVED: Change.SHELVED}


def of_report(host: str, report: Mapping[str, Any], servers: Mapping[str, Server]) -> Iterator[Item]:
    """Yield the changes in a host's report. It may name servers that have been deleted since."""
    for volume_id, uuid in report["detached"].items():
        if uuid in servers:
            yield Item("server", uuid, servers[uuid].display_name, Change.DETACHED, host, volume=volume_id)
    for uuid in (each for each in report["grown"] if each in servers):
        yield Item("server", uuid, servers[uuid].display_name, Change.GROWN, host, size_gb=report["grown"][uuid])
    for uuid in (each for each in report["goals"] if each in servers):
        goal, flavor = Goal(report["goals"][uuid]), report["flavors"].get(uuid, {}).get("name")
        change = Change.NEW_FLAVOR if flavor else _CHANGES.get(goal, Change.STARTED)
        item = Item("server", uuid, servers[uuid].display_name, change, host, flavor=flavor, goal=goal)
        yield replace(item, may_release=True, restarts=goal.runs)


def may_be_elsewhere(uuid: str, disks: list[UnusedDisk], unseen: dict[str, str]) -> bool:
    """An unshelve would then start a second guest on the server's volumes."""
    return bool(unseen) or any(disk.server == uuid and disk.kind is DiskKind.LOST for disk in disks)


def is_start_owed(server: Server, goal: Goal, *, since: datetime, started_at: datetime | None, now: datetime) -> bool:
    """An adoption has stored ``goal`` at ``since``. ``started_at`` is the server's last start, unless that has failed."""
    is_off = server.vm_state is VmState.STOPPED and server.task_state is None
    has_run = started_at is not None and started_at >= since
    return goal.runs and is_off and not has_run and now - since < START_OWED_FOR


def planned_ids(items: list[Item]) -> set[str]:
    """Return the IDs whose items give them a state or a disk."""
    return {item.id for item in items if item.goal or item.disk}


def with_owed_starts(items: list[Item], owed: Mapping[str, Item]) -> list[Item]:
    """Start the servers that an earlier adoption has stopped. ``owed`` has their starts by ID."""
    planned = planned_ids(items)
    # To its host, a guest that the adoption has stopped looks like one that was released after the backup.
    items = [
        replace(each, goal=owed[each.id].goal) if _is_release(each) and each.id in owed else each for each in items
    ]
    return items + [start for uuid, start in owed.items() if uuid not in planned]


def _is_release(item: Item) -> bool:
    return item.disk is None and item.goal is Goal.RELEASED
