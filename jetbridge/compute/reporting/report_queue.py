"""Runs the hosts' reports a few at a time, so that a starting fleet leaves threads for servers."""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial

from jetbridge.errors import JetbridgeError

logger = logging.getLogger(__name__)

_Item = tuple[str, Callable[[], None]]

MAX_CONCURRENT_REPORTS = 2
PROGRESS_LINES = 10
"""The number of progress lines logged when at least ``MIN_HOSTS_FOR_PROGRESS`` hosts report at once."""
MIN_HOSTS_FOR_PROGRESS = 20


class ReportQueue:
    """A queue with at most one waiting report per key. ``background`` runs a task on the process's pool."""

    def __init__(self, background: Callable[[Callable[[], None]], None], at_once: int = MAX_CONCURRENT_REPORTS) -> None:
        self._background = background
        self._max_concurrent = at_once
        self._lock = threading.Lock()
        self._waiting: dict[str, Callable[[], None]] = {}
        self._running: set[str] = set()
        self._rerun: dict[str, Callable[[], None]] = {}
        self._idle = threading.Condition(self._lock)
        self._pause_count = 0
        self._requested = 0
        self._done = 0

    def submit(self, key: str, work: Callable[[], None]) -> None:
        """Queue ``work``. It replaces waiting work of the same key. If the key is running, it runs again afterwards."""
        with self._lock:
            if key in self._running:
                self._rerun[key] = work
                return
            if key not in self._waiting:
                self._requested += 1
            self._waiting[key] = work
            items = self._take_ready()
        self._submit(items)

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Start no reports inside this block, so that a large fleet finishes starting sooner. Requests stay queued."""
        with self._lock:
            self._pause_count += 1
        try:
            yield
        finally:
            with self._lock:
                self._pause_count -= 1
                items = self._take_ready()
            self._submit(items)

    def wait_until_idle(self, timeout: float | None = None) -> bool:
        """Wait until the queue is idle. Return False on timeout."""
        with self._idle:
            return self._idle.wait_for(lambda: not self._waiting and not self._running, timeout)

    def _take_ready(self) -> list[_Item]:
        """Return the items that may start now, and mark them as running."""
        items: list[_Item] = []
        while self._waiting and not self._pause_count and len(self._running) < self._max_concurrent:
            key = next(iter(self._waiting))
            self._running.add(key)
            items.append((key, self._waiting.pop(key)))
        return items

    def _submit(self, items: list[_Item]) -> None:
        for item in items:
            self._background(partial(self._run, *item))

    def _run(self, key: str, work: Callable[[], None]) -> None:
        """Run one item. Submit the next as a new task, so that the pool can serve other work in between."""
        try:
            work()
        except JetbridgeError as error:
            logger.warning("The report of %s to Placement failed: %s", key, error)
        except Exception:
            logger.exception("The report of %s to Placement failed", key)
        with self._lock:
            self._running.discard(key)
            if key in self._rerun:
                self._waiting.setdefault(key, self._rerun.pop(key))
                self._requested += 1
            self._done += 1
            self._log_progress()
            items = self._take_ready()
            if not self._waiting and not self._running:
                self._requested = self._done = 0
            self._idle.notify_all()
        self._submit(items)

    def _log_progress(self) -> None:
        step = max(self._requested // PROGRESS_LINES, 1)
        if self._requested >= MIN_HOSTS_FOR_PROGRESS and (self._done % step == 0 or self._done == self._requested):
            logger.info("%d of %d hosts have reported their providers to Placement", self._done, self._requested)
