"""Threads that belong to one host's session, so that an unresponsive host occupies no shared worker."""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable
from concurrent.futures import Executor, Future
from functools import partial
from typing import Any, TypeVar

T = TypeVar("T")


class BoundedExecutor(Executor):
    """Runs work on at most ``limit`` threads. Unlike a pool it keeps no idle thread, which matters with many hosts.

    With ``parent``, it borrows the threads of that executor. That suits only work that never waits for the host.
    """

    def __init__(self, limit: int, name: str, parent: Executor | None = None) -> None:
        self._limit, self._name, self._parent = limit, name, parent
        self._queue: deque[tuple[Future[Any], Callable[[], Any]]] = deque()
        self._threads = 0  # this includes those that ``parent`` has yet to provide
        self._running = 0
        self._closed = False
        self._changed = threading.Condition()

    def submit(self, fn: Callable[..., T], /, *args: Any, **kwargs: Any) -> Future[T]:
        """Raises ``RuntimeError`` after ``shutdown``."""
        future: Future[T] = Future()
        with self._changed:
            if self._closed:
                raise RuntimeError("the session has ended")
            self._queue.append((future, partial(fn, *args, **kwargs)))
            if self._threads < self._limit:
                self._threads += 1
                if self._parent is None:
                    threading.Thread(target=self._work, name=self._name, daemon=True).start()
                else:
                    self._parent.submit(self._work)
        return future

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = True) -> None:
        """Queued work is always dropped. The database records it, and the next session runs it."""
        with self._changed:
            self._closed = True
            while self._queue:
                self._queue.pop()[0].cancel()
            if wait:
                self._changed.wait_for(lambda: not self._running)

    def _work(self) -> None:
        while True:
            with self._changed:
                if not self._queue:
                    self._threads -= 1
                    return
                future, work = self._queue.popleft()
                self._running += 1
            if future.set_running_or_notify_cancel():
                try:
                    future.set_result(work())
                except BaseException as error:  # noqa: BLE001 - this includes LinkLost
                    future.set_exception(error)
            with self._changed:
                self._running -= 1
                self._changed.notify_all()
