"""Classifies transient database errors and limits their retries."""

from __future__ import annotations

import logging
import random
import sqlite3
import time
from collections.abc import Callable
from enum import Enum
from typing import TypeVar

from sqlalchemy.engine import ExceptionContext
from sqlalchemy.exc import DBAPIError, InterfaceError, OperationalError

from jetbridge.errors import DatabaseAway, DatabaseOutOfOrder

logger = logging.getLogger(__name__)

T = TypeVar("T")

WRITE_ATTEMPTS = 12
DUPLICATE_KEY_ATTEMPTS = 3
FIRST_PAUSE_SECONDS = 0.01
MAX_PAUSE_SECONDS = 1.0

# Deadlocks, lost lock waits, serialization failures, and tables that an upgrade changed after the transaction had begun.
# https://www.postgresql.org/docs/current/mvcc-serialization-failure-handling.html
# https://mariadb.com/kb/en/mariadb-error-codes/
BUSY_SQLSTATES = frozenset({"40001", "40P01", "55P03"})
BUSY_MARIADB = frozenset({1020, 1205, 1213, 1412})
# A unique key was taken by a transaction that ran at the same time.
DUPLICATE_KEY_SQLSTATES = frozenset({"23505"})
DUPLICATE_KEY_MARIADB = frozenset({1062})
# The server stops, starts, is full, or ended the connection.
# https://www.postgresql.org/docs/current/errcodes-appendix.html: classes 08 and 57P, too_many_connections
LOST_SQLSTATES = frozenset({"57P01", "57P02", "57P03", "57P05", "53300", "25P03"})
LOST_MARIADB = frozenset({1040, 1053, 1152, 1158, 1159, 1160, 1161, 1203, 1927, 2002, 2003, 2006, 2013, 2014, 2055})
# The server is a replica now, or is not yet promoted.
DEMOTED_SQLSTATES = frozenset({"25006"})
DEMOTED_MARIADB = frozenset({1290, 1836})
# The disk is full, read-only or failing. https://www.sqlite.org/rescode.html
STORAGE_ERROR_SQLITE = frozenset(
    {sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR, sqlite3.SQLITE_READONLY, sqlite3.SQLITE_CANTOPEN}
)
STORAGE_ERROR_SQLSTATES = frozenset({"53100"})
STORAGE_ERROR_MARIADB = frozenset({1021, 1114})


class Failure(Enum):
    """The class of a database error, which decides the retry.

    BUSY is retried soon, DUPLICATE_KEY at most twice, and CONNECTION_LOST when the server is back. STORAGE_ERROR needs
    an operator to repair the storage. PERMANENT is not retried.
    """

    BUSY = "busy"
    DUPLICATE_KEY = "taken"
    CONNECTION_LOST = "lost"
    STORAGE_ERROR = "full"
    PERMANENT = "final"


def failure_of(error: BaseException) -> Failure:
    original = error.orig if isinstance(error, DBAPIError) else error
    if isinstance(original, sqlite3.Error):
        code: int = getattr(original, "sqlite_errorcode", 0) & 0xFF
        if code in (sqlite3.SQLITE_BUSY, sqlite3.SQLITE_LOCKED):
            return Failure.BUSY
        return Failure.STORAGE_ERROR if code in STORAGE_ERROR_SQLITE else Failure.PERMANENT
    if isinstance(error, DBAPIError) and error.connection_invalidated:
        return Failure.CONNECTION_LOST
    sqlstate: str | None = getattr(original, "sqlstate", None)
    arguments: tuple[object, ...] = getattr(original, "args", ())
    mariadb_code = arguments[0] if arguments and isinstance(arguments[0], int) else None
    if sqlstate in BUSY_SQLSTATES or mariadb_code in BUSY_MARIADB:
        return Failure.BUSY
    if sqlstate in DUPLICATE_KEY_SQLSTATES or mariadb_code in DUPLICATE_KEY_MARIADB:
        return Failure.DUPLICATE_KEY
    if sqlstate in STORAGE_ERROR_SQLSTATES or mariadb_code in STORAGE_ERROR_MARIADB:
        return Failure.STORAGE_ERROR
    if sqlstate in LOST_SQLSTATES or (sqlstate or "").startswith("08") or mariadb_code in LOST_MARIADB:
        return Failure.CONNECTION_LOST
    # libpq reports no SQLSTATE when it cannot connect or the connection breaks.
    if isinstance(error, OperationalError | InterfaceError) and sqlstate is None and mariadb_code is None:
        return Failure.CONNECTION_LOST
    return Failure.PERMANENT


def mark_lost(context: ExceptionContext, *, writes: bool) -> None:
    """For SQLAlchemy's ``handle_error``: mark a connection as lost on error codes that SQLAlchemy does not recognise.

    A writer also disconnects from a read-only server: after a failover, only a new connection reaches the primary.
    """
    original = context.original_exception
    sqlstate = getattr(original, "sqlstate", None)
    code = original.args[0] if original.args and isinstance(original.args[0], int) else None
    # 1047: a Galera node has left its cluster.
    ended = sqlstate in ("57P01", "57P02", "57P03", "57P05", "25P03") or code in (1047, 1053, 1927)
    if ended or (writes and (sqlstate in DEMOTED_SQLSTATES or code in DEMOTED_MARIADB)):
        context.is_disconnect = True


class RetryBudget:
    """The retry budget of one read or write.

    ``retry_seconds`` limits the wait for an unreachable server. ``shutdown_deadline`` returns an additional deadline in
    ``time.monotonic`` seconds, or None. It is called on each retry, because the deadline may be set during the wait.
    """

    def __init__(
        self, shown_url: str, retry_seconds: float, shutdown_deadline: Callable[[], float | None] = lambda: None
    ) -> None:
        self._shown_url = shown_url
        self._retry_seconds = retry_seconds
        self._shutdown_deadline = shutdown_deadline
        self._failures = 0
        self._duplicate_keys = 0
        self._lost_at: float | None = None

    def wait(self, error: BaseException) -> None:
        """Sleep until the next attempt, or raise if there will be none.

        Raises ``DatabaseAway`` if the server stays unreachable, ``DatabaseOutOfOrder`` if the database stays locked or
        cannot be written, and otherwise ``error`` itself.
        """
        kind = failure_of(error)
        self._failures += 1
        if kind is Failure.CONNECTION_LOST:
            self._wait_for_server(error)
            return
        self._lost_at = None
        if kind is Failure.DUPLICATE_KEY:
            self._duplicate_keys += 1
        if kind is Failure.STORAGE_ERROR or (kind is Failure.BUSY and self._failures >= WRITE_ATTEMPTS):
            raise DatabaseOutOfOrder(url=self._shown_url, reason=first_line(error)) from error
        if (
            kind is Failure.PERMANENT
            or self._duplicate_keys >= DUPLICATE_KEY_ATTEMPTS
            or self._failures >= WRITE_ATTEMPTS
        ):
            raise error
        logger.info(
            "Database %s, transaction is run again (attempt %d): %s", kind.value, self._failures, first_line(error)
        )
        _pause(self._failures)

    def _wait_for_server(self, error: BaseException) -> None:
        now = time.monotonic()
        if self._lost_at is None:
            self._lost_at = now
            self._failures = 1
            logger.warning("Database %s is unreachable; retrying: %s", self._shown_url, first_line(error))
        shutdown_deadline = self._shutdown_deadline()
        limit = (
            self._retry_seconds
            if shutdown_deadline is None
            else max(min(self._retry_seconds, shutdown_deadline - self._lost_at), 0)
        )
        if now - self._lost_at >= limit:
            raise DatabaseAway(url=self._shown_url, seconds=f"{limit:.3g}", reason=first_line(error)) from error
        _pause(self._failures)


def with_retries(act: Callable[[], T], budget: RetryBudget) -> T:
    """Retry ``act`` until it succeeds or ``budget`` runs out."""
    while True:
        try:
            return act()
        except (DBAPIError, sqlite3.Error) as error:
            budget.wait(error)


def first_line(error: BaseException) -> str:
    """Return the first line of the driver's message, without the statement and its values."""
    original = error.orig if isinstance(error, DBAPIError) else error
    return (str(original) or type(original).__name__).splitlines()[0]


def _pause(failures: int) -> None:
    pause = min(FIRST_PAUSE_SECONDS * 2 ** min(failures - 1, 20), MAX_PAUSE_SECONDS)
    time.sleep(pause * random.uniform(0.5, 1.0))  # jitter keeps deadlocked transactions from colliding again
