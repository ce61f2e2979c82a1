"""Stores device cleaner runs and their results."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db.tables import device_cleanings
from jetbridge.views.states import CleaningState

_t = device_cleanings.c

_LAST = sa.select(device_cleanings).where(
    _t.id.in_(
        sa.select(sa.func.max(_t.id))
        .where(_t.compute_node_id.in_(sa.bindparam("nodes", expanding=True)))
        .group_by(_t.compute_node_id, _t.address)
    )
)

RUNNING: Final = "running"
DONE: Final = "done"
FAILED: Final = "failed"
INTERRUPTED: Final = "cut"
"""``INTERRUPTED`` means that the process that ran the cleaner died."""


@dataclass(frozen=True)
class Cleaning:
    """One cleaning of a device.

    ``owner`` is the process that runs ``command``, or None if an operator declared the device clean. ``output`` holds
    the command's last lines, and ``reason`` says why it failed.
    """

    compute_node_id: int
    address: str
    state: CleaningState
    started_at: datetime
    id: int = 0
    instance_uuid: str | None = None
    owner: str | None = None
    command: str | None = None
    exit_code: int | None = None
    seconds: float | None = None
    output: str | None = None
    reason: str | None = None
    finished_at: datetime | None = None


def start(conn: Connection, cleaning: Cleaning) -> int:
    """Store a new cleaning and return its id."""
    values = {name: value for name, value in vars(cleaning).items() if name != "id"}
    key = conn.execute(device_cleanings.insert().values(**values)).inserted_primary_key
    assert key is not None
    return int(key[0])


def finish(
    conn: Connection,
    cleaning_id: int,
    *,
    exit_code: int | None,
    seconds: float | None,
    output: str | None,
    reason: str | None,
    now: datetime,
) -> bool:
    """Record a cleaning's result: failed if ``reason`` is given. Return False if it was no longer running."""
    ended = conn.execute(
        device_cleanings.update()
        .where(_t.id == cleaning_id, _t.state == RUNNING)
        .values(
            state=DONE if reason is None else FAILED,
            exit_code=exit_code,
            seconds=seconds,
            output=output,
            reason=reason,
            finished_at=now,
        )
    )
    return ended.rowcount == 1


def mark_interrupted(conn: Connection, cleaning_id: int, *, now: datetime) -> bool:
    """Mark a cleaning as interrupted because its process died. Return False if it was no longer running."""
    ended = conn.execute(
        device_cleanings.update()
        .where(_t.id == cleaning_id, _t.state == RUNNING)
        .values(state=INTERRUPTED, finished_at=now)
    )
    return ended.rowcount == 1


def last_of_host(conn: Connection, compute_node_id: int) -> dict[str, Cleaning]:
    """Return the last cleaning of each device, by address."""
    return {address: each for (_, address), each in _last(conn, [compute_node_id]).items()}


def last(conn: Connection, compute_node_ids: Collection[int]) -> dict[tuple[int, str], Cleaning]:
    """Return the last cleaning of each device of these hosts, by compute node id and address."""
    return _last(conn, compute_node_ids)


def _last(conn: Connection, compute_node_ids: Collection[int]) -> dict[tuple[int, str], Cleaning]:
    if not compute_node_ids:
        return {}
    rows = conn.execute(_LAST, {"nodes": list(compute_node_ids)})
    return {(row.compute_node_id, row.address): _cleaning(row) for row in rows}


def _cleaning(row: Row[Any]) -> Cleaning:
    return Cleaning(**row._asdict())
