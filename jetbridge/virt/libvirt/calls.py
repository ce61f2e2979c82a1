"""Blocking calls with deadlines: libvirt has no timeouts of its own."""

from __future__ import annotations

import queue
import threading
from collections.abc import Callable
from concurrent.futures import Future
from typing import Any, TypeVar

from jetbridge.errors import CallStillRunning, HypervisorError

T = TypeVar("T")


class CallPool:
    """Runs at most ``threads`` calls at a time, in daemon threads, so that a hung call cannot block process exit."""

    def __init__(self, host: str, threads: int) -> None:
        self._host = host
        self._limit = threads
        self._queue: queue.SimpleQueue[tuple[Future[Any], Callable[[], Any]] | None] = queue.SimpleQueue()
        self._idle = threading.Semaphore(0)
        self._lock = threading.Lock()
        self._threads = 0

    def run(self, operation: str, function: Callable[[], T], seconds: float) -> T:
        """Run ``function`` in a pool thread, and return its result or raise its error.

        Raises ``HypervisorError`` naming ``operation`` after ``seconds``. A call that has not started by then is
        cancelled. One that has may still take effect, and raises ``CallStillRunning``.
        """
        future: Future[T] = Future()
        self._queue.put((future, function))
        self._add_thread()
        try:
            return future.result(seconds)
        except TimeoutError:
            if future.done() and not future.cancelled():
                return future.result()  # it just finished, or the call itself raised TimeoutError
            if not future.cancel():
                raise CallStillRunning(operation=operation, host=self._host, seconds=f"{seconds:g}") from None
            reason = f"no answer within {seconds:g} s: {self._limit} earlier calls are still waiting"
            raise HypervisorError(operation=operation, host=self._host, reason=reason) from None

    def close(self) -> None:
        """Let the threads exit after their current call, without waiting for them."""
        with self._lock:
            for _ in range(self._threads):
                self._queue.put(None)

    def _add_thread(self) -> None:
        if self._idle.acquire(blocking=False):
            return
        with self._lock:
            if self._threads >= self._limit:
                return
            self._threads += 1
            name = f"libvirt-{self._host}-{self._threads}"
        threading.Thread(target=self._work, name=name, daemon=True).start()

    def _work(self) -> None:
        while (item := self._queue.get()) is not None:
            future, function = item
            if future.set_running_or_notify_cancel():
                try:
                    result = function()
                except BaseException as error:  # noqa: BLE001 - raised again by the caller's thread
                    future.set_exception(error)
                else:
                    future.set_result(result)
            del item, future, function
            self._idle.release()
