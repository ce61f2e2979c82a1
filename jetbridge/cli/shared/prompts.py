"""Asks the user for a password or for consent."""

from __future__ import annotations

import sys
from collections.abc import Callable
from contextlib import suppress
from typing import TypeVar

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.output import note

T = TypeVar("T")


def read_password(prompt: str, *, new: bool) -> str:
    """Prompt on a terminal, twice for a new password. Otherwise read a line of standard input."""
    if sys.stdin.isatty():
        return str(typer.prompt(prompt, hide_input=True, confirmation_prompt=new, err=True))
    return sys.stdin.readline().removeprefix("\ufeff").rstrip("\r\n")


def read_pasted(prompt: str, parse: Callable[[str], T]) -> T:
    """Read lines of standard input until ``parse`` accepts them, since a pasted secret may be wrapped.

    Later lines stay unread. On a terminal, an empty line ends the input. Raises ``Invalid``.
    """
    from jetbridge.errors import Invalid
    from jetbridge.formats.pasted import MAX_CHARACTERS

    is_terminal, text = sys.stdin.isatty(), ""
    if is_terminal:
        typer.echo(f"{prompt}: ", nl=False, err=True)
    while len(text) < MAX_CHARACTERS and (line := sys.stdin.readline(MAX_CHARACTERS)):
        text += line
        with suppress(Invalid):
            return parse(text)
        if is_terminal and not line.strip():
            break
        if is_terminal and text == line:
            note("that is not all of it. Paste the rest, or press Enter")
    return parse(text)


def confirm(yes: bool, otherwise: str, question: str = "Continue?") -> None:
    """Exit with the message ``otherwise`` unless the user agrees."""
    if not yes and not sys.stdin.isatty():
        raise no_terminal(otherwise)
    if not yes and not typer.confirm(f"\n{question}"):
        note(otherwise)
        raise typer.Exit(1)


def consents(question: str, yes: bool, otherwise: str) -> bool:
    """Ask about someone else's work, data or access. Without a terminal, exit with ``otherwise`` unless ``yes``."""
    if not yes and not sys.stdin.isatty():
        raise no_terminal(otherwise)
    return yes or typer.confirm(question, err=True)


def no_terminal(otherwise: str) -> CliError:
    return CliError(f"{otherwise}: there is no terminal to confirm on. Add --yes", USAGE)


def agrees(question: str, yes: bool = False, *, default: bool = True) -> bool:
    """Ask about a harmless step. The answer is yes with ``yes``, or without a terminal. Enter gives ``default``."""
    return yes or not sys.stdin.isatty() or typer.confirm(question, default=default, err=True)
