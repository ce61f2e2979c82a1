"""Picks a guest's reports out of its console log on the host, because a log can have megabytes."""

from __future__ import annotations

import re
from itertools import islice

MAX_LINE_BYTES = 512
MAX_LINES = 1024


def lines_with(console: bytes, prefix: str) -> bytes:
    """Return the first distinct lines that contain ``prefix``, each from there on."""
    found = re.findall(re.escape(prefix.encode()) + b".{0,%d}" % MAX_LINE_BYTES, console)
    return b"\n".join(islice(dict.fromkeys(found), MAX_LINES))
