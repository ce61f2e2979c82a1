"""``jetbridge hosts token`` and ``jetbridge hosts revoke``."""

from __future__ import annotations

from typing import Annotated
from urllib.parse import urlsplit

import typer

from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time

Name = Annotated[str, typer.Argument(help="The host's name in Jetbridge.")]


@with_service
def token(
    service: Service,
    name: Name,
    expires_in: Annotated[str, typer.Option(help="How long the token is valid, such as 30m. At most 7d.")] = "1h",
    address: Annotated[
        list[str] | None,
        typer.Option(help="HOST:PORT at which the host reaches a controller. Can be repeated.", show_default="its own"),
    ] = None,
    as_json: Json = False,
) -> None:
    """Print a single-use token with which a machine joins as this host.

    The first token opens the controller's port for hosts, 8773 by default.

    [bold]Examples[/bold]

      jetbridge hosts token gpu2

      jetbridge hosts token gpu2 | ssh root@gpu2 jetbridge join - --yes
    """
    from jetbridge.cli.shared.output import note, print_json, warn
    from jetbridge.client.proxies import is_local

    issued = service.connect().hosts.issue_token(name, expires_in=expires_in, addresses=address or ())
    if as_json:
        print_json(issued)
        return
    print(issued["token"])
    if issued["host_exists"]:
        note(f"host {name} exists. Use the token only on that machine: it takes over the host's servers")
    if all(is_local(urlsplit(f"//{each}").hostname or "") for each in issued["addresses"]):
        warn("no other machine can reach the token's addresses. Check [hosts]listen and the network, or give --address")
    note(
        f"run `jetbridge join TOKEN` as root on {name} before {local_time(issued['expires_at'])}."
        f" It must reach one of {', '.join(issued['addresses'])}"
    )


@with_service
def revoke(service: Service, name: Name) -> None:
    """End a joined host's access, and cancel its token.

    Its guests keep running, and its servers stay in the database. A new token
    lets it join again.

    [bold]Examples[/bold]

      jetbridge hosts revoke gpu2
    """
    service.connect().hosts.revoke(name)
    print(f"Revoked the access of host {name}. Its link ends at the next heartbeat, and its guests keep running.")
