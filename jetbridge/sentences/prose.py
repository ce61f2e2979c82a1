"""Punctuation and case, for a text that becomes part of a longer one."""

from __future__ import annotations


def closed(text: str) -> str:
    """Return the text with the end of a sentence."""
    return text if text.endswith((".", "?")) else f"{text}."


def unclosed(text: str) -> str:
    """Return the text without a final period."""
    return text.removesuffix(".")


def capitalized(text: str) -> str:
    return text[:1].upper() + text[1:]


def as_clause(sentence: str) -> str:
    """Return a sentence that begins with an ordinary word, for the middle of another."""
    return unclosed(sentence[:1].lower() + sentence[1:])


def with_fix(cause: str, fix: str) -> str:
    """Return the message of a cause and its fix, which may be empty."""
    return f"{closed(cause)} {capitalized(fix)}" if fix else cause
