"""``jetbridge backups restore``."""

from __future__ import annotations

from itertools import chain, islice
from typing import TYPE_CHECKING, Annotated, Any

import typer

from jetbridge.cli.backups.options import Location, PasswordFile, Root, StateDir
from jetbridge.cli.failures import FAILURE, USAGE, CliError
from jetbridge.cli.options import SYSTEM, Json, Password, User
from jetbridge.cli.output import note, print_json

if TYPE_CHECKING:
    from jetbridge.cli.backups.restic import Repository
    from jetbridge.cli.backups.site import Site


def restore(
    server: Annotated[
        str | None, typer.Argument(help="Name or id, also of a deleted server, or of a detached volume.")
    ] = None,
    everything: Annotated[
        bool, typer.Option("--all", help="Restore the whole installation, or all the data that it has lost.")
    ] = False,
    snapshot: Annotated[
        str | None, typer.Option(help="From `backups list`. With --all, a control plane's.", show_default="the newest")
    ] = None,
    name: Annotated[str | None, typer.Option(help="The new server's name. Default: the saved one.")] = None,
    project: Annotated[str | None, typer.Option(help="Name or id. Default: the project that it was in.")] = None,
    flavor: Annotated[str | None, typer.Option(help="Default: the flavor with the same name or description.")] = None,
    network: Annotated[
        list[str] | None, typer.Option(help="Name, id or none; repeatable. Default: the networks of the same names.")
    ] = None,
    security_group: Annotated[
        list[str] | None, typer.Option(help="Name, id or none; repeatable. Default: the groups of the same names.")
    ] = None,
    share: Annotated[list[str] | None, typer.Option(help="A share to mount; repeatable. Default: none.")] = None,
    repository: Location = None,
    password_file: PasswordFile = None,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="With --all, do not ask for confirmation.")] = False,
    as_json: Json = False,
    root: Root = SYSTEM,
    state_dir: StateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Restore a server for its owner, as a new server. With --all, restore everything.

    No existing server, disk or volume is overwritten. After `jetbridge init`
    on a new machine, --all restores the control plane, and then each image,
    volume and server under its own ID. The servers return stopped.

    [bold]Examples[/bold]

      jetbridge backups restore train --name train-monday --snapshot 1f3a9c2e

      jetbridge backups restore --all --repository /mnt/backup/jetbridge
    """
    from jetbridge.cli.backups.site import opened

    given = {"name": name, "project": project, "flavor": flavor, "network": network, "share": share}
    options = {key: value for key, value in {**given, "security_group": security_group}.items() if value}
    if everything == (server is not None):
        raise CliError("name a server, or give --all", USAGE)
    if everything and options:
        flag = min(options).replace("_", "-")
        raise CliError(f"--{flag} is for one server. Leave it out, or name a server instead of --all", USAGE)
    with opened(root, state_dir, user, password) as site:
        source = site.repository(repository, password_file)
        if server is not None:
            _restore_one(site, source, server, snapshot, options, as_json)
            return
        with site.exclusive():
            _restore_all(site, source, snapshot, yes, as_json)


def _restore_one(
    site: Site, source: Repository, key: str, prefix: str | None, options: dict[str, Any], as_json: bool
) -> None:
    from jetbridge.cli.backups import choice
    from jetbridge.cli.export import check_import, send_import
    from jetbridge.model.backup import Kind

    saved = choice.named([each for each in source.snapshots() if each.is_complete], key)
    chosen = choice.with_id(saved, prefix, f"jetbridge backups list {saved[0].subject}") if prefix else saved[-1]
    if chosen.tags["kind"] == Kind.CONTROL_PLANE:
        raise CliError("the control plane is restored only with --all, on a new installation", USAGE)
    owner = {} if "project" in options else {"project": chosen.tags["project_id"], "user": chosen.tags["user_id"]}
    note(f"restoring the backup of {chosen.time.astimezone():%Y-%m-%d %H:%M}")
    client, options = site.connect(), {**owner, **options}
    with source.reading(chosen) as chunks:
        check_import(client, options, head := b"".join(islice(chunks, 2)))  # long enough for any manifest
        send_import(client, options, chosen.stored_size, chain([head], chunks), as_json=as_json)


def _restore_all(site: Site, source: Repository, prefix: str | None, yes: bool, as_json: bool) -> None:
    from jetbridge.cli.backups import everything

    outcome = everything.restore(site, source, prefix, yes=yes)
    if as_json:
        print_json(vars(outcome))
    else:
        typer.echo(f"{len(outcome.restored)} restored, {len(outcome.failed)} failed")
        if any(each["kind"] == "server" for each in outcome.restored):
            typer.echo("The servers are stopped. Their owners can start them.")
        if not site.timer.units():
            typer.echo("To resume the nightly backup, run `jetbridge backups setup`.")
    if outcome.failed or outcome.unknown_hosts:
        raise typer.Exit(FAILURE)
