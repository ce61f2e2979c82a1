"""Asks the user for a password or for consent."""

from __future__ import annotations

import sys

import typer

from jetbridge.cli.failures import USAGE, CliError
from jetbridge.cli.output import note


def read_password(prompt: str, *, new: bool) -> str:
    """Prompt on a terminal, twice for a new password. Otherwise read a line of standard input."""
    if sys.stdin.isatty():
        return str(typer.prompt(prompt, hide_input=True, confirmation_prompt=new, err=True))
    return sys.stdin.readline().removeprefix("\ufeff").rstrip("\r\n")


def confirm(yes: bool, otherwise: str, question: str = "Continue?") -> None:
    """Exit with the message ``otherwise`` unless the user agrees."""
    if not yes and not sys.stdin.isatty():
        raise CliError(f"{otherwise}: there is no terminal to confirm on. Add --yes", USAGE)
    if not yes and not typer.confirm(f"\n{question}"):
        note(otherwise)
        raise typer.Exit(1)
