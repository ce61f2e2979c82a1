"""Runs SQLite transactions. Connections are reused because a pool checkout costs more than most transactions.

Most are a few short statements, which take less time than SQLAlchemy's way from its pool and back: connections are kept with it around them.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, cast

from sqlalchemy.engine import Connection, CursorResult, Engine

from jetbridge.db.prepared import Statements

MOST_IDLE = 20


class QuickConnection(Connection):
    """Gives statements that were run before to the driver directly."""

    def __init__(self, engine: Engine, statements: Statements) -> None:
        super().__init__(engine)
        self._driver: Any = self.connection.driver_connection
        self._statements = statements

    def is_free(self) -> bool:
        """Whether nothing is under way: after a commit that failed only the driver knows that something still is."""
        return not self.in_transaction() and not self._driver.in_transaction

    def execute(self, statement: Any, parameters: Any = None, **options: Any) -> CursorResult[Any]:
        values = parameters if parameters and isinstance(parameters, list) else [parameters or {}]
        prepared = None if options else self._statements.prepared(statement, values[0])
        if prepared is None:
            return super().execute(statement, parameters, **options)
        for tell in self._statements.listeners:
            tell(prepared.text)
        return cast(CursorResult[Any], prepared.run(self._driver, values))


class Transactions:
    """Of readers, which leave nothing, or of writers."""

    def __init__(self, engine: Engine, statements: Statements, *, writes: bool) -> None:
        self._engine = engine
        self._statements = statements
        self._writes = writes
        self._idle: list[QuickConnection] = []
        self._most_idle = MOST_IDLE

    @contextmanager
    def begin(self) -> Iterator[Connection]:
        connection = self._connection()
        try:
            with connection.begin() as transaction:
                yield connection
                if not self._writes:
                    transaction.rollback()
        finally:
            if connection.is_free() and len(self._idle) < self._most_idle:
                self._idle.append(connection)
            else:
                connection.close()

    def close(self) -> None:
        """Those that are still in use are closed when they come back."""
        self._most_idle = 0
        while self._idle:
            self._idle.pop().close()

    def _connection(self) -> QuickConnection:
        try:
            return self._idle.pop()
        except IndexError:
            return QuickConnection(self._engine, self._statements)
