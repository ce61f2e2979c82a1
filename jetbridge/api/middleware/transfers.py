"""Ends an upload or a download when its user's access ends. A request is otherwise authenticated only at its start."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable

from anyio import to_thread
from starlette.exceptions import HTTPException
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from jetbridge.errors import Unauthorized

logger = logging.getLogger(__name__)

RECHECK_SECONDS = 1.0
RECHECK_BYTES = 16 << 20


class _DownloadEnded(Exception):
    """The response has begun, so only closing the connection can tell the client."""


class Transfer:
    """One HTTP request. ``check`` raises ``Unauthorized``. A request with a short body never calls it."""

    def __init__(self, check: Callable[[], None], receive: Receive, send: Send) -> None:
        self._check = check
        self._next_receive = receive
        self._next_send = send
        self._checked_at = time.monotonic()
        self._unchecked_bytes = 0
        self._has_parts = False

    async def run(self, app: ASGIApp, scope: Scope) -> None:
        try:
            await app(scope, self._receive, self._send)
        except _DownloadEnded as error:
            logger.info("Ended the download of %a: %s", scope["path"], error)

    async def _receive(self) -> Message:
        message = await self._next_receive()
        if message["type"] == "http.request" and (message.get("body") or self._has_parts):
            # The last part lets the request take effect, so it is always checked.
            ends_upload = self._has_parts and not message.get("more_body")
            self._has_parts = True
            if refusal := await self._refusal(message, always=ends_upload):
                raise HTTPException(401, refusal)
        return message

    async def _send(self, message: Message) -> None:
        # A response in one piece reports what has happened already, which may be the change of this user's password.
        if message.get("more_body") and (refusal := await self._refusal(message)):
            raise _DownloadEnded(refusal)
        await self._next_send(message)

    async def _refusal(self, message: Message, *, always: bool = False) -> str | None:
        self._unchecked_bytes += len(message.get("body", b""))
        is_due = self._unchecked_bytes >= RECHECK_BYTES or time.monotonic() - self._checked_at >= RECHECK_SECONDS
        if always or is_due:
            try:
                await to_thread.run_sync(self._check)
            except Unauthorized as error:
                return error.message
            self._checked_at, self._unchecked_bytes = time.monotonic(), 0
        return None
