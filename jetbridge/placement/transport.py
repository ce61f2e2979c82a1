"""Sends Placement requests with safe retries, tracing and error translation."""

from __future__ import annotations

import json
import logging
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, TypeVar
from urllib.parse import quote, urlencode

from keystoneauth1 import exceptions
from keystoneauth1.adapter import Adapter
from requests import Response

from jetbridge.db.url import without_password, without_passwords
from jetbridge.errors import PlacementUnavailable
from jetbridge.journey.spans import HopTracer
from jetbridge.model.context import RequestContext
from jetbridge.model.events import HopKind

logger = logging.getLogger(__name__)

RETRY_SECONDS = 10.0
"""How long to retry failed connections. It exceeds the restart time of the embedded Placement."""
PAUSE_SECONDS = 0.2
TARGET = "placement"

T = TypeVar("T")


@dataclass(frozen=True)
class Caller:
    """The calling service, request and server, for tracing and for Placement's log."""

    source: str = "jetbridge"
    request_id: str | None = None
    server: str | None = None

    @classmethod
    def of(cls, source: str, context: RequestContext | None, server: str | None = None) -> Caller:
        return cls(source, context.request_id if context else None, server)


@dataclass(frozen=True)
class PlacementResponse:
    """A response from the Placement at ``url``. ``request`` is the method and path; ``body`` is the JSON, or None."""

    url: str
    request: str
    status_code: int
    body: Any
    response: Response = field(repr=False)

    @classmethod
    def of(cls, response: Response, url: str) -> PlacementResponse:
        path = str(response.request.path_url).partition("?")[0]
        try:
            body = response.json()
        except (ValueError, RecursionError):
            body = None
        return cls(url, f"{response.request.method} {path}", response.status_code, body, response)

    def read(self, take: Callable[[Any], T]) -> T:
        """Return ``take(body)``. Raises ``PlacementUnavailable`` if the body has an unexpected structure."""
        try:
            return take(self.body)
        except KeyError as error:
            raise self.not_understood(f"its answer to {self.request} has no {error}") from error
        except (TypeError, AttributeError) as error:
            raise self.not_understood(f"its answer to {self.request} has another form: {self._excerpt}") from error

    def require_object(self) -> None:
        """Raise ``PlacementUnavailable`` unless the body is a JSON object."""
        if not isinstance(self.body, dict):
            raise self.not_understood(self._excerpt)

    def not_understood(self, reason: str) -> PlacementUnavailable:
        return PlacementUnavailable(url=self.url, reason=f"the endpoint is not a Placement service: {reason}")

    @property
    def text(self) -> str:
        """The body as text. Use it only for errors: without a charset, requests scans the whole body to guess one."""
        return self.response.text

    @property
    def _excerpt(self) -> str:
        return " ".join(self.text.split())[:100]


@dataclass(frozen=True)
class Transport:
    """A thread-safe sender of Placement requests.

    Failed connections are retried for ``retry_seconds`` seconds, or until ``stopping`` is set. ``timeout`` is the response
    timeout in seconds; None uses that of the adapter's session.
    """

    adapter: Adapter
    hops: HopTracer = field(default_factory=HopTracer)
    monotonic: Callable[[], float] = time.monotonic
    pause: Callable[[float], None] = time.sleep
    retry_seconds: float = RETRY_SECONDS
    timeout: float | None = None
    stopping: threading.Event = field(default_factory=threading.Event)

    @property
    def url(self) -> str:
        """The endpoint for messages, without its password."""
        return without_password(self.adapter.endpoint_override or "[placement]auth_url's catalog")

    def request(
        self,
        caller: Caller,
        method: str,
        path: str,
        *,
        query: Mapping[str, str | Sequence[str]] | None = None,
        body: object = None,
        microversion: str | None = None,
    ) -> PlacementResponse:
        """Send a request and return the response. ``path`` must be quoted. A 200 response has a JSON object as body.

        Raises ``PlacementUnavailable`` without a response, and for 401, 403 and 5xx. A request whose connection broke
        is sent again, so callers must tolerate a repeated write.
        """
        target = f"{path}?{urlencode(query, doseq=True, safe=':,!')}" if query else path
        with self.hops.span(
            HopKind.REST, caller.source, TARGET, f"{method} {path}", request_id=caller.request_id, server=caller.server
        ) as hop:
            if query:
                hop.attributes.update(
                    {name: value if isinstance(value, str) else " ".join(value) for name, value in query.items()}
                )
            response = self._send_with_retries(caller, method, target, body, microversion)
            hop.attributes["status"] = str(response.status_code)
            return response

    def _send_with_retries(
        self, caller: Caller, method: str, target: str, body: object, microversion: str | None
    ) -> PlacementResponse:
        limit = self.monotonic() + self.retry_seconds
        while True:
            try:
                response: Response = self.adapter.request(
                    target,
                    method,
                    data=None if body is None else json.dumps(body),
                    headers={"Content-Type": "application/json", "Accept": "application/json"},
                    global_request_id=caller.request_id,
                    log=False,
                    microversion=microversion or self.adapter.default_microversion,
                    **({} if self.timeout is None else {"timeout": self.timeout}),
                )
            except (exceptions.ConnectFailure, exceptions.UnknownConnectionError) as error:
                if self.monotonic() >= limit or self.stopping.is_set():
                    raise PlacementUnavailable(url=self.url, reason=_reason(error)) from error
                logger.debug("Placement at %s: %s; retrying", self.url, _reason(error))
                self.pause(PAUSE_SECONDS)
                continue
            except (exceptions.ClientException, OSError, ValueError) as error:
                # keystoneauth does not wrap some errors of bad options, such as a missing cafile or an invalid host
                # name.
                raise PlacementUnavailable(url=self.url, reason=_reason(error)) from error
            reply = PlacementResponse.of(response, self.url)
            if reply.status_code >= 500 or reply.status_code in (401, 403):
                hint = "; its user needs the roles admin and service" if reply.status_code == 403 else ""
                raise PlacementUnavailable(url=self.url, reason=f"{reply.status_code} {detail_of(reply)}{hint}")
            if reply.status_code == 200:
                reply.require_object()
            return reply


def error_of(response: PlacementResponse) -> tuple[str, str]:
    """Return an error response's code and detail, or "" and its text if it is not in Placement's format."""
    try:
        error: Mapping[str, Any] = response.body["errors"][0]
        return str(error.get("code", "")), " ".join(str(error.get("detail", "")).split())
    except (LookupError, TypeError, AttributeError):
        return "", response.text.strip()[:300]


def detail_of(response: PlacementResponse) -> str:
    return error_of(response)[1]


def quoted(text: str) -> str:
    """Quote text as one path segment."""
    return quote(text, safe="")


def _reason(error: Exception) -> str:
    """Return the innermost OS error. The libraries' own messages include the URL, which may hold a password."""
    cause: BaseException | None = error
    detail = None
    while cause is not None:
        if isinstance(cause, OSError) and cause.errno is not None and cause.strerror:
            detail = cause.strerror
        elif isinstance(cause, TimeoutError):
            detail = "timed out"
        cause = cause.__cause__ or cause.__context__
    if detail is not None:
        return detail[:1].lower() + detail[1:] if detail[1:2].islower() else detail
    return without_passwords((str(error).splitlines() or [type(error).__name__])[0])
