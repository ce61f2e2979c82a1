"""Shows times in the reader's zone."""

from __future__ import annotations

import re
import sys
from datetime import UTC, datetime

from jetbridge.sentences.times import show_time

_IN_TEXT = re.compile(r"(?<= )(\d{4}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d)?)(?:Z| UTC)(?=[.,:;)]?(?:\s|$))")


def local_time(time: str | datetime, *, exact: bool = False) -> str:
    """Format a time of the API for a sentence. ``exact`` keeps the seconds of a boundary that may be typed back."""
    return show_time(datetime.fromisoformat(time) if isinstance(time, str) else time, exact=exact)


def table_time(time: str | datetime | None, *, exact: bool = False) -> str | None:
    """Format a time for a table. A piped table keeps ISO 8601."""
    if time and sys.stdout.isatty():
        return local_time(time, exact=exact)
    return f"{time.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}" if isinstance(time, datetime) else time


def with_local_times(message: str) -> str:
    """Convert the times in a message of the service, which knows no reader's zone. Quoted values stay as they are."""

    def converted(found: re.Match[str]) -> str:
        try:
            return local_time(found[1], exact=True)
        except ValueError:
            return found[0]

    return _IN_TEXT.sub(converted, message)
