"""jetbridge disks: list, recover and discard the disks that no server uses."""

from __future__ import annotations

import sys
from typing import Annotated

import typer

from jetbridge.cli.admin.device_upkeep import Host
from jetbridge.cli.admin.disk_recovery import Recovery, unused_disks
from jetbridge.cli.shared import own_servers
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json, runs_subcommand
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import table_time

REQUEST_SECONDS = 3600.0
"""Before it answers, the service may have to checksum a large image."""

disks = typer.Typer(rich_markup_mode="rich")

Disk = Annotated[str, typer.Argument(help="The disk's id, as `jetbridge disks` shows it.")]
DiskHost = Annotated[str | None, typer.Option("--host", help="The host with the disk, if several have that id.")]


@disks.callback(invoke_without_command=True)
@with_service
def list_disks(service: Service, context: typer.Context, host: Host = None, as_json: Json = False) -> None:
    """List the disks that no server uses, as after a restore or an evacuation.

    [bold]Examples[/bold]

      jetbridge disks

      jetbridge disks --host gpu001 --json
    """
    if runs_subcommand(context):
        return
    from jetbridge.cli.shared.output import print_json, print_table
    from jetbridge.model.space import size_text

    found = unused_disks(service.connect(), host)
    if as_json:
        print_json(found)
        return
    rows = [
        (
            each["id"],
            each["kind"],
            each["host"],
            each["name"] or each["server"],
            each["guest"],
            None if each["size"] is None else size_text(each["size"]),
            table_time(each["modified"]),
        )
        for each in found
    ]
    print_table(("DISK", "KIND", "HOST", "NAME", "GUEST", "SIZE", "MODIFIED"), rows, empty="every disk is in use")


@disks.command()
@with_service
def recover(
    service: Service,
    disk: Annotated[str | None, typer.Argument(help="The disk's id, as `jetbridge disks` shows it.")] = None,
    host: DiskHost = None,
    every: Annotated[
        bool, typer.Option("--all", help="Recover every volume and image, and the disk that each server last used.")
    ] = False,
    server: Annotated[str | None, typer.Option(help="Give the disk to this server instead of its own.")] = None,
    flavor: Annotated[
        str | None, typer.Option(help="Use this flavor instead of the one the disk last ran with.")
    ] = None,
    to_host: Annotated[str | None, typer.Option(help="Run the server on this host.")] = None,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show what cannot be verified.")] = False,
    yes: Annotated[
        bool,
        typer.Option("--yes", "-y", help="Do not ask before a joined host's word replaces a disk or gets it an image."),
    ] = False,
    as_json: Json = False,
) -> None:
    """Give a disk back to its server, and wait until that is done.

    A running guest restarts. If the server has another disk now, that one is
    kept and listed. A server, image or volume that the database does not know
    is recorded again.

    [bold]Examples[/bold]

      jetbridge disks recover instance-0000002a

      jetbridge disks recover instance-0000002a --flavor cpu.large --to-host gpu002

      jetbridge disks recover --all
    """
    from jetbridge.cli.shared.output import print_json

    if every == (disk is not None):
        raise CliError("name one disk, or give --all. `jetbridge disks` lists them", USAGE)
    if every and (server or flavor or to_host):
        raise CliError("--server, --flavor and --to-host are for one disk. Name it in place of --all", USAGE)
    client = service.connect()
    client.seconds = REQUEST_SECONDS
    recovery = Recovery(client, yes=yes, dry_run=dry_run, quiet=as_json)
    if server:
        others = own_servers.Others.READ if dry_run else own_servers.Others.CHANGE
        server = own_servers.resolve(client, server, others, yes=yes).id
    if disk is not None:
        result = recovery.one(disk, host, server=server, flavor=flavor, to_host=to_host)
        if as_json:
            print_json(result)
        return
    summary = recovery.all(host)
    if as_json:
        print_json(summary)
    if failed := summary["failed"]:
        raise CliError(f"{len(failed)} of the disks could not be recovered. Fix the cause and repeat the command")


@disks.command()
@with_service
def discard(
    service: Service,
    disk: Disk,
    host: DiskHost = None,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask. Required without a terminal.")] = False,
    force: Annotated[bool, typer.Option("--force", help="Power off a guest that is running on the disk.")] = False,
    as_json: Json = False,
) -> None:
    """Delete an unused disk for good, with the guest that is defined on it.

    [bold]Examples[/bold]

      jetbridge disks discard instance-0000002a

      jetbridge disks discard instance-0000002a --host gpu001 --yes
    """
    from jetbridge.cli.shared.output import print_json

    if not yes:
        if not sys.stdin.isatty():
            raise CliError(f"disk {disk} would be deleted for good: add --yes", USAGE)
        typer.confirm(f"Delete disk {disk} for good?", abort=True, err=True)
    client = service.connect()
    client.seconds = REQUEST_SECONDS
    result = client.disks.discard(disk, host=host, force=force)
    if as_json:
        print_json(result)
    else:
        print(f"disk {disk} is deleted")
