"""A bus wrapper that runs the handlers of one joined host on the threads of its session."""

from __future__ import annotations

import logging
import threading
from collections.abc import Mapping
from concurrent.futures import CancelledError, Executor
from contextvars import copy_context
from functools import partial
from typing import Any

from jetbridge.errors import MessageTimeout, ServiceUnavailable
from jetbridge.model.context import RequestContext
from jetbridge.rpc.bus import Bus, Handler, Payload, reply_timeout
from jetbridge.virt.connection import LinkLost

logger = logging.getLogger(__name__)

MAX_CALLERS, CALLER_WAIT_SECONDS = 4, 5.0
"""How many shared threads may wait for one host's replies, and how long a further caller waits for a free slot."""


class SessionBus:
    """Implements ``Bus``. Calls have their own threads, so that they do not wait behind builds."""

    def __init__(self, bus: Bus, host: str, casts: Executor, calls: Executor) -> None:
        self._bus, self._host, self._casts, self._calls = bus, host, casts, calls
        self._callers = threading.Semaphore(MAX_CALLERS)
        self.withdraw, self.cast, self.call, self.stop = bus.withdraw, bus.cast, bus.call, bus.stop

    def serve(self, topic: str, methods: Mapping[str, Handler], *, server: str | None = None) -> None:
        wrapped = {name: partial(self._handle, name, each) for name, each in methods.items()}
        self._bus.serve(topic, wrapped, server=server)

    def _handle(self, name: str, handler: Handler, context: RequestContext, payload: Any) -> Payload | None:
        if (timeout := reply_timeout.get()) is not None:
            return self._call(name, handler, context, payload, timeout)
        self._cast(name, handler, context, payload)
        return None

    def _cast(self, name: str, handler: Handler, context: RequestContext, payload: Any) -> None:
        def run() -> None:
            try:
                handler(context, payload)
            except Exception:
                logger.exception("%s of host %s failed", name, self._host, extra={"request_id": context.request_id})

        try:
            self._casts.submit(copy_context().run, run)
        except RuntimeError:
            logger.info("Host %s has lost its link. Its next session handles %s", self._host, name)

    def _call(
        self, name: str, handler: Handler, context: RequestContext, payload: Any, timeout: float
    ) -> Payload | None:
        if not self._callers.acquire(timeout=CALLER_WAIT_SECONDS):
            raise ServiceUnavailable(f"Host {self._host} has not answered earlier requests yet. Retry later.")
        try:
            try:
                reply = self._calls.submit(copy_context().run, handler, context, payload)
            except RuntimeError:
                raise LinkLost from None
            return reply.result(timeout)
        except TimeoutError:
            reply.cancel()
            raise MessageTimeout(topic=f"compute:{self._host}", method=name, seconds=f"{timeout:.0f}") from None
        except (LinkLost, CancelledError):
            raise ServiceUnavailable(f"The link to host {self._host} was lost. Retry when it is back.") from None
        finally:
            self._callers.release()
