"""The time for which a flavor lets a server hold its devices."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime, timedelta

from jetbridge.model.flavor import Flavor

LIMIT_KEY = "jetbridge:time_limit"
MAX_KEY = "jetbridge:time_limit_max"
MAX_SECONDS = 3650 * 86400
DURATION_SYNTAX = "a duration such as 90m, 8h or 2d12h, of at most 3650d"

_UNITS = {"d": 86400, "h": 3600, "m": 60, "s": 1}
_DURATION = re.compile("".join(f"(?:([0-9]{{1,9}}){unit})?" for unit in _UNITS))


def parse_duration(text: str) -> int | None:
    """Return the seconds of a duration, or None if it is invalid."""
    match = _DURATION.fullmatch(text)
    if match is None:
        return None
    seconds = sum(int(count) * size for count, size in zip(match.groups("0"), _UNITS.values(), strict=True))
    return seconds if 0 < seconds <= MAX_SECONDS else None


def format_duration(seconds: int) -> str:
    text = ""
    for unit, size in _UNITS.items():
        count, seconds = divmod(seconds, size)
        text += f"{count}{unit}" if count else ""
    return text or "0s"


def limit_seconds(flavor: Flavor) -> int | None:
    return parse_duration(flavor.extra_specs.get(LIMIT_KEY, ""))


@dataclass(frozen=True)
class Timer:
    """Runs from the server's first claim. The deadline follows the current flavor, so a resize or revert changes it."""

    started_at: datetime
    extended_seconds: int = 0

    def deadline(self, flavor: Flavor) -> datetime | None:
        limit = limit_seconds(flavor)
        return None if limit is None else self.started_at + timedelta(seconds=limit + self.extended_seconds)

    def extendable_seconds(self, flavor: Flavor) -> int:
        """Return the time that the owner can still add."""
        total = parse_duration(flavor.extra_specs.get(MAX_KEY, "")) or 0
        return max(total - (limit_seconds(flavor) or 0) - self.extended_seconds, 0)
