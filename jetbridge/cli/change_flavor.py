"""jetbridge change-flavor: other GPUs for a released server, on the same disks."""

from __future__ import annotations

from typing import Annotated
from urllib.parse import quote

import typer

from jetbridge.cli.options import Json, Password, ServiceStateDir, Url, User
from jetbridge.cli.servers import Server


def change_flavor(
    server: Server,
    flavor: Annotated[str, typer.Argument(help="Name or id of the new flavor.", show_default=False)],
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Give a released server another flavor, without copying its disks.

    Its next start claims the new GPUs, CPUs and memory, and grows its disks
    if the flavor's are larger. Disks never shrink again.

    [bold]Examples[/bold]

      openstack server stop train

      jetbridge change-flavor train gpu-4

      jetbridge start train
    """
    from jetbridge.cli.client import connect
    from jetbridge.cli.flavors import find_flavor
    from jetbridge.cli.output import cell, print_json

    client = connect(url, state_dir, user, password)
    found = client.get(f"/jetbridge/v1/servers/{quote(server, safe='')}")["server"]
    new = find_flavor(client, flavor, exit_code=1)
    action = {"jetbridge:changeFlavor": {"flavorRef": new["id"]}}
    client.post(f"/compute/v2.1/servers/{found['id']}/action", action)
    if as_json:
        print_json(client.get(f"/jetbridge/v1/servers/{found['id']}")["server"])
    else:
        typer.echo(f"Server {cell(found['name'])} has flavor {cell(new['name'])} from its next start.")
