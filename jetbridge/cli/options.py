"""Options that several commands share."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Annotated

import typer

from jetbridge.cli.clouds import standard_file


def default_state_dir() -> Path:
    """~/.local/state/jetbridge, or below XDG_STATE_HOME where that is set (XDG Base Directory Specification)."""
    base = os.environ.get("XDG_STATE_HOME") or Path.home() / ".local" / "state"
    return Path(base) / "jetbridge"


def state_dir_or_default(state_dir: Path | None) -> Path:
    return (state_dir or default_state_dir()).absolute()


def state_dir_asked(state_dir: Path | None) -> Path:
    """Of the service that somebody asks about: as named, else by the variables that `jetbridge up` printed for the clients, whose
    clouds.yaml stands in it."""
    clouds = _clouds_of_clients()
    if clouds is not None and (clouds.parent / "jetbridge.sqlite3").exists():
        state_dir = state_dir or clouds.parent
    return state_dir_or_default(state_dir)


def clouds_asked(state_dir: Path | None) -> Path:
    """The clouds.yaml that says where the service is: the one in the state folder if that was named, else that of the other clients, which may be of
    a service on another machine, else the one in the default folder."""
    return (None if state_dir else _clouds_of_clients()) or state_dir_or_default(state_dir) / "clouds.yaml"


def _clouds_of_clients() -> Path | None:
    """The clouds.yaml by which other clients find a Jetbridge; None: they have no such variables. It may not exist."""
    named = os.environ.get("OS_CLIENT_CONFIG_FILE")
    if not (cloud := os.environ.get("OS_CLOUD")):
        return None
    return Path(named).absolute() if named else standard_file(cloud)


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
