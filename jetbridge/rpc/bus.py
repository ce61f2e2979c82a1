"""The interface by which services exchange casts and calls. ``payloads.py`` lists the topics and methods.

A message to the topic ``compute`` names its host as ``server``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextvars import ContextVar
from typing import Any, Protocol

from jetbridge.model.context import RequestContext

Payload = Mapping[str, Any]
Handler = Callable[[RequestContext, Any], Payload | None]
"""Takes the payload type that ``payloads.METHODS`` declares for its method."""

reply_timeout: ContextVar[float | None] = ContextVar("reply_timeout")
"""In a handler: how many seconds the sender waits for the reply, or None if the message is a cast."""


def run_handler(handler: Handler, context: RequestContext, payload: Payload, timeout: float | None) -> Payload | None:
    token = reply_timeout.set(timeout)
    try:
        return handler(context, payload)
    finally:
        reply_timeout.reset(token)


class Bus(Protocol):
    """A message bus. ``source`` names the sending service in the request's trace."""

    def serve(self, topic: str, methods: Mapping[str, Handler], *, server: str | None = None) -> None:
        """Register a service's handlers, for one host if ``server`` is given."""
        ...

    def withdraw(self, topic: str, *, server: str | None = None) -> None: ...

    def cast(
        self,
        context: RequestContext,
        topic: str,
        method: str,
        payload: Payload,
        *,
        source: str,
        server: str | None = None,
    ) -> None:
        """Send a message without waiting for its handler. Raises ``UnknownDestination`` if no service has the topic."""
        ...

    def call(
        self,
        context: RequestContext,
        topic: str,
        method: str,
        payload: Payload,
        *,
        source: str,
        server: str | None = None,
        timeout: float = 60.0,
    ) -> Payload:
        """Send a message and return the reply. Raises ``MessageTimeout`` after ``timeout`` seconds.

        A ``JetbridgeError`` from the handler is raised here with the same class.
        """
        ...

    def stop(self) -> None:
        """Refuse new messages and wait for the running handlers."""
        ...
