"""Limits the concurrent transactions of all joined hosts, so that their many threads need few connections."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, TypeVar

from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database

T = TypeVar("T")

TRANSACTIONS_AT_ONCE = 4


class SharedDatabase:
    """Wraps a ``Database`` in a semaphore. Each transaction holds one slot.

    No host call runs inside a transaction, so an unresponsive host cannot hold a slot.
    """

    def __init__(self, database: Database) -> None:
        self._database = database
        self._slots = threading.Semaphore(TRANSACTIONS_AT_ONCE)
        self._thread = threading.local()

    def __getattr__(self, name: str) -> Any:
        return getattr(self._database, name)

    @contextmanager
    def read(self) -> Iterator[Connection]:
        with self._slot(), self._database.read() as conn:
            yield conn

    def write(self, fn: Callable[[Connection], T]) -> T:
        with self._slot():
            return self._database.write(fn)

    @contextmanager
    def _slot(self) -> Iterator[None]:
        if getattr(self._thread, "has_slot", False):  # a nested transaction that waited could deadlock
            yield
            return
        with self._slots:
            self._thread.has_slot = True
            try:
                yield
            finally:
                self._thread.has_slot = False
