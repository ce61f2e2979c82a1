"""Middleware that assigns the request id, limits the body, reads the microversion and formats unexpected errors."""

from __future__ import annotations

import logging
import re
from typing import Any

from starlette.datastructures import Headers, QueryParams
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from jetbridge import __version__, limits
from jetbridge.api.errors import from_error
from jetbridge.api.faults import fault
from jetbridge.api.microversions import COMPUTE_HEADER, MINIMUM, SERVICE_HEADER, Version, negotiate
from jetbridge.api.middleware.replies import new_request_id
from jetbridge.errors import JetbridgeError
from jetbridge.journey.spans import CLIENT, HopSpan, HopTracer
from jetbridge.model.events import HopKind

logger = logging.getLogger(__name__)

BODY_LIMIT = limits.BODY_BYTES.maximum
UPLOAD = re.compile(r"/image/v2/images/[^/]+/(file|stage)|/jetbridge/v1/(imports|restores)")
JOB_SUBMISSION = re.compile(r"/compute/v2\.1/servers|/jetbridge/v1/servers/[^/]+/job")
JOB_BODY_LIMIT = BODY_LIMIT + limits.JOB_FOLDER.maximum * 4 // 3
"""Applies with ``with_folder=true``. The handlers hold everything but the folder's Base64 to the usual limit."""
SERVER = re.compile(r"/(compute/v2\.1|jetbridge/v1)/servers/(?P<server>[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})(/|$)")
COMPUTE = "/compute"
PROJECT_IN_URL = re.compile(r"(?P<root>/compute/v2\.1|/volume/v3)/(?P<project>[0-9a-f-]{32,36})(?P<rest>/.*|)")
"""Older catalogs put the project's id into the compute and volume endpoints."""
_SERVICE_HEADER = SERVICE_HEADER.lower().encode()
_COMPUTE_HEADER = COMPUTE_HEADER.lower().encode()
_VARY = f"{SERVICE_HEADER}, {COMPUTE_HEADER}".encode()


class RequestMiddleware:
    """ASGI middleware. Sets ``request_id`` and, under ``/compute``, ``version`` in the request's state."""

    def __init__(self, app: ASGIApp, hops: HopTracer = HopTracer()) -> None:
        self.app = app
        self.hops = hops

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self.app(scope, receive, send)
            return
        exchange = _Exchange(self.app, scope, receive, send)
        with self.hops.span(
            HopKind.REST, CLIENT, "api", scope["method"], request_id=exchange.request_id, server=exchange.server
        ) as exchange.hop:
            await exchange.run()


class _Exchange:
    """One HTTP request and its response. ``hop`` is its tracing span, and ``hop.what`` the span's name."""

    hop: HopSpan

    def __init__(self, app: ASGIApp, scope: Scope, receive: Receive, send: Send) -> None:
        self.app = app
        self.receive = receive
        self.send = send
        self.request_id = new_request_id(scope)
        self.version: Version | None = None
        self.started = False
        self.received = 0
        path = scope["path"]
        if path != "/" and path.endswith("/"):
            path = path.rstrip("/") or "/"
        state = {**scope.get("state", {}), "request_id": self.request_id}
        if legacy := PROJECT_IN_URL.fullmatch(path):
            path, state["url_project"] = legacy["root"] + legacy["rest"], legacy["project"]
        self.scope = {**scope, "path": path, "raw_path": path.encode("utf-8", "surrogateescape"), "state": state}
        self.path: str = path
        named = SERVER.match(path)
        self.server = named["server"] if named else None
        self.compute = path == COMPUTE or path.startswith(f"{COMPUTE}/")
        self.unlimited = UPLOAD.fullmatch(path) is not None
        self.body_limit = JOB_BODY_LIMIT if _brings_folder(self.scope) else BODY_LIMIT

    async def run(self) -> None:
        try:
            refusal = self._refusal()
            if refusal is not None:
                await self._send_fault(*refusal)
                return
            await self.app(self.scope, self._receive, self._send)
        except JetbridgeError as error:
            if self.started:
                raise
            await from_error(self.path, error)(self.scope, self.receive, self._send)
        except ClientDisconnect:
            self.hop.what = self._span_name()
            self.hop.fail("ClientDisconnect")
            logger.info("[%s] the client of %s %s disconnected", self.request_id, self.scope["method"], self.path)
        except Exception:
            # The last resort for unexpected errors: the caller must still get a response.
            logger.exception("[%s] unexpected error in %s %s", self.request_id, self.scope["method"], self.path)
            if self.started:
                raise
            await self._send_fault(
                500, f"Unexpected API error. Please report it with the log lines of request {self.request_id}."
            )

    def _refusal(self) -> tuple[int, str] | None:
        """Negotiate the microversion, and return the status and message of any error in the URL or headers."""
        headers = Headers(scope=self.scope)
        if self.compute:
            self.version = MINIMUM  # errors carry a version too
            self.version = negotiate(headers)
            self.scope["state"]["version"] = self.version
        if "\x00" in self.path or b"%00" in self.scope.get("query_string", b""):
            return 400, "The URL contains a NUL character (%00): leave it out."
        length = headers.get("content-length", "")
        if not self.unlimited and length.isdigit() and int(length) > self.body_limit:
            return 413, self._too_large()
        return None

    def _too_large(self) -> str:
        return f"The request body is larger than {self.body_limit} bytes: send less."

    async def _receive(self) -> Message:
        message = await self.receive()
        if message["type"] == "http.request" and not self.unlimited:
            self.received += len(message.get("body", b""))
            if self.received > self.body_limit:
                raise HTTPException(413, self._too_large())
        return message

    async def _send_fault(self, status: int, message: str) -> None:
        await fault(self.path, status, message)(self.scope, self.receive, self._send)

    def _end_span(self, status: int) -> None:
        """End the span before the response is sent, so that a client that then asks for the trace sees all of it."""
        hop = self.hop
        hop.attributes["status"] = str(status)
        if status >= 500:
            hop.fail(f"HTTP {status}")
        hop.what = self._span_name()
        hop.end()

    def _span_name(self) -> str:
        """Return the method and route template. An unmatched path is not recorded, since it may be private."""
        return f"{self.scope['method']} {route_in(self.path, self.scope.get('route')) or '(no such path)'}"

    async def _send(self, message: Message) -> None:
        if message["type"] == "http.response.start":
            self.started = True
            self._end_span(message["status"])
            message["headers"] = [*message.get("headers", ()), *self._headers()]
        await self.send(message)

    def _headers(self) -> list[tuple[bytes, bytes]]:
        """Return the headers with the request id and the versions, which no handler sets."""
        request_id = self.request_id.encode()
        common = [(b"x-openstack-request-id", request_id), (b"jetbridge-version", __version__.encode())]
        if not self.compute:
            return common
        version = str(self.version or MINIMUM).encode()
        return [
            *common,
            (b"x-compute-request-id", request_id),
            (_SERVICE_HEADER, b"compute " + version),
            (_COMPUTE_HEADER, version),
            (b"vary", _VARY),
        ]


def _brings_folder(scope: Scope) -> bool:
    if scope["method"] != "POST" or not JOB_SUBMISSION.fullmatch(scope["path"]):
        return False
    return QueryParams(scope.get("query_string", b"")).get("with_folder") == "true"


def route_in(path: str, route: Any) -> str | None:
    """Return the full template of the route that serves ``path``. The route itself lacks its router's prefix."""
    if route is None:
        return None
    for slash in re.finditer("/", path):
        if route.path_regex.match(path[slash.start() :]):
            return f"{path[: slash.start()]}{route.path}"
    return None
