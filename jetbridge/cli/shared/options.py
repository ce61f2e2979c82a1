"""Options that several commands share."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.client.clouds import DEFAULT_CLOUD, config_folder, standard_file

SYSTEM = Path("/")
"""The folder below which ``jetbridge init`` has set up this machine."""


def default_state_dir() -> Path:
    """Return ``jetbridge`` under XDG_STATE_HOME, which defaults to ~/.local/state."""
    base = os.environ.get("XDG_STATE_HOME") or Path.home() / ".local" / "state"
    return Path(base) / "jetbridge"


def state_dir_or_default(state_dir: Path | None) -> Path:
    return (state_dir or default_state_dir()).absolute()


def state_dir_to_query(state_dir: Path | None) -> Path:
    """Return the state folder to query: ``state_dir``, else that of the clients' clouds.yaml, else the default.

    The folder of the clouds.yaml counts only if it holds a database.
    """
    clouds = _clouds_of_clients()
    if clouds is not None and (clouds.parent / "jetbridge.sqlite3").exists():
        state_dir = state_dir or clouds.parent
    return state_dir_or_default(state_dir)


def state_dir_to_administer(state_dir: Path | None) -> Path:
    """Like ``state_dir_to_query``. If the user's own folder has no service, return the machine's, if they can write it."""
    from jetbridge.install.machine import installed_state
    from jetbridge.service.statedir import DATABASE_NOTE

    folder = state_dir_to_query(state_dir)
    if state_dir or any((folder / name).exists() for name in ("jetbridge.sqlite3", DATABASE_NOTE)):
        return folder
    installed = (named := installed_state(SYSTEM)) and SYSTEM / named.relative_to("/")
    return installed if installed and os.access(installed, os.W_OK) else folder


def clouds_to_query(state_dir: Path | None) -> Path:
    """Return the clouds.yaml with the service's address.

    It is the one in ``state_dir`` if that is given, else the OpenStack clients' file, which may describe a remote
    service, else the one in the default state folder, else the one to which ``jetbridge login`` added its cloud,
    else the one of ``jetbridge init`` if the user can read it.
    """
    state_file = state_dir_or_default(state_dir) / "clouds.yaml"
    if state_dir:
        return state_file
    if clients_file := _clouds_of_clients():
        return clients_file
    login_file = standard_file(DEFAULT_CLOUD, [config_folder()])  # only OS_CLOUD selects a file in the current folder
    if state_file.exists():
        return state_file
    machine_file = SYSTEM / "etc/jetbridge/clouds.yaml"
    return login_file or (machine_file if os.access(machine_file, os.R_OK) else state_file)


def selected_cloud(state_dir: Path | None) -> str:
    return (None if state_dir else os.environ.get("OS_CLOUD")) or DEFAULT_CLOUD


def _clouds_of_clients() -> Path | None:
    """Return the clouds.yaml that the OS_* variables select, if any. The file may not exist."""
    named = os.environ.get("OS_CLIENT_CONFIG_FILE")
    if not (cloud := os.environ.get("OS_CLOUD")):
        return None
    return Path(named).absolute() if named else standard_file(cloud)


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
