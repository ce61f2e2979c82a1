"""Undoes what terminals, e-mail and chat do to a token or a link that is copied through them."""

from __future__ import annotations

import re

MAX_CHARACTERS = 65536


def unwrapped(text: str) -> str:
    """Remove line breaks with their quoting or continuation marks, white space and invisible characters."""
    text = re.sub(r"\x1b\[20[01]~", "", text[:MAX_CHARACTERS])  # a terminal's brackets around pasted text
    lines = (line.strip().removesuffix("\\").lstrip("> ") for line in text.splitlines())
    return "".join(each for each in "".join(lines) if each.isprintable() and not each.isspace())
