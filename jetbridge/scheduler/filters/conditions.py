"""Conditions in extra specs, such as ``>= 4``, ``<in> avx`` or ``<or> a100 <or> h100``.

oslo.utils has a similar matcher, but its ``<all-in>`` and its handling of plain text differ from Nova's filters.
"""

from __future__ import annotations

from operator import eq, ge, gt, le, lt, ne

_NUMERIC = {"=": ge, "==": eq, "!=": ne, ">=": ge, "<=": le}
_TEXTUAL = {"s==": eq, "s!=": ne, "s<": lt, "s<=": le, "s>": gt, "s>=": ge}


def satisfies(value: str, condition: str) -> bool:
    """Return whether the value meets the condition. Text without an operator must be equal."""
    match condition.split():
        case ["<or>", *words]:
            return value in words[::2]
        case ["<in>", word, *_]:
            return word in value
        case ["<all-in>", *words] if words:
            return all(word in value for word in words)
        case [operator, word, *_] if operator in _TEXTUAL:
            return bool(_TEXTUAL[operator](value, word))
        case [operator, word, *_] if operator in _NUMERIC:
            try:
                return bool(_NUMERIC[operator](float(value), float(word)))
            except ValueError:
                return False
        case _:
            return value == condition
