"""Stores how many SSH sessions this process relays, for `jetbridge status` on any API and for the upgrade."""

from __future__ import annotations

import logging
import uuid
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import anyio

from jetbridge.db import ssh_sessions
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database

logger = logging.getLogger(__name__)

RENEW_SECONDS = ssh_sessions.LIFETIME.total_seconds() / 3


class SshSessions:
    """Use it only on the event loop. No session waits for the database, and a burst of them shares one write."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._process = str(uuid.uuid4())
        self._lock = anyio.Lock()
        self._open = 0
        self._stored = 0
        self._renew_at = 0.0

    @asynccontextmanager
    async def counted(self) -> AsyncIterator[None]:
        self._open += 1
        try:
            async with anyio.create_task_group() as tasks:
                tasks.start_soon(self._keep_stored)
                yield
                tasks.cancel_scope.cancel()
        finally:
            self._open -= 1
            await self._store()

    async def _keep_stored(self) -> None:
        while True:
            await self._store()
            await anyio.sleep(RENEW_SECONDS)

    async def _store(self) -> None:
        async with self._lock:
            if self._open == self._stored and anyio.current_time() < self._renew_at:
                return
            sessions, renew_at = self._open, anyio.current_time() + RENEW_SECONDS
            await anyio.to_thread.run_sync(self._write, sessions)
            self._stored, self._renew_at = sessions, renew_at

    def _write(self, sessions: int) -> None:
        try:
            self._database.write(lambda conn: ssh_sessions.record(conn, self._process, sessions, utcnow()))
        except Exception:  # the count must never end a session
            logger.exception("Could not store the number of SSH sessions")
