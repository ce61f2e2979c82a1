"""jetbridge shares."""

from __future__ import annotations

from typing import Annotated

import typer

from jetbridge.cli.options import Json, Password, ServiceStateDir, Url, User


def shares(
    server: Annotated[str | None, typer.Argument(help="Name or id. Default: all shares of your project.")] = None,
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """List the dataset shares that your project may use, or those of a server.

    A share is a host folder. Request it when you create a server, with
    `openstack server create --hint share=NAME`.

    [bold]Examples[/bold]

      jetbridge shares

      jetbridge shares train
    """
    from jetbridge.cli.client import connect, segment
    from jetbridge.cli.output import print_json, print_table

    path = f"/jetbridge/v1/servers/{segment(server)}/shares" if server else "/jetbridge/v1/shares"
    found = connect(url, state_dir, user, password).get(path)["shares"]
    if as_json:
        print_json(found)
        return
    rows = [
        (
            one["name"],
            "withdrawn" if one.get("available") is False else "writable" if one["writable"] else "read-only",
            one["mount_point"],
            one["description"] or None,
        )
        for one in found
    ]
    empty = f"server {server} has no share" if server else "no host offers a share to your project"
    print_table(("SHARE", "ACCESS", "MOUNTED AT", "DESCRIPTION"), rows, empty=empty)
