"""jetbridge shares."""

from __future__ import annotations

from typing import Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.service import Service, with_service


@with_service
def shares(
    service: Service,
    server: Annotated[str | None, typer.Argument(help="Name or id. Default: all shares of your project.")] = None,
    add: Annotated[list[str] | None, typer.Option(help="Give the server this share at its next start.")] = None,
    remove: Annotated[list[str] | None, typer.Option(help="Take this share from the server at its next start.")] = None,
    as_json: Json = False,
) -> None:
    """List the dataset shares that your project may use, or list and change a server's.

    A share is a host folder. Request it when you create a server, with
    `openstack server create --hint share=NAME`, or add it later.

    [bold]Examples[/bold]

      jetbridge shares

      jetbridge shares train --add imagenet --remove coco
    """
    from jetbridge.cli.shared.output import cell, note, print_json, print_table
    from jetbridge.client.session import segment

    if (add or remove) and not server:
        raise CliError("--add and --remove need a server, as in `jetbridge shares SERVER --add NAME`", USAGE)
    path = f"/jetbridge/v1/servers/{segment(server)}/shares" if server else "/jetbridge/v1/shares"
    client = service.connect()
    for method, names in (("DELETE", remove), ("PUT", add)):
        for name in names or ():
            client.send(method, f"{path}/{segment(name)}", {})
    found = client.get(path)["shares"]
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
    for one in (each for each in found if "mount_advice" in each):
        note(cell(f"{one['name']}: {one['mount_advice']}"))
    if add or remove:
        note("this applies at the server's next start, or after `openstack server reboot`")
