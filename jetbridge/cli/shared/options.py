"""Options that several commands share."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError


def runs_subcommand(context: typer.Context) -> bool:
    """Return whether a subcommand follows. Refuse the options typed before it, which it would not see."""
    if context.invoked_subcommand is None:
        return False
    sources = map(context.get_parameter_source, context.params)
    if any(source and source.name == "COMMANDLINE" for source in sources):
        raise CliError(f"put the options after `{context.invoked_subcommand}`", USAGE)
    return True


_SERVICE = "Which service"

Json = Annotated[bool, typer.Option("--json", help="Print JSON instead of a table.")]
StateDir = Annotated[
    Path | None,
    typer.Option(
        "--state-dir",
        envvar="JETBRIDGE_STATE_DIR",
        help="Folder of the service's state.",
        show_default="~/.local/state/jetbridge",
    ),
]
ConfigFile = Annotated[
    list[Path] | None,
    typer.Option(
        "--config-file",
        envvar="JETBRIDGE_CONFIG_FILE",
        help="Configuration, also an existing nova.conf. Can be repeated; later files win.",
        show_default=False,
    ),
]
DatabaseUrl = Annotated[
    str | None,
    typer.Option(
        "--database",
        envvar="JETBRIDGE_DATABASE",
        metavar="URL",
        help="Instead of \\[database]connection. If it holds a password, use the variable: other users can read command lines.",
        show_default="STATE-DIR/jetbridge.sqlite3",
    ),
]
Url = Annotated[
    str | None,
    typer.Option(
        "--url",
        envvar="JETBRIDGE_URL",
        help="Address of the service.",
        show_default="from STATE-DIR/clouds.yaml",
        rich_help_panel=_SERVICE,
    ),
]
ServiceStateDir = Annotated[
    Path | None,
    typer.Option(
        "--state-dir",
        envvar="JETBRIDGE_STATE_DIR",
        help="Where to look for clouds.yaml when no --url is given.",
        show_default="~/.local/state/jetbridge",
        rich_help_panel=_SERVICE,
    ),
]
User = Annotated[
    str | None, typer.Option("--user", envvar="JETBRIDGE_USER", help="User for http_basic.", rich_help_panel=_SERVICE)
]
Password = Annotated[
    str | None,
    typer.Option(
        "--password",
        envvar="JETBRIDGE_PASSWORD",
        help="Password for http_basic (prefer the environment variable).",
        rich_help_panel=_SERVICE,
    ),
]
