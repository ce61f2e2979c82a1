"""jetbridge shares."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.own_servers import Others, Yes, resolve
from jetbridge.cli.shared.service import Service, with_service

if TYPE_CHECKING:
    from jetbridge.views.shares import ShareView


@with_service
def shares(
    service: Service,
    server: Annotated[str | None, typer.Argument(help="Name or id. Default: all shares of your project.")] = None,
    add: Annotated[list[str] | None, typer.Option(help="Give the server this share at its next start.")] = None,
    remove: Annotated[list[str] | None, typer.Option(help="Take this share from the server at its next start.")] = None,
    as_json: Json = False,
    yes: Yes = False,
) -> None:
    """List the dataset shares that your project may use, or list and change a server's.

    A share is a host folder. Request it when you create a server, with
    `jetbridge launch SERVER --share NAME`, or add it later.

    [bold]Examples[/bold]

      jetbridge shares

      jetbridge shares train --add imagenet --remove coco
    """
    from jetbridge.cli.shared.output import cell, note, print_json, print_table

    if (add or remove) and not server:
        raise CliError("--add and --remove need a server, as in `jetbridge shares SERVER --add NAME`", USAGE)
    client = service.connect()
    if server:
        uuid = resolve(client, server, Others.CHANGE if add or remove else Others.READ, yes=yes).id
        for name in remove or ():
            client.shares.remove(uuid, name)
        for name in add or ():
            client.shares.add(uuid, name)
        found = client.shares.list(uuid)
    else:
        found = client.shares.list()
    if as_json:
        print_json(found)
        return
    rows = [(one["name"], _access(one), one["mount_point"], one["description"] or None) for one in found]
    empty = f"server {server} has no share" if server else "no host offers a share to your project"
    print_table(("SHARE", "ACCESS", "MOUNTED AT", "DESCRIPTION"), rows, empty=empty)
    for one in (each for each in found if "mount_advice" in each):
        note(cell(f"{one['name']}: {one['mount_advice']}"))
    note_ties(found)
    if add or remove:
        note("this applies at the server's next start, or after `openstack server reboot`")


def note_ties(shares: list[ShareView]) -> None:
    from jetbridge.cli.shared.output import note

    for share in shares:
        if not share["ties_server"]:
            continue
        note(
            f"the writable share {share['name']} ties a server to its host: it then waits for that host, even if"
            " another has a free GPU. If all hosts have the same folder, an admin can set"
            f" [share_{share['name']}]same_on_all_hosts"
        )


def _access(share: ShareView) -> str:
    if "available" in share and not share["available"]:
        return "withdrawn"
    return "writable" if share["writable"] else "read-only"
