"""The bus within one process. Casts run on the worker pool, and calls in the caller's thread.

A call needs no free worker, so a handler that calls another service cannot deadlock on a full pool. Casts beyond the
pool's size are queued in order.
"""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Mapping
from concurrent.futures import Executor
from typing import Any

from jetbridge.errors import JetbridgeError, MessageTimeout, ServiceUnavailable, UnknownDestination
from jetbridge.journey.spans import HopTracer
from jetbridge.model.context import RequestContext
from jetbridge.model.events import HopKind
from jetbridge.rpc.bus import Handler, Payload, run_handler
from jetbridge.rpc.messages import log_fields, plain_message, sent, target_name, unserved

logger = logging.getLogger(__name__)

DRAIN_SECONDS = 30.0
GRACE_SECONDS = 5.0
"""How long running handlers get after ``DRAIN_SECONDS``. One that waits for another service could take minutes."""


class InProcessBus:
    """Implements ``Bus``.

    ``executor`` runs the casts, and the caller shuts it down. ``hops`` traces every message. ``stop`` waits
    ``drain_seconds`` for accepted messages, drops those still queued, and waits ``grace_seconds`` more for running
    handlers.
    """

    def __init__(
        self,
        executor: Executor,
        hops: HopTracer = HopTracer(),
        *,
        drain_seconds: float = DRAIN_SECONDS,
        grace_seconds: float = GRACE_SECONDS,
    ) -> None:
        self._executor = executor
        self._hops = hops
        self._drain_seconds = drain_seconds
        self._grace_seconds = grace_seconds
        self._handlers: dict[tuple[str, str | None], Mapping[str, Handler]] = {}
        self._condition = threading.Condition()
        self._pending_casts = 0  # casts that were accepted and have not ended
        self._stopping = False
        self._dropping = False
        self._handler_state = threading.local()

    def serve(self, topic: str, methods: Mapping[str, Handler], *, server: str | None = None) -> None:
        with self._condition:
            self._handlers[topic, server] = dict(methods)

    def withdraw(self, topic: str, *, server: str | None = None) -> None:
        with self._condition:
            self._handlers.pop((topic, server), None)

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
        handler = self._handler(topic, method, server)
        message = plain_message(payload, f"{topic}.{method}")
        with self._condition:
            self._refuse_when_stopping(topic, method)
            self._pending_casts += 1
        with sent(self._hops, HopKind.CAST, context, target_name(topic, server), method, message, source) as hop:
            try:
                self._executor.submit(self._run_cast, handler, context, topic, method, message, server, hop.traceparent)
            except RuntimeError as error:  # the pool was shut down before the bus
                self._cast_ended()
                raise ServiceUnavailable(reason=f"No worker takes {topic}.{method}: {error}") from error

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
        """Run the handler in this thread.

        It cannot be interrupted, so ``MessageTimeout`` is raised after a late handler ends. Its reply is lost, as it
        would be over a network.
        """
        handler = self._handler(topic, method, server)
        message = plain_message(payload, f"{topic}.{method}")
        with self._condition:
            self._refuse_when_stopping(topic, method)
        target = target_name(topic, server)
        started = time.monotonic()
        try:
            with sent(self._hops, HopKind.CALL, context, target, method, message, source):
                reply = self._run_handler(handler, context, message, timeout)
        except JetbridgeError:
            raise
        except Exception as error:
            logger.exception("%s of %s failed", method, target, extra=log_fields(context, message))
            raise JetbridgeError(f"{target} failed in {method}: {type(error).__name__}: {error}") from error
        if time.monotonic() - started > timeout:
            raise MessageTimeout(topic=target, method=method, seconds=f"{timeout:g}")
        return plain_message(reply or {}, f"answer of {topic}.{method}")

    def stop(self) -> None:
        """Refuse new messages, and wait for the accepted ones and those that their handlers send.

        After ``drain_seconds``, queued messages are dropped with a warning, and running handlers get ``grace_seconds``
        more.
        """
        with self._condition:
            self._stopping = True
            if self._condition.wait_for(lambda: self._pending_casts == 0, self._drain_seconds):
                return
            self._dropping = True
            logger.warning(
                "Stopping with %d messages unfinished: those that wait for a worker are dropped", self._pending_casts
            )
            self._condition.wait_for(lambda: self._pending_casts == 0, self._grace_seconds)

    def _handler(self, topic: str, method: str, server: str | None) -> Handler:
        with self._condition:
            methods = self._handlers.get((topic, server))
        if methods is None:
            raise unserved(topic, server)
        handler = methods.get(method)
        if handler is None:
            raise UnknownDestination(topic=f"{target_name(topic, server)} with a method {method}")
        return handler

    def _refuse_when_stopping(self, topic: str, method: str) -> None:
        if self._dropping or (self._stopping and not getattr(self._handler_state, "depth", 0)):
            raise ServiceUnavailable(reason=f"The service is stopping: {topic}.{method} was not sent")

    def _run_cast(
        self,
        handler: Handler,
        context: RequestContext,
        topic: str,
        method: str,
        message: dict[str, Any],
        server: str | None,
        traceparent: str | None,
    ) -> None:
        try:
            if self._dropping:
                logger.warning(
                    "Dropped %s to %s", method, target_name(topic, server), extra=log_fields(context, message)
                )
                return
            with self._hops.continued(traceparent):
                self._run_handler(handler, context, message)
        except Exception:
            logger.exception("%s of %s failed", method, target_name(topic, server), extra=log_fields(context, message))
        finally:
            self._cast_ended()

    def _run_handler(
        self, handler: Handler, context: RequestContext, message: dict[str, Any], timeout: float | None = None
    ) -> Payload | None:
        self._handler_state.depth = getattr(self._handler_state, "depth", 0) + 1
        try:
            return run_handler(handler, context, message, timeout)
        finally:
            self._handler_state.depth -= 1

    def _cast_ended(self) -> None:
        with self._condition:
            self._pending_casts -= 1
            if self._pending_casts == 0:
                self._condition.notify_all()
