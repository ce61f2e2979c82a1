"""Fills the templates of sentences.

| Syntax | Result |
|---|---|
| ``{name}`` | The field's value. Without the field, the template cannot be filled |
| ``{name:time}`` | A time, which stays apart so that each reader can write it in their own zone |
| ``{name:if}`` | Nothing, but the field must be present |
| ``{name:FORMAT}`` | The result of the caller's function for that format |
| ``[first|second]`` | The first alternative that can be filled, or nothing. Brackets do not nest |

Values are never parsed again, so a server's name may contain any of these characters.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from datetime import datetime
from string import Formatter

Value = str | int
Part = str | datetime
Formats = Mapping[str, Callable[[str], list[Part] | None]]

_CHOICE = re.compile(r"\[([^\[\]]*)\]")


def fill(template: str, fields: Mapping[str, Value], formats: Formats) -> list[Part] | None:
    """Return the texts and times of a template, or None if it needs a field that is missing."""
    parts: list[Part] = []
    for number, piece in enumerate(_CHOICE.split(template)):
        is_choice = number % 2 == 1
        if is_choice:
            alternatives = (_fill_piece(each, fields, formats) for each in piece.split("|"))
            parts += next((each for each in alternatives if each is not None), [])
        elif (filled := _fill_piece(piece, fields, formats)) is not None:
            parts += filled
        else:
            return None
    return _merged(parts)


def field_names(template: str) -> set[str]:
    return {name for _, name, _, _ in Formatter().parse(template) if name}


def _fill_piece(piece: str, fields: Mapping[str, Value], formats: Formats) -> list[Part] | None:
    parts: list[Part] = []
    for literal, name, format_name, _ in Formatter().parse(piece):
        parts.append(literal)
        if name is None:
            continue
        if name not in fields or (filled := _formatted(str(fields[name]), format_name, formats)) is None:
            return None
        parts += filled
    return parts


def _formatted(value: str, format_name: str | None, formats: Formats) -> list[Part] | None:
    if not format_name:
        return [value]
    if format_name == "if":
        return []
    if format_name == "time":
        return [datetime.fromisoformat(value)]
    return formats[format_name](value)


def _merged(parts: list[Part]) -> list[Part]:
    """Join adjacent texts."""
    merged: list[Part] = []
    for part in parts:
        if isinstance(part, str) and merged and isinstance(merged[-1], str):
            merged[-1] += part
        elif part:
            merged.append(part)
    return merged
