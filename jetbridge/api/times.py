"""Parses timestamps in requests."""

from __future__ import annotations

import re
from datetime import datetime

from jetbridge.errors import Invalid
from jetbridge.model.times import read_time

_LOST_PLUS = re.compile(r"(?<=[0-9]T)([0-9:.]+) (?=[0-9]{2}(:?[0-9]{2})?$)")
"""An unescaped plus sign in a query arrives as a space."""


def parse_time(parameter: str, text: str | None, *, slashes: bool = False) -> datetime | None:
    """Parse a query parameter into naive UTC. A time without a zone is taken as UTC. Raises ``Invalid``.

    OpenStack's APIs refuse a date with ``slashes``.
    """
    if text is None:
        return None
    try:
        iso = _LOST_PLUS.sub(r"\1+", text.strip())
        return read_time(iso.replace("/", "-") if slashes else iso)
    except ValueError as error:
        raise Invalid(f"Invalid value {text!r} for the query parameter {parameter!r}: {error}.") from None
