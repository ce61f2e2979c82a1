"""jetbridge network."""

from __future__ import annotations

import re
from collections.abc import Sequence
from ipaddress import IPv4Address
from typing import TYPE_CHECKING, Annotated, NamedTuple

import typer

from jetbridge.cli.admin.network_adoption import adopt
from jetbridge.cli.shared.failures import NOT_FOUND, USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.errors import Invalid
from jetbridge.model.networks.outbound_access import LAN, may_include, parse_target
from jetbridge.model.networks.refused_destinations import ago
from jetbridge.reasons import some

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.network import (
        AddressRange,
        DestinationView,
        FloatingOffer,
        HostAllowanceView,
        NetworkPermission,
        RefusedDestinationList,
    )

network = typer.Typer(no_args_is_help=True, help="Manage the routed network: floating IPs, and what guests may reach.")

Range = Annotated[str, typer.Argument(metavar="ADDRESSES", help="One address, or a range such as 192.0.2.200-219.")]
Target = Annotated[
    str,
    typer.Argument(
        metavar="TARGET",
        help="A service of hosts, such as tcp/2049 or udp/8000-8010. Or a destination: an address, a prefix, internet,"
        " lan or everything.",
    ),
]
Host = Annotated[str | None, typer.Option(help="Only the service of this host. Default: every host and controller.")]
Project = Annotated[str | None, typer.Option(help="Only this project's guests, by name or id. Default: all.")]

network.command()(adopt)


class _Ports(NamedTuple):
    """A service of hosts."""

    protocol: str
    first: int
    last: int


@network.command()
@with_service
def show(service: Service, as_json: Json = False) -> None:
    """Show the guests' subnet, the offered floating IPs, and what guests may reach.

    Admins also see the addresses that guests were refused in the last day,
    each with the command that allows it for that project.

    [bold]Examples[/bold]

      jetbridge network show
    """
    from jetbridge.cli.shared.output import print_json

    client = service.connect()
    found = client.network.show()
    refusals = _refusals(client) if found["is_admin"] else None
    if as_json:
        print_json({**found, **refusals} if refusals else found)
    elif found["neutron"]:
        print("Neutron manages the networks. Run `openstack network list`.")
    elif found["network"] is None:
        print("There is no routed network, so no port is filtered. An admin creates it with `jetbridge network adopt`.")
    else:
        routed = found["network"]
        print(f"Network {routed['name']}: subnet {routed['cidr']}, gateway {routed['gateway']}, MTU {routed['mtu']}\n")
        _print_offers(found["offers"])
        print()
        _print_allowances(found["allowances"])
        print()
        _print_destinations(found["destinations"])
        if refusals:
            _print_refusals(refusals)


@network.command()
@with_service
def offer(
    service: Service,
    addresses: Range,
    name: Annotated[str, typer.Option("--network", help="The external network that members take them from.")] = "lan",
    subnet: Annotated[
        str | None, typer.Option(metavar="PREFIX", help="The LAN's prefix. Default: as the hosts report it.")
    ] = None,
    as_json: Json = False,
) -> None:
    """Offer spare addresses of the hosts' LAN as floating IPs.

    No other machine may use them, and the LAN's DHCP server must not lease
    them. A range with a host's address or gateway is refused. Members take
    one with `openstack floating ip create lan`.

    [bold]Examples[/bold]

      jetbridge network offer 192.0.2.200-192.0.2.219
    """
    from jetbridge.cli.shared.output import print_json

    wanted = _range(addresses)
    created = service.connect().network.offer(wanted["first"], wanted["last"], network=name, subnet=subnet)
    if as_json:
        print_json(created)
    else:
        _print_offers([created])


@network.command()
@with_service
def withdraw(service: Service, addresses: Range) -> None:
    """Withdraw an offer of floating IPs. It is refused while a project holds one of them.

    [bold]Examples[/bold]

      jetbridge network withdraw 192.0.2.200-192.0.2.219
    """

    wanted, client = _range(addresses), service.connect()
    found = next((each for each in client.network.show()["offers"] if wanted in each["ranges"]), None)
    if found is None:
        raise CliError(f"{addresses} is not an offer. Give a whole range from `jetbridge network show`", NOT_FOUND)
    if len(found["ranges"]) > 1:
        raise CliError(f"this offer has several ranges. Change it with `openstack subnet set {found['id']}`", USAGE)
    client.network.withdraw(found["id"])
    print(f"Withdrew {addresses}.")


@network.command()
@with_service
def allow(
    api: Service,
    service: Target,
    host: Host = None,
    project: Project = None,
    description: Annotated[str, typer.Option(metavar="TEXT", help="What it is for. Members see it.")] = "",
    as_json: Json = False,
    privileged_ports: Annotated[
        bool,
        typer.Option(
            "--privileged-ports", help="Keep source ports below 1024. An NFS server then trusts guests like their host."
        ),
    ] = False,
) -> None:
    """Let guests reach a destination, or a service of the hosts.

    On a new installation, guests on the network default reach the internet
    and the LANs of the host's physical NICs, from source ports above 1023.
    They get only DHCP and DNS from hosts and controllers, and never reach
    link-local addresses. Their security groups must allow the egress too.

    [bold]Examples[/bold]

      jetbridge network allow 10.8.0.0/24 --description "Office VPN"

      jetbridge network allow 192.0.2.50 --privileged-ports --project vision

      jetbridge network allow tcp/2049 --host storage1 --privileged-ports

      jetbridge network allow tcp/8774 --project ci
    """
    from jetbridge.cli.shared.output import print_json

    wanted, client = _parse(service, host), api.connect()
    if isinstance(wanted, _Ports):
        allowance = client.network.allow_service(
            *wanted, host=host, project=project, description=description, privileged_ports=privileged_ports
        )
        if as_json:
            print_json(allowance)
        else:
            _print_allowances([allowance])
    else:
        destination = client.network.allow_destination(
            wanted, project=project, description=description, privileged_ports=privileged_ports
        )
        if as_json:
            print_json(destination)
        else:
            _print_destinations([destination])


@network.command()
@with_service
def deny(
    api: Service,
    service: Target,
    host: Annotated[str | None, typer.Option(help="Only what was allowed for this host.")] = None,
    project: Annotated[str | None, typer.Option(help="Only what was allowed for this project.")] = None,
    privileged_ports: Annotated[
        bool, typer.Option("--privileged-ports", help="Only what was allowed with this flag.")
    ] = False,
) -> None:
    """Remove a destination or a service from what guests may reach.

    This also ends open connections. A destination that was allowed for one
    project stays, unless you name that project.

    [bold]Examples[/bold]

      jetbridge network deny everything

      jetbridge network deny lan

      jetbridge network deny tcp/2049
    """
    wanted, client = _parse(service, host), api.connect()
    if isinstance(wanted, _Ports):
        _deny_service(client, service, wanted, host, project, only_privileged=privileged_ports)
    else:
        _deny_destination(client, service, wanted, project, only_privileged=privileged_ports)


def _deny_service(
    client: Client, text: str, ports: _Ports, host: str | None, project: str | None, *, only_privileged: bool
) -> None:
    """Without ``project``, remove the entries of every project."""
    entries = [
        each
        for each in client.network.show()["allowances"]
        if (each["protocol"], each["port_min"], each["port_max"]) == ports
        and host in (None, each["host"])
        and (each["privileged_ports"] or not only_privileged)
    ]
    found = [each for each in entries if project in (None, each["project"], each["project_id"])]
    if not found:
        raise CliError(_why_not_denied(text, project, entries), NOT_FOUND)
    for each in found:
        client.network.deny_service(each["id"])
        _print_removed(text, each, each["host"])


def _deny_destination(client: Client, text: str, target: str, project: str | None, *, only_privileged: bool) -> None:
    """Without ``project``, remove only the entries that name no project."""
    entries = [
        each
        for each in client.network.show()["destinations"]
        if each["target"] == target and (each["privileged_ports"] or not only_privileged)
    ]
    found = [each for each in entries if project in (each["project"], each["project_id"])]
    if not found:
        raise CliError(_why_not_denied(text, project, entries), NOT_FOUND)
    for each in found:
        client.network.deny_destination(each["id"])
        _print_removed(text, each, None)
    after = client.network.show()
    _warn_of_remaining(found[0], after["destinations"])


def _print_removed(text: str, entry: NetworkPermission, host: str | None) -> None:
    ports = " with privileged ports" if entry["privileged_ports"] else ""
    print(f"Removed {text}{ports} for {entry['project'] or 'all projects'} on {host or 'all hosts'}.")


def _why_not_denied(target: str, project: str | None, entries: Sequence[NetworkPermission]) -> str:
    """``entries`` allow the target, but not for ``project``."""
    if not entries:
        return (
            f"{target} was not allowed in this way. `jetbridge network show` lists what is. To close a part of an"
            " entry, allow what guests still need, and then deny the entry"
        )
    if all(each["project_id"] for each in entries):
        projects = {each["project"] for each in entries if each["project"]}
        return f"{target} is allowed only for {some(projects)}. Name one with --project"
    return (
        f"{target} is allowed for all projects. To close it for {project}, deny it without --project, and allow it"
        " with --project for each project that needs it"
    )


def _warn_of_remaining(removed: DestinationView, destinations: Sequence[DestinationView]) -> None:
    from jetbridge.cli.shared.output import cell, warn

    for each in destinations:
        is_for_others = removed["project_id"] and each["project_id"] not in (None, removed["project_id"])
        if may_include(each["target"], removed["target"]) and not is_for_others:
            message = f"{each['target']} is still allowed for {cell(each['project'] or 'all projects')}"
            if each["target"] == LAN != removed["target"]:
                message += f", and includes {removed['target']} if that is on a host's LAN"
            warn(message)


def _parse(text: str, host: str | None) -> _Ports | str:
    """Return a service of hosts, or the target of a destination."""
    if re.match(r"[A-Za-z]+/|[0-9]+$", text):
        return _service(text)
    if host is not None:
        raise CliError(f"--host is for a service, such as tcp/2049. The destination {text} applies on all hosts", USAGE)
    try:
        return parse_target(text)
    except Invalid as error:
        raise CliError(error.message, USAGE) from None


def _range(text: str) -> AddressRange:
    """Parse one address or a range. Its end may leave out the leading numbers, as in 10.0.0.200-219."""
    first, is_range, last = (part.strip() for part in text.partition("-"))
    start, end = first.split("."), (last if is_range else first).split(".")
    last = ".".join(start[: -len(end)] + end)
    try:
        return {"first": str(IPv4Address(first)), "last": str(IPv4Address(last))}
    except ValueError:
        examples = "192.0.2.200, 192.0.2.200-192.0.2.219 or 192.0.2.200-219"
        raise CliError(f"{text!r} is not an IPv4 address or a range. Write {examples}", USAGE) from None


def _service(text: str) -> _Ports:
    match = re.fullmatch(r"(tcp|udp)/([0-9]{1,5})(?:-([0-9]{1,5}))?", text.lower())
    if match is None:
        raise CliError(f"{text!r} is not a service. Write tcp/PORT, udp/PORT or tcp/FIRST-LAST", USAGE)
    first, last = int(match[2]), int(match[3] or match[2])
    if not 1 <= first <= last <= 65535:
        raise CliError(f"{text!r} is not a service. Write ports from 1 to 65535, the lower one first", USAGE)
    return _Ports(match[1], first, last)


def _span(first: object, last: object) -> str:
    return str(first) if first == last else f"{first}-{last}"


def _print_offers(offers: Sequence[FloatingOffer]) -> None:
    from jetbridge.cli.shared.output import print_table

    rows = [
        (", ".join(_span(**pool) for pool in each["ranges"]), each["network"], each["subnet"], each["free"])
        for each in offers
    ]
    print_table(("FLOATING IPS", "NETWORK", "SUBNET", "FREE"), rows, empty="no floating IPs are offered")


def _print_allowances(allowances: Sequence[HostAllowanceView]) -> None:
    from jetbridge.cli.shared.output import print_table

    rows = [
        (
            f"{each['protocol']}/{_span(each['port_min'], each['port_max'])}",
            "all" if each["all_hosts"] else each["host"] or "one",
            each["project"] or "all",
            _source_ports(each),
            each["description"] or None,
        )
        for each in allowances
    ]
    empty = "guests get only DHCP and DNS from hosts"
    print_table(("HOST SERVICE", "HOST", "PROJECT", "SOURCE PORTS", "DESCRIPTION"), rows, empty=empty)


def _print_destinations(destinations: Sequence[DestinationView]) -> None:
    from jetbridge.cli.shared.output import print_table

    rows = [
        (each["target"], each["project"] or "all", _source_ports(each), each["description"] or None)
        for each in destinations
    ]
    print_table(("DESTINATION", "PROJECT", "SOURCE PORTS", "DESCRIPTION"), rows, empty="guests have no outbound access")


def _refusals(client: Client) -> RefusedDestinationList | None:
    """A failure is only a warning, because the rest of the network can be shown."""
    from jetbridge.cli.shared.output import warn

    try:
        return client.network.refused()
    except CliError as error:
        warn(f"could not list the refused destinations: {error.message}")
        return None


def _print_refusals(found: RefusedDestinationList) -> None:
    from jetbridge.cli.shared.output import cell, note

    if found["refused"]:
        print("\nGuests were refused these addresses. Allow one only if that project should reach it:")
    for each in found["refused"]:  # not a table, which would break a long command
        print(cell(f"  {each['command']}  # {ago(each['seconds_ago'])}, on {each['host']}"))
    for host, reason in found["unread_hosts"].items():
        note(f"the refused destinations of host {cell(host)} are not listed: {cell(reason)}")


def _source_ports(entry: NetworkPermission) -> str:
    return "all" if entry["privileged_ports"] else "above 1023"
