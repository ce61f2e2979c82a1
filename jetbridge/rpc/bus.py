"""The interface by which services exchange casts and calls. ``payloads.py`` lists the topics and methods.

A message to the topic ``compute`` names its host as ``server``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Protocol

from jetbridge.model.context import RequestContext

Payload = Mapping[str, Any]
Handler = Callable[[RequestContext, Any], Payload | None]
"""Takes the payload type that ``payloads.METHODS`` declares for its method."""


class Bus(Protocol):
    """``source`` in every call names the sending service, for the journey of the request."""

    def serve(self, topic: str, methods: Mapping[str, Handler], *, server: str | None = None) -> None:
        """Register the handlers of a service; with ``server``, of that one host's."""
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
        """Returns at once. Raises ``UnknownDestination`` when nobody serves the topic."""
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
        """Waits for the answer. An error of the handler is raised here with its class, when it is
        a ``JetbridgeError``; ``MessageTimeout`` after ``timeout`` seconds."""
        ...

    def stop(self) -> None:
        """Refuse new messages, let running handlers end, return."""
        ...
