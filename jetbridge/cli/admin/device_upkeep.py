"""jetbridge devices disable, enable, replace, health, errors and partitions."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared import completion
from jetbridge.cli.shared.failures import FAILURE
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.own_servers import Others, Yes, resolve
from jetbridge.cli.shared.owner_column import print_with_owners
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time
from jetbridge.reasons import some

if TYPE_CHECKING:
    from jetbridge.views.devices import CardErrors, UnhealthyDevice

Host = Annotated[
    str | None,
    typer.Option("--host", help="Only this host.", autocompletion=completion.hosts, show_default="all hosts"),
]
DeviceHost = Annotated[str, typer.Argument(help="The device's host.", autocompletion=completion.hosts)]
Address = Annotated[str, typer.Argument(help="Its PCI address, such as 0000:3b:00.0.")]
Reason = Annotated[str | None, typer.Option("--reason", metavar="TEXT", help="A note for other operators.")]


@with_service
def disable(service: Service, host: DeviceHost, address: Address, reason: Reason = None, as_json: Json = False) -> None:
    """Stop offering a device, and any VFs or vGPUs on it.

    A server that has the device keeps it.

    [bold]Examples[/bold]

      jetbridge devices disable gpu001 0000:3b:00.0 --reason "fan noise"
    """
    from jetbridge.cli.shared.output import print_json

    result = service.connect().devices.disable(host, address, reason)
    if as_json:
        print_json(result)
        return
    typer.echo(f"{host} {address} is disabled.")
    if owner := result["instance_uuid"]:
        typer.echo(f"Server {owner} still has it. When that server is stopped, run: jetbridge devices replace {owner}")
    for owner in result["vgpu_servers"]:
        typer.echo(f"Server {owner} still has a vGPU on it. `jetbridge stop {owner}` and `start` give it another.")


@with_service
def enable(service: Service, host: DeviceHost, address: Address, reason: Reason = None, as_json: Json = False) -> None:
    """Offer a disabled, quarantined or suspect device as usual again, and check it now.

    The reason is logged. Exit code 1: the device still has a problem.

    [bold]Examples[/bold]

      jetbridge devices enable gpu001 0000:3b:00.0
    """
    from jetbridge.cli.shared.output import print_json

    result = service.connect().devices.enable(host, address, reason)
    problem = result["health"]
    if as_json:
        print_json(result)
    elif problem:
        typer.echo(f"{host} {address} is still not offered: {problem['reason']} {problem['fix']}")
    else:
        typer.echo(f"{host} {address} is enabled.")
    if problem:
        raise typer.Exit(FAILURE)


@with_service
def replace(
    service: Service,
    server: Annotated[str, typer.Argument(help="The server's id or name.", autocompletion=completion.servers)],
    as_json: Json = False,
    yes: Yes = False,
) -> None:
    """Exchange a stopped server's bad devices for healthy ones of the same model and host.

    A device is bad if it is disabled, quarantined, unusable, held or lost. Its card
    or NVLink partition is replaced whole. Data on a replaced device is not copied.

    [bold]Examples[/bold]

      jetbridge devices replace trainer
    """
    from jetbridge.cli.shared.output import print_json, print_table

    client = service.connect()
    result = client.devices.replace(resolve(client, server, Others.CHANGE, yes=yes).id)
    if as_json:
        print_json(result)
        return
    empty = "The server has no bad device. To replace a healthy one, run `jetbridge devices disable` first."
    print_table(("OLD", "NEW"), [(each["old"], each["new"]) for each in result["replaced"]], empty=empty)


@with_service
def health(service: Service, host: Host = None, as_json: Json = False) -> None:
    """List the devices, vGPU cards and accelerators that are held back or suspect, with cause and fix.

    Exit code 1: there are some.

    [bold]Examples[/bold]

      jetbridge devices health --host gpu001
    """
    from jetbridge.cli.shared.output import print_json

    found = service.connect().devices.unhealthy(host)
    if as_json:
        print_json(found)
    else:
        typer.echo("\n".join(_problem_lines(found)) or "No device is held back.")
    if found:
        raise typer.Exit(FAILURE)


def _problem_lines(devices: list[UnhealthyDevice]) -> list[str]:
    """Return one line for each problem. The VFs and companion functions (such as audio) of a card repeat its problem."""
    addresses: dict[tuple[str, str], list[str]] = {}
    for each in devices:
        problem = f"{each['condition']}: {each['health']['reason']} {each['health']['fix']}"
        addresses.setdefault((each["host"], problem), []).append(each["address"])
    return [f"{host} {some(affected)} {problem}" for (host, problem), affected in addresses.items()]


@with_service
def errors(service: Service, host: Host = None, as_json: Json = False) -> None:
    """List the hardware errors (NVIDIA's Xids) that guests have reported for each card.

    A guest can send a false report, so no report disables a card. The same error
    under several people's servers is good evidence.

    [bold]Examples[/bold]

      jetbridge devices errors --host gpu001
    """
    from jetbridge.cli.shared.output import cell, print_json, print_table

    cards = service.connect().devices.errors(host)
    if as_json:
        print_json(cards)
        return
    if not cards:
        typer.echo("No guest has reported an error of a card.")
    for position, card in enumerate(cards):
        if position:
            typer.echo()
        typer.echo(cell(_history_heading(card)))
        rows = [
            (local_time(each["reported_at"]), each["server_name"], each["user"], each["xid"], each["meaning"])
            for each in card["errors"]
        ]
        print_table(("REPORTED", "SERVER", "USER", "XID", "ERROR"), rows, empty="")


def _history_heading(card: CardErrors) -> str:
    heading = f"{card['host']} {card['address']} {card['product_name']}"
    if card["serial"]:
        return f"{heading}, serial number {card['serial']}"
    return f"{heading}. It has no serial number, so this history is the slot's."


@with_service
def partitions(service: Service, host: Host = None, as_json: Json = False) -> None:
    """List the NVLink partitions of HGX hosts.

    A partition is free, assigned to a server, active in Fabric Manager, or blocked
    because one of its GPUs is not free.

    [bold]Examples[/bold]

      jetbridge devices partitions --host hgx1
    """
    from jetbridge.cli.shared.output import print_json

    client = service.connect()
    found = client.devices.partitions(host)
    if as_json:
        print_json(found)
        return
    rows = [(each["host"], each["id"], each["state"], each["instance_uuid"], " ".join(each["gpus"])) for each in found]
    empty = "There are no partitions. See [pci]fabric_manager_command and `jetbridge devices health`."
    holders = [each["instance_uuid"] for each in found]
    print_with_owners(client, ("HOST", "ID", "STATE", "SERVER", "GPUS"), rows, holders, empty=empty)


COMMANDS = (disable, enable, replace, health, errors, partitions)
