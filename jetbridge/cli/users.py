"""jetbridge user: manages the password file."""

from __future__ import annotations

import sys
from contextlib import suppress
from pathlib import Path
from typing import Annotated

import typer

from jetbridge.cli.failures import USAGE, CliError
from jetbridge.cli.options import ConfigFile, Json, StateDir, state_dir_to_query

SYSTEM_CONFIG = Path("/etc/jetbridge/jetbridge.conf")

user = typer.Typer(no_args_is_help=True, help="Manage users. Changes apply without a restart.")

Name = Annotated[str, typer.Argument(metavar="NAME", help="The user's name.")]
File = Annotated[Path | None, typer.Option("--file", help="The password file.", show_default="the service's")]


@user.command()
def add(
    name: Name,
    project: Annotated[str | None, typer.Option("--project", help="The user's project.", show_default="NAME")] = None,
    role: Annotated[
        list[str] | None,
        typer.Option(
            "--role", help="admin, member, reader, monitor or service. Can be repeated.", show_default="member"
        ),
    ] = None,
    file: File = None,
    config_file: ConfigFile = None,
    state_dir: StateDir = None,
) -> None:
    """Add a user. The password is prompted for, or read from standard input.

    [bold]Examples[/bold]

      jetbridge user add alice --project research

      jetbridge user add ops --role admin < password.txt
    """
    from jetbridge.identity.editing import add_user

    path, roles = _password_file(file, config_file, state_dir), role or ["member"]
    add_user(path, name, _new_password(name), project or name, roles)
    typer.echo(f"added {name} to project {project or name} as {', '.join(roles)}")


@user.command()
def passwd(name: Name, file: File = None, config_file: ConfigFile = None, state_dir: StateDir = None) -> None:
    """Change a user's password. The user's tokens stop working.

    [bold]Examples[/bold]

      jetbridge user passwd alice
    """
    from jetbridge.cli.clouds import DEFAULT_CLOUD, read_cloud
    from jetbridge.cli.output import warn
    from jetbridge.identity.editing import set_password

    path = _password_file(file, config_file, state_dir)
    set_password(path, name, _new_password(name))
    typer.echo(f"changed the password of {name}")
    clouds = path.with_name("clouds.yaml")  # written by `jetbridge init`
    with suppress(CliError):
        auth = (read_cloud(clouds, DEFAULT_CLOUD) or {}).get("auth")
        if isinstance(auth, dict) and auth.get("username") == name and "password" in auth:
            warn(f"{clouds} still has the old password. Change it there, or remove it and set OS_PASSWORD")


@user.command()
def remove(name: Name, file: File = None, config_file: ConfigFile = None, state_dir: StateDir = None) -> None:
    """Remove a user. The user's tokens stop working; servers, images and key pairs are kept.

    [bold]Examples[/bold]

      jetbridge user remove alice
    """
    from jetbridge.identity.editing import remove_user

    remove_user(_password_file(file, config_file, state_dir), name)
    typer.echo(f"removed {name}; the user's servers, images and key pairs are kept")


@user.command("list")
def list_users(
    as_json: Json = False, file: File = None, config_file: ConfigFile = None, state_dir: StateDir = None
) -> None:
    """List the users with their projects and roles.

    [bold]Examples[/bold]

      jetbridge user list --json
    """
    from jetbridge.cli.output import print_json, print_table
    from jetbridge.identity.users import read_password_file

    users = (entry.principal for entry in read_password_file(_password_file(file, config_file, state_dir)).values())
    columns = ("name", "project", "roles", "id", "project_id")
    rows = sorted(
        (each.user_name, each.project_name, sorted(each.roles), each.user_id, each.project_id) for each in users
    )
    if as_json:
        print_json([dict(zip(columns, row, strict=True)) for row in rows])
    else:
        print_table(columns[:3], [row[:3] for row in rows], empty="no users")


def _new_password(name: str) -> str:
    if sys.stdin.isatty():
        return str(typer.prompt(f"Password for {name}", hide_input=True, confirmation_prompt=True, err=True))
    return sys.stdin.readline().removeprefix("\ufeff").rstrip("\r\n")


def _password_file(file: Path | None, config_files: list[Path] | None, state_dir: Path | None) -> Path:
    from jetbridge.cli.configuration import settings_of
    from jetbridge.service.operator_files import USERS, recorded

    if file:
        return file
    if not config_files:
        for path, purpose in recorded(state_dir_to_query(state_dir)).items():
            if purpose == USERS:
                return path
        if state_dir is None and SYSTEM_CONFIG.parent.is_dir():
            config_files = [SYSTEM_CONFIG]
    settings = settings_of(config_files)
    if settings.auth_strategy == "keystone":
        raise CliError("this service's users are in Keystone: use `openstack user`", USAGE)
    if settings.auth_strategy != "http_basic" or settings.http_basic_auth_user_file is None:
        raise CliError(
            "no password file is in use: give --file, or a --config-file that sets [api]auth_strategy = http_basic"
            " and http_basic_auth_user_file",
            USAGE,
        )
    return settings.http_basic_auth_user_file
