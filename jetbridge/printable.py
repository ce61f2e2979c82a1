"""Which text can be shown as it is."""

from __future__ import annotations

import unicodedata


def is_printable(text: str) -> bool:
    """Like ``str.isprintable``, but also true for other spaces, such as U+3000 of a Japanese keyboard."""
    return text.isprintable() or all(char.isprintable() or unicodedata.category(char) == "Zs" for char in text)
