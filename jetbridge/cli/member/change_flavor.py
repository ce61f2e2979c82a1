"""jetbridge change-flavor: other GPUs for a released server, on the same disks."""

from __future__ import annotations

from typing import Annotated

import typer

from jetbridge.cli.member.launch_choices import Choices, Gpu
from jetbridge.cli.shared import own_servers
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.own_servers import Others, Server, Yes, resolve
from jetbridge.cli.shared.service import Service, with_service


@with_service
def change_flavor(
    service: Service,
    server: Server,
    flavor: Annotated[
        str | None,
        typer.Argument(
            metavar="[FLAVOR]", help="In place of --gpu, a size from `jetbridge capacity`.", show_default=False
        ),
    ] = None,
    as_json: Json = False,
    gpu: Gpu = None,
    yes: Yes = False,
) -> None:
    """Change the GPUs of a stopped server.

    It keeps its files. Its next start claims the new GPUs, with their share of
    CPUs and memory, and grows its disks if they come with larger ones. Disks
    never shrink again.

    [bold]Examples[/bold]

      jetbridge stop train

      jetbridge change-flavor train --gpu A100:4

      jetbridge start train
    """
    from jetbridge.cli.shared.flavors import find_flavor
    from jetbridge.cli.shared.output import cell, print_json
    from jetbridge.model.launch import size_of

    if gpu is None and flavor is None:
        raise CliError("name the new GPUs, as in --gpu A100:2. `jetbridge capacity` lists them", USAGE)
    client = service.connect()
    uuid, argument = resolve(client, server, Others.CHANGE, yes=yes)
    if gpu is None:
        new, size = find_flavor(client, str(flavor), exit_code=1), ""
    else:
        chosen = Choices(client).flavor(gpu, flavor)
        new, size = chosen, f": {cell(size_of(chosen))}"
    client.servers.action(uuid, {"jetbridge:changeFlavor": {"flavorRef": new["id"]}})
    found = client.servers.show(uuid)
    if as_json:
        print_json(found)
    else:
        typer.echo(f"Server {cell(found['name'])} has flavor {cell(new['name'])} from its next start{size}.")
        typer.echo(f"`{own_servers.command_for('start', argument)}` starts it.", err=True)
