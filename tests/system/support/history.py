"""Gives servers a long history in an SQLite database, and counts the work of its statements."""

from __future__ import annotations

import sqlite3
from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from sqlalchemy import event
from sqlalchemy.engine import Engine

THREE_YEARS = 3 * 365
STEPS_PER_COUNT = 100


def repeat_history(database: Path, days: int) -> None:
    """Copy all actions, their events and the ended holdings to each of the past days. These rows are never purged.

    The copies have the highest IDs, so let each server take one more turn afterwards.
    """
    with closing(sqlite3.connect(database, timeout=60)) as conn, conn:
        (highest,) = conn.execute("SELECT max(id) FROM instance_actions").fetchone()
        shifted = f"{highest} * day"
        for table, changed, condition in (
            ("instance_actions", {"id": f"id + {shifted}", "request_id": "request_id || day"}, "1"),
            ("instance_actions_events", {"id": "NULL", "action_id": f"action_id + {shifted}"}, "1"),
            ("device_holdings", {"id": "NULL"}, "ended_at IS NOT NULL"),
        ):
            names = [name for _, name, *_ in conn.execute(f"PRAGMA table_info({table})")]
            times = [name for name in names if name.endswith(("_at", "_time"))]
            values = {name: f'"{name}"' for name in names} | changed
            values |= {name: f"datetime({name}, printf('-%d days', {days + 1} - day))" for name in times}
            conn.execute(
                f"WITH RECURSIVE days(day) AS (SELECT 1 UNION ALL SELECT day + 1 FROM days WHERE day < {days})"
                f" INSERT INTO {table} SELECT {', '.join(values.values())} FROM days, {table} WHERE {condition}"
            )


@contextmanager
def sqlite_steps() -> Iterator[Counter[str]]:
    """Yield the most steps of SQLite's virtual machine that each statement has taken in this process."""
    most: Counter[str] = Counter()

    def watch(connection, cursor, statement, *_):
        taken = 0

        def count():
            nonlocal taken
            taken += STEPS_PER_COUNT
            most[statement] = max(most[statement], taken)

        cursor.connection.set_progress_handler(count, STEPS_PER_COUNT)

    event.listen(Engine, "before_cursor_execute", watch)
    try:
        yield most
    finally:
        event.remove(Engine, "before_cursor_execute", watch)
