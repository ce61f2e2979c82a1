"""The database as the sessions of joined hosts see it. Each has its own threads, but they share a few connections."""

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
    """Stands for a ``Database``. No host call runs inside a transaction, so a silent host cannot keep its turn."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._turns = threading.Semaphore(TRANSACTIONS_AT_ONCE)
        self._thread = threading.local()

    def __getattr__(self, name: str) -> Any:
        return getattr(self._database, name)

    @contextmanager
    def read(self) -> Iterator[Connection]:
        with self._turn(), self._database.read() as conn:
            yield conn

    def write(self, fn: Callable[[Connection], T]) -> T:
        with self._turn():
            return self._database.write(fn)

    @contextmanager
    def _turn(self) -> Iterator[None]:
        if getattr(self._thread, "has_turn", False):  # a nested transaction that waited could deadlock
            yield
            return
        with self._turns:
            self._thread.has_turn = True
            try:
                yield
            finally:
                self._thread.has_turn = False
