"""The options that the commands of ``jetbridge backups`` share."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

_WHERE = "Which installation"
Root = Annotated[Path, typer.Option("--root", help="The folder that `init --root` wrote to.", rich_help_panel=_WHERE)]
StateDir = Annotated[
    Path | None,
    typer.Option(
        "--state-dir",
        envvar="JETBRIDGE_STATE_DIR",
        help="Folder of the service's state.",
        show_default="that of `jetbridge init`",
        rich_help_panel=_WHERE,
    ),
]
Location = Annotated[
    str | None, typer.Option("--repository", help="A restic repository.", show_default="the one that is set up")
]
PasswordFile = Annotated[
    Path | None,
    typer.Option(metavar="FILE", exists=True, dir_okay=False, help="The file with the repository's password."),
]
