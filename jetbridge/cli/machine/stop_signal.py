"""Handles the signals that stop a service."""

from __future__ import annotations

import logging
import os
import signal
import sys
from collections.abc import Callable
from queue import Empty, SimpleQueue
from types import FrameType

POLL_SECONDS = 1.0


class StopSignal:
    """Waits for SIGTERM or SIGINT. A second one raises ``KeyboardInterrupt``.

    A signal handler can interrupt the main thread while that holds the lock of a ``threading.Event``, so ``set`` could
    deadlock. ``SimpleQueue.put`` is reentrant (https://docs.python.org/3/library/queue.html#queue.SimpleQueue.put).
    """

    def __init__(self) -> None:
        self._signals: SimpleQueue[int] = SimpleQueue()
        self._stop_requested = False
        signal.signal(signal.SIGTERM, self._handle)
        signal.signal(signal.SIGINT, self._handle)
        signal.signal(signal.SIGHUP, lambda number, frame: self._signals.put(number))

    def wait(self, on_hangup: Callable[[], None] = lambda: None) -> None:
        """Wait for a stop signal, which may have arrived already. Call ``on_hangup`` for each SIGHUP."""
        while True:
            try:
                # Wake regularly: if another thread receives the signal, its handler runs only once this thread does.
                if self._signals.get(timeout=POLL_SECONDS) != signal.SIGHUP:
                    return
            except Empty:
                continue
            on_hangup()

    def _handle(self, number: int, frame: FrameType | None) -> None:
        if self._stop_requested:
            raise KeyboardInterrupt
        self._stop_requested = True
        self._signals.put(number)


def maybe_force_exit(*, at_once: bool) -> None:
    """With ``at_once``, exit immediately. A normal exit would wait for the threads that are still blocked."""
    if not at_once:
        return
    logging.shutdown()
    sys.stdout.flush()
    sys.stderr.flush()
    os._exit(0)
