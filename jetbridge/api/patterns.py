"""Validates the regular expressions in list filters."""

from __future__ import annotations

from jetbridge import limits
from jetbridge.db.server_filter import name_matcher
from jetbridge.errors import Invalid


def check_pattern(parameter: str, text: str | None) -> str | None:
    """Return ``text`` if it is a valid pattern. Raises ``Invalid``."""
    if text is not None:
        if len(text) > (maximum := limits.NAME_PATTERN.maximum):
            raise Invalid(f"The query parameter {parameter!r} is longer than {maximum} characters: shorten it.")
        name_matcher(text)
    return text
