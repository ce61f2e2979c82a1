"""Keeps the replies to recent changes, for a client that has lost one. The client names its request by a random key.

Replies can hold secrets, so they stay in this process's memory. A request that changes a server can still be found
after a restart, because its ID begins with a hash of the key.

A browser sends a request again by itself when a reused connection breaks. So a repeated request gets the kept reply.
"""

from __future__ import annotations

import hashlib
import time
import uuid
from collections import OrderedDict
from dataclasses import dataclass, field
from http import HTTPStatus

import anyio
from starlette.datastructures import Headers
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from jetbridge.identity.users import ANONYMOUS

KEY_HEADER = "jetbridge-request-key"
NOT_KEPT = "reply_is_not_kept"
"""A route sets this in the request's state if its reply has a secret that must not outlast the request."""
KEEP_SECONDS = 900.0
MAX_BYTES = 32 << 20
"""Of all replies. The oldest are forgotten first."""
_ENTRY_BYTES = 1024
_POLL_SECONDS = 0.05
_HASHED_CHARACTERS = len("req-00000000-0000-0000-0000-")


def request_id_prefix(key: str) -> str:
    hashed = uuid.UUID(bytes=hashlib.sha256(key.encode()).digest()[:16], version=4)
    return f"req-{hashed}"[:_HASHED_CHARACTERS]


def new_request_id(scope: Scope) -> str:
    """Its last 48 bits are always random, so a caller who repeats a key gets another ID."""
    random_id, key = f"req-{uuid.uuid4()}", _key_of(scope)
    return request_id_prefix(key) + random_id[_HASHED_CHARACTERS:] if key else random_id


def _key_of(scope: Scope) -> str | None:
    is_change = scope["type"] == "http" and scope["method"] not in ("GET", "HEAD")
    return Headers(scope=scope).get(KEY_HEADER) if is_change else None


@dataclass(frozen=True)
class Reply:
    """``status`` is None while the request runs."""

    request_id: str
    status: int | None = None
    body: bytes = b""
    headers: tuple[tuple[bytes, bytes], ...] = ()
    target: int = 0
    """A hash of the request's method, path and query."""
    stored_at: float = field(default_factory=time.monotonic)

    @property
    def size(self) -> int:
        return _ENTRY_BYTES + len(self.body)

    @property
    def has_expired(self) -> bool:
        return self.status is not None and time.monotonic() - self.stored_at > KEEP_SECONDS


class RecentReplies:
    """By user and key. Only the event loop changes it."""

    def __init__(self) -> None:
        self._replies: OrderedDict[tuple[str, str], Reply] = OrderedDict()
        self._bytes = 0

    def find(self, user: str, key: str) -> Reply | None:
        reply = self._replies.get((user, request_id_prefix(key)))
        return None if reply is None or reply.has_expired else reply

    def store(self, user: str, reply: Reply) -> None:
        self.forget(user, reply.request_id)
        self._replies[user, reply.request_id[:_HASHED_CHARACTERS]] = reply
        self._bytes += reply.size
        while self._replies and (self._bytes > MAX_BYTES or next(iter(self._replies.values())).has_expired):
            self._bytes -= self._replies.popitem(last=False)[1].size

    def forget(self, user: str, request_id: str) -> None:
        if reply := self._replies.pop((user, request_id[:_HASHED_CHARACTERS]), None):
            self._bytes -= reply.size


class KeepReplies:
    """ASGI middleware, which needs the caller's context."""

    def __init__(self, app: ASGIApp, replies: RecentReplies) -> None:
        self.app = app
        self._replies = replies

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        key = _key_of(scope)
        if not key or scope["state"]["principal"] is ANONYMOUS:
            await self.app(scope, receive, send)
            return
        user = scope["state"]["context"].user
        target = hash((scope["method"], scope["path"], scope["query_string"]))
        if earlier := await self._earlier_success(user, key, target):
            await send({"type": "http.response.start", "status": earlier.status, "headers": list(earlier.headers)})
            await send({"type": "http.response.body", "body": earlier.body})
        else:
            await self._run_and_keep(user, target, scope, receive, send)

    async def _earlier_success(self, user: str, key: str, target: int) -> Reply | None:
        """Wait for the end of the same request. One that has failed may be tried again."""
        while (reply := self._replies.find(user, key)) and reply.target == target:
            if reply.status is not None:
                return reply if reply.status < HTTPStatus.BAD_REQUEST else None
            await anyio.sleep(_POLL_SECONDS)
        return None

    async def _run_and_keep(self, user: str, target: int, scope: Scope, receive: Receive, send: Send) -> None:
        request_id = scope["state"]["request_id"]
        status, body, is_complete = 0, b"", False
        headers: tuple[tuple[bytes, bytes], ...] = ()

        async def keep_and_send(message: Message) -> None:
            nonlocal status, headers, body, is_complete
            if message["type"] == "http.response.start":
                status, headers = message["status"], tuple(message.get("headers", ()))
            else:
                body += message.get("body", b"")
                is_complete = not message.get("more_body")
            if is_complete and scope["state"].get(NOT_KEPT):
                self._replies.forget(user, request_id)
            elif is_complete:
                self._replies.store(user, Reply(request_id, status, body, headers, target))
            await send(message)

        self._replies.store(user, Reply(request_id, target=target))
        try:
            await self.app(scope, receive, keep_and_send)
        finally:
            if not is_complete:
                self._replies.forget(user, request_id)
