"""Parses timestamps in requests."""

from __future__ import annotations

import re
from datetime import datetime

from jetbridge.errors import Invalid
from jetbridge.model.times import read_time

_LOST_PLUS = re.compile(r"(?<=[0-9]T)([0-9:.]+) (?=[0-9]{2}(:?[0-9]{2})?$)")
"""An unescaped plus sign in a query arrives as a space."""


def parse_time(parameter: str, text: str | None) -> datetime | None:
    """Parse a query parameter into naive UTC. A time without a zone is taken as UTC. Raises ``Invalid``."""
    if text is None:
        return None
    try:
        return read_time(_LOST_PLUS.sub(r"\1+", text.strip()))
    except ValueError as error:
        raise Invalid(f"Invalid value {text!r} for the query parameter {parameter!r}: {error}.") from None
