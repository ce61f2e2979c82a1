"""Closes the idle connections of a pool. SQLAlchemy's own pools keep them for ever."""

from __future__ import annotations

import logging
import threading
import time
from typing import Any

import sqlalchemy as sa
from sqlalchemy import event
from sqlalchemy.engine import URL, Engine
from sqlalchemy.pool import ConnectionPoolEntry, PoolProxiedConnection, QueuePool

IDLE_SECONDS = 2.0

# SQLAlchemy names a pool's logger after its class, which would put every checkout into Jetbridge's log.
logging.getLogger(f"{__name__}.ShrinkingPool").setLevel(logging.WARNING)


def create_engine(url: URL, **options: Any) -> Engine:
    """Create an engine that closes every connection idle for ``IDLE_SECONDS``, except the most recently used one."""
    closer = _IdleCloser()

    class ShrinkingPool(QueuePool):
        def connect(self) -> PoolProxiedConnection:
            closer.count_checkouts(1)
            try:
                return super().connect()
            finally:
                closer.count_checkouts(-1)

        def dispose(self) -> None:
            closer.forget_all()
            super().dispose()

    # LIFO reuses the open connections before it reopens a closed one.
    engine = sa.create_engine(url, poolclass=ShrinkingPool, pool_use_lifo=True, **options)
    event.listen(engine, "checkin", closer.checked_in)
    return engine


class _IdleCloser:
    """Runs a timer only while a pool has more than one connection. A closed entry reconnects on its next checkout."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._returned_at: dict[ConnectionPoolEntry, float] = {}
        self._checkouts = 0
        self._timer_runs = False

    def count_checkouts(self, change: int) -> None:
        with self._lock:
            self._checkouts += change

    def forget_all(self) -> None:
        with self._lock:
            self._returned_at.clear()

    def checked_in(self, connection: object, entry: ConnectionPoolEntry) -> None:
        with self._lock:
            self._returned_at[entry] = time.monotonic()
            self._start_timer()

    def _start_timer(self) -> None:
        if len(self._returned_at) > 1 and not self._timer_runs:
            self._timer_runs = True
            timer = threading.Timer(IDLE_SECONDS / 2, self._close_idle)
            timer.name, timer.daemon = "idle-connections", True
            timer.start()

    def _close_idle(self) -> None:
        with self._lock:
            self._timer_runs = False
            if not self._checkouts:  # a checkout in progress may have an entry that is not yet marked as in use
                idle = [(returned_at, entry) for entry, returned_at in self._returned_at.items() if not entry.in_use]
                oldest_first = sorted(idle, key=lambda pair: (pair[1].dbapi_connection is not None, pair[0]))
                for returned_at, entry in oldest_first[:-1]:
                    if time.monotonic() - returned_at >= IDLE_SECONDS:
                        del self._returned_at[entry]
                        entry.close()
            self._start_timer()
