"""Remembers the names of Keystone's users, so that a list of servers rarely waits for Keystone."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable

from jetbridge.errors import ServiceUnavailable

logger = logging.getLogger(__name__)

FRESH_SECONDS = 3600
LOOKUPS_PER_MINUTE = 50
MAX_NAMES = 10_000


class NameCache:
    """``look_up`` returns a user's name, or None for a deleted user. It raises ``ServiceUnavailable``."""

    def __init__(self, look_up: Callable[[str], str | None], clock: Callable[[], float] = time.monotonic) -> None:
        self._look_up, self._clock = look_up, clock
        self._names: dict[str, tuple[str | None, float]] = {}
        self._lookups_left, self._refill_at = 0, 0.0
        self._lock = threading.Lock()

    def remember(self, user_id: str, name: str | None) -> None:
        with self._lock:
            self._names.pop(user_id, None)
            self._names[user_id] = name, self._clock() + FRESH_SECONDS
            if len(self._names) > MAX_NAMES:
                del self._names[next(iter(self._names))]

    def get(self, user_id: str) -> str | None:
        """Return the last known name. A failure ends this minute's lookups."""
        name, fresh_until = self._names.get(user_id, (None, 0.0))
        if self._clock() < fresh_until or not self._take_lookup():
            return name
        try:
            name = self._look_up(user_id) or name
        except ServiceUnavailable as error:
            logger.warning("Could not read the name of user %s, so its ID is shown: %s", user_id, error)
            self._lookups_left = 0
        else:
            self.remember(user_id, name)
        return name

    def _take_lookup(self) -> bool:
        with self._lock:
            if self._clock() >= self._refill_at:
                self._lookups_left, self._refill_at = LOOKUPS_PER_MINUTE, self._clock() + 60
            self._lookups_left -= 1
            return self._lookups_left >= 0
