"""Punctuation and case, for a text that becomes part of a longer one. A message keeps its fields."""

from __future__ import annotations

from jetbridge.sentences.message import styled


def closed(text: str) -> str:
    """Return the text with the end of a sentence."""
    return styled("closed", text)


def unclosed(text: str) -> str:
    """Return the text without a final period."""
    return styled("unclosed", text)


def capitalized(text: str) -> str:
    return styled("capitalized", text)


def as_clause(sentence: str) -> str:
    """Return a sentence that begins with an ordinary word, for the middle of another."""
    return unclosed(sentence[:1].lower() + sentence[1:])


def with_fix(cause: str, fix: str) -> str:
    """Return the message of a cause and its fix, which may be empty."""
    return f"{closed(cause)} {capitalized(fix)}" if fix else cause
