"""jetbridge upgrade-hardware: the current virtual hardware for a server of an earlier release."""

from __future__ import annotations

from typing import Annotated

import typer

from jetbridge.cli.options import Json, Password, ServiceStateDir, Url, User
from jetbridge.cli.servers import Server


def upgrade_hardware(
    server: Server,
    to: Annotated[
        int | None, typer.Option("--to", metavar="VERSION", help="Default: the latest. Give 1 to go back.")
    ] = None,
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Give a server the latest virtual hardware, from its next start or reboot.

    Version 2 has one CPU socket, direct disk I/O and memory near the GPU.
    Software that is licensed to the hardware may ask for a new activation.

    [bold]Examples[/bold]

      jetbridge upgrade-hardware train

      jetbridge upgrade-hardware train --to 1
    """
    from jetbridge.cli.client import connect, segment
    from jetbridge.cli.output import cell, print_json

    client = connect(url, state_dir, user, password)
    before = client.get(f"/jetbridge/v1/servers/{segment(server)}")["server"]
    action = {"jetbridge:upgradeHardware": None if to is None else {"version": to}}
    client.post(f"/compute/v2.1/servers/{before['id']}/action", action)
    after = client.get(f"/jetbridge/v1/servers/{before['id']}")["server"]
    if as_json:
        print_json(after)
        return
    when = "already" if after["hardware_version"] == before["hardware_version"] else "from its next start or reboot"
    typer.echo(f"Server {cell(after['name'])} has hardware version {after['hardware_version']} {when}.")
