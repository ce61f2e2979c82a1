"""Slows the logins of an address that sends wrong passwords. Nothing is stored about an account, so none is locked."""

from __future__ import annotations

import ipaddress
import math
import threading
import time
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass

from jetbridge.config.settings import Settings
from jetbridge.errors import TooManyLogins

FORGET_SECONDS = 900
MAX_RECORDS = 10_000


@dataclass
class _Failures:
    count: int = 0
    last: float = -math.inf


class LoginThrottle:
    """Delays logins by address. After ``burst`` failures, an address waits ``delay`` seconds after each further one.

    A user who has logged in from an address gets a separate count there. Other people's failures on a shared machine or
    behind a NAT then do not slow that user. A success resets nothing, or an attacker with one account could reset the
    count.
    """

    def __init__(
        self,
        burst: int = Settings.failed_login_burst,
        delay: int = Settings.failed_login_delay,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._burst = burst
        self._delay = delay
        self._clock = clock
        self._addresses: OrderedDict[object, _Failures] = OrderedDict()
        self._users: OrderedDict[object, _Failures] = OrderedDict()
        self._lock = threading.Lock()

    def admit(self, address: str, user: str | None = None) -> None:
        """Call before any password check, even a cached one. Raises ``TooManyLogins``."""
        with self._lock:
            failures = self._recent(address, user)
            if failures.count >= self._burst and (seconds := failures.last + self._delay - self._clock()) > 0:
                raise TooManyLogins(address=address, seconds=math.ceil(seconds), exact_seconds=seconds)

    def has_failures(self, address: str, user: str) -> bool:
        with self._lock:
            return self._recent(address, user).count > 0

    def failed(self, address: str, user: str | None = None) -> None:
        with self._lock:
            failures = self._recent(address, user)
            failures.count, failures.last = failures.count + 1, self._clock()
            if (_source(address), user) not in self._users:
                _remember(self._addresses, _source(address), failures)

    def succeeded(self, address: str, user: str) -> None:
        with self._lock:
            _remember(self._users, (_source(address), user), _Failures())

    def _recent(self, address: str, user: str | None) -> _Failures:
        source = _source(address)
        failures = self._users.get((source, user)) or self._addresses.get(source) or _Failures()
        if self._clock() - failures.last > FORGET_SECONDS + self._delay:
            failures.count = 0
        return failures


def _remember(records: OrderedDict[object, _Failures], key: object, default: _Failures) -> None:
    records.setdefault(key, default)
    records.move_to_end(key)
    if len(records) > MAX_RECORDS:
        records.popitem(last=False)


def _source(address: str) -> str:
    """Return the /64 of an IPv6 address, because one machine can use all of it."""
    if ":" not in address:
        return address
    try:
        parsed = ipaddress.IPv6Address(address)
    except ValueError:
        return address
    return str(parsed.ipv4_mapped or ipaddress.IPv6Network((int(parsed), 64), strict=False))
