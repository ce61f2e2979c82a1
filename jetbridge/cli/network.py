"""jetbridge network."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Annotated, Any

import typer

from jetbridge.cli.failures import NOT_FOUND, USAGE, CliError
from jetbridge.cli.network_adoption import adopt
from jetbridge.cli.options import Json, Password, ServiceStateDir, Url, User

network = typer.Typer(no_args_is_help=True, help="Manage the routed network: floating IPs and access to hosts.")

Range = Annotated[str, typer.Argument(metavar="ADDRESSES", help="One address, or a range as FIRST-LAST.")]
Service = Annotated[
    str, typer.Argument(metavar="SERVICE", help="Protocol and port, such as tcp/2049 or udp/8000-8010.")
]
Host = Annotated[str | None, typer.Option(help="Only this host. Default: every host and controller.")]
Project = Annotated[str | None, typer.Option(help="Only this project's guests, by name or id. Default: all.")]

_PATH = "/jetbridge/v1/network"

network.command()(adopt)


@network.command()
def show(
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Show the guests' subnet, the offered floating IPs, and the host services that guests may reach.

    [bold]Examples[/bold]

      jetbridge network show
    """
    from jetbridge.cli.client import connect
    from jetbridge.cli.output import print_json

    found = connect(url, state_dir, user, password).get(_PATH)
    if as_json:
        print_json(found)
    elif found["neutron"]:
        print("Neutron manages the networks. Run `openstack network list`.")
    elif found["network"] is None:
        print("There is no routed network, so no port is filtered. An admin creates it with `jetbridge network adopt`.")
    else:
        print("Network {name}: subnet {cidr}, gateway {gateway}, MTU {mtu}\n".format(**found["network"]))
        _print_offers(found["offers"])
        print()
        _print_allowances(found["allowances"])


@network.command()
def offer(
    addresses: Range,
    name: Annotated[str, typer.Option("--network", help="The external network that members take them from.")] = "lan",
    subnet: Annotated[
        str | None, typer.Option(metavar="PREFIX", help="The LAN's prefix. Default: as the hosts report it.")
    ] = None,
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Offer spare addresses of the hosts' LAN as floating IPs.

    No other machine may use them, and the LAN's DHCP server must not lease
    them. A range with a host's address or gateway is refused. Members take
    one with `openstack floating ip create lan`.

    [bold]Examples[/bold]

      jetbridge network offer 192.0.2.200-192.0.2.219
    """
    from jetbridge.cli.client import connect
    from jetbridge.cli.output import print_json

    body = {**_range(addresses), "network": name, "subnet": subnet}
    created = connect(url, state_dir, user, password).post(f"{_PATH}/offers", body)["offer"]
    if as_json:
        print_json(created)
    else:
        _print_offers([created])


@network.command()
def withdraw(
    addresses: Range,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Withdraw an offer of floating IPs. It is refused while a project holds one of them.

    [bold]Examples[/bold]

      jetbridge network withdraw 192.0.2.200-192.0.2.219
    """
    from jetbridge.cli.client import connect

    wanted, client = _range(addresses), connect(url, state_dir, user, password)
    found = next((each for each in client.get(_PATH)["offers"] if wanted in each["ranges"]), None)
    if found is None:
        raise CliError(f"{addresses} is not an offer. Give a whole range from `jetbridge network show`", NOT_FOUND)
    if len(found["ranges"]) > 1:
        raise CliError(f"this offer has several ranges. Change it with `openstack subnet set {found['id']}`", USAGE)
    client.send("DELETE", f"{_PATH}/offers/{found['id']}", {})
    print(f"Withdrew {addresses}.")


@network.command()
def allow(
    service: Service,
    host: Host = None,
    project: Project = None,
    description: Annotated[str, typer.Option(metavar="TEXT", help="What the service is. Members see it.")] = "",
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Let guests reach a service of the hosts, such as NFS or the API.

    Without this, guests on the network default get only DHCP and DNS from
    hosts and controllers. Their security groups must allow the egress too.

    [bold]Examples[/bold]

      jetbridge network allow tcp/2049 --host storage1 --description NFS

      jetbridge network allow tcp/8774 --project ci
    """
    from jetbridge.cli.client import connect
    from jetbridge.cli.output import print_json

    body = {**_service(service), "host": host, "project": project, "description": description}
    created = connect(url, state_dir, user, password).post(f"{_PATH}/allowances", body)["allowance"]
    if as_json:
        print_json(created)
    else:
        _print_allowances([created])


@network.command()
def deny(
    service: Service,
    host: Annotated[str | None, typer.Option(help="Only what was allowed for this host.")] = None,
    project: Annotated[str | None, typer.Option(help="Only what was allowed for this project.")] = None,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Undo `jetbridge network allow` for a service.

    [bold]Examples[/bold]

      jetbridge network deny tcp/2049
    """
    from jetbridge.cli.client import connect

    wanted, client = _service(service), connect(url, state_dir, user, password)
    found = [
        each
        for each in client.get(_PATH)["allowances"]
        if wanted.items() <= each.items()
        and host in (None, each["host"])
        and project in (None, each["project"], each["project_id"])
    ]
    if not found:
        raise CliError(f"{service} was not allowed in this way. `jetbridge network show` lists what is", NOT_FOUND)
    for each in found:
        client.send("DELETE", f"{_PATH}/allowances/{each['id']}", {})
        print(f"Removed {service} for {each['project'] or 'all projects'} on {each['host'] or 'all hosts'}.")


def _range(text: str) -> dict[str, str]:
    first, _, last = text.partition("-")
    return {"first": first, "last": last or first}


def _service(text: str) -> dict[str, Any]:
    match = re.fullmatch(r"(tcp|udp)/([0-9]{1,5})(?:-([0-9]{1,5}))?", text.lower())
    if match is None:
        raise CliError(f"{text!r} is not a service. Write tcp/PORT, udp/PORT or tcp/FIRST-LAST", USAGE)
    return {"protocol": match[1], "port_min": int(match[2]), "port_max": int(match[3] or match[2])}


def _span(first: object, last: object) -> str:
    return str(first) if first == last else f"{first}-{last}"


def _print_offers(offers: Sequence[Mapping[str, Any]]) -> None:
    from jetbridge.cli.output import print_table

    rows = [
        (", ".join(_span(**pool) for pool in each["ranges"]), each["network"], each["subnet"], each["free"])
        for each in offers
    ]
    print_table(("FLOATING IPS", "NETWORK", "SUBNET", "FREE"), rows, empty="no floating IPs are offered")


def _print_allowances(allowances: Sequence[Mapping[str, Any]]) -> None:
    from jetbridge.cli.output import print_table

    rows = [
        (
            f"{each['protocol']}/{_span(each['port_min'], each['port_max'])}",
            "all" if each["all_hosts"] else each["host"] or "one",
            each["project"] or "all",
            each["description"] or None,
        )
        for each in allowances
    ]
    empty = "guests get only DHCP and DNS from hosts"
    print_table(("HOST SERVICE", "HOST", "PROJECT", "DESCRIPTION"), rows, empty=empty)
