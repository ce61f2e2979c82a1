"""Runs password checks. A throttled client waits without holding a thread."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

import anyio
from anyio import CapacityLimiter, to_thread

from jetbridge.errors import TooManyLogins

T = TypeVar("T")

MAX_WAIT_SECONDS = 10.0


async def run_throttled(login: Callable[[], T], threads: CapacityLimiter) -> T:
    """Run ``login`` in a thread as soon as the throttle allows it. Raises ``TooManyLogins`` instead of a long wait."""
    deadline = anyio.current_time() + MAX_WAIT_SECONDS
    while True:
        try:
            return await to_thread.run_sync(login, limiter=threads)
        except TooManyLogins as error:
            if anyio.current_time() + error.facts["exact_seconds"] > deadline:
                raise
            await anyio.sleep(error.facts["exact_seconds"])
