"""The time for which its flavor, or an administrator, lets a server hold its devices."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from jetbridge.model.flavor import Flavor
from jetbridge.model.server import Server

LIMIT_KEY = "jetbridge:time_limit"
MAX_KEY = "jetbridge:time_limit_max"
MAX_SECONDS = 3650 * 86400
DURATION_SYNTAX = "a duration such as 90m, 8h or 2d12h, of at most 3650d"

_UNITS = {"d": 86400, "h": 3600, "m": 60, "s": 1}
_SPELLINGS = {
    7 * 86400: "w|wks?|weeks?",
    86400: "d|days?",
    3600: "h|hrs?|hours?",
    60: "m|mins?|minutes?",
    1: "s|secs?|seconds?",
}
# A comma before three digits may separate thousands, so it is not read as a decimal comma.
_NUMBER = r"[0-9]{1,9}(?:\.[0-9]{1,6}|,[0-9]{1,2})?"
_DURATION = re.compile("".join(f"(?:({_NUMBER}) ?(?:{names})(?:,? )?)?" for names in _SPELLINGS.values()))
_MONTHS_OR_MINUTES = re.compile(f"{_NUMBER} ?M")


def parse_duration(text: str) -> int | None:
    """Return the seconds of a duration such as 90m, 1.5 H or 2 days 12 hours, or None if it is invalid."""
    text = " ".join(text.split())
    match = _DURATION.fullmatch(text.lower())
    if match is None or _MONTHS_OR_MINUTES.fullmatch(text):
        return None
    counts = (float(count.replace(",", ".")) for count in match.groups("0"))
    seconds = round(sum(count * size for count, size in zip(counts, _SPELLINGS, strict=True)))
    return seconds if 0 < seconds <= MAX_SECONDS else None


def format_duration(seconds: int) -> str:
    text = ""
    for unit, size in _UNITS.items():
        count, seconds = divmod(seconds, size)
        text += f"{count}{unit}" if count else ""
    return text or "0s"


def limit_seconds(flavor: Flavor) -> int | None:
    return parse_duration(flavor.extra_specs.get(LIMIT_KEY, ""))


def has_limit(server: Server) -> bool:
    return server.time_limit_seconds is not None or limit_seconds(server.flavor) is not None


@dataclass(frozen=True)
class Timer:
    """Runs from the server's first claim. The deadline follows the current flavor, so a resize or revert changes it."""

    started_at: datetime
    extended_seconds: int = 0
    extended_for: str | None = None
    """The flavorid for which the extension was granted. Under any other flavor it ends at that flavor's maximum."""
    own_limit: int | None = None
    """The seconds that an administrator has set for this server. The shorter limit applies, and only they can extend."""

    def deadline(self, flavor: Flavor) -> datetime | None:
        limit = min(filter(None, (limit_seconds(flavor), self.own_limit)), default=None)
        return None if limit is None else self.started_at + timedelta(seconds=limit + self._extension(flavor))

    def has_ended(self, flavor: Flavor, now: datetime) -> bool:
        deadline = self.deadline(flavor)
        return deadline is not None and deadline <= now

    def extendable_seconds(self, flavor: Flavor, site_allows: int = 0) -> int:
        """Return the time that the owner can still add. A flavor's maximum wins over the seconds of ``site_allows``."""
        total = _max_extension(flavor) if MAX_KEY in flavor.extra_specs else site_allows
        return 0 if self.own_limit else max(total - self._extension(flavor), 0)

    def extended(self, flavor: Flavor, seconds: int) -> Timer:
        return replace(self, extended_seconds=self._extension(flavor) + seconds, extended_for=flavor.flavorid)

    def _extension(self, flavor: Flavor) -> int:
        if flavor.flavorid == self.extended_for:
            return self.extended_seconds
        return min(self.extended_seconds, _max_extension(flavor))


def _max_extension(flavor: Flavor) -> int:
    total = parse_duration(flavor.extra_specs.get(MAX_KEY, "")) or 0
    return max(total - (limit_seconds(flavor) or 0), 0)
