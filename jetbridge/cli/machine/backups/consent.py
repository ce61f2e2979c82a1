"""What ``jetbridge backups setup`` asks before it creates anything, so that a lost disk cannot take the backup along."""

from __future__ import annotations

import sys
from pathlib import Path

import typer

from jetbridge.cli.shared.failures import USAGE, CliError


def confirm_same_disk(folder: Path, state: Path) -> None:
    """Raises ``CliError`` unless the admin accepts a repository on the state's own file system."""
    risk = f"{folder} is on the same file system as {state}, so one broken disk would lose both"
    if not (sys.stdin.isatty() and typer.confirm(f"{risk}. Keep the backups there anyway?", err=True)):
        raise CliError(f"nothing was set up: {risk}. Mount or name another disk, or add --same-disk", USAGE)


def confirm_new_password(secret: str) -> None:
    """Raises ``CliError`` unless the admin says that they have a copy of the generated password."""
    if not sys.stdin.isatty():
        raise CliError(
            "nothing was set up: no backup can be read without the repository's password, and there is no terminal to"
            " show it on. Write a random one into a file, keep a copy on another machine, and give --password-file FILE",
            USAGE,
        )
    typer.echo(f"The repository's password is:\n\n  {secret}\n\nWithout it, no backup can be read.", err=True)
    if not typer.confirm("Have you stored it on another machine, such as in a password manager?", err=True):
        raise CliError("nothing was set up. Repeat the command when you can store the password")
