"""jetbridge devices disable, enable, replace, health and partitions."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from jetbridge.cli.shared import completion
from jetbridge.cli.shared.failures import FAILURE
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.reasons import some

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
    from jetbridge.client.session import segment

    path = f"/jetbridge/v1/hosts/{segment(host)}/devices/{segment(address)}/disable"
    result = service.connect().post(path, {"reason": reason})
    if as_json:
        print_json(result)
        return
    typer.echo(f"{host} {address} is disabled.")
    if owner := result["instance_uuid"]:
        typer.echo(f"Server {owner} still has it. Stop the server, then run: jetbridge devices replace {owner}")
    for owner in result["vgpu_servers"]:
        typer.echo(f"Server {owner} still has a vGPU on it. To replace the vGPU, shelve and unshelve the server.")


@with_service
def enable(service: Service, host: DeviceHost, address: Address, reason: Reason = None, as_json: Json = False) -> None:
    """Offer a disabled, quarantined or suspect device as usual again, and check it now.

    The reason is logged. Exit code 1: the device still has a problem.

    [bold]Examples[/bold]

      jetbridge devices enable gpu001 0000:3b:00.0
    """
    from jetbridge.cli.shared.output import print_json
    from jetbridge.client.session import segment

    path = f"/jetbridge/v1/hosts/{segment(host)}/devices/{segment(address)}/enable"
    result = service.connect().post(path, {"reason": reason})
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
) -> None:
    """Exchange a stopped server's bad devices for healthy ones of the same model and host.

    A device is bad if it is disabled, quarantined, unusable, held or lost. Its card
    or NVLink partition is replaced whole. Data on a replaced device is not copied.

    [bold]Examples[/bold]

      jetbridge devices replace trainer
    """
    from jetbridge.cli.shared.output import print_json, print_table
    from jetbridge.client.session import segment

    result = service.connect().post(f"/jetbridge/v1/servers/{segment(server)}/replace-devices", {})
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

    found = service.connect().get("/jetbridge/v1/device-health", host=host)["devices"]
    if as_json:
        print_json(found)
    else:
        by_problem: dict[tuple[str, str], dict[str, Any]] = {}
        for each in found:  # the VFs and companion functions (such as audio) of a card repeat its problem
            by_problem.setdefault((each["host"], str(each["health"])), {**each, "addresses": []})["addresses"].append(
                each["address"]
            )
        template = "{host} {0} {condition}: {health[reason]} {health[fix]}"
        lines = [template.format(some(each["addresses"]), **each) for each in by_problem.values()]
        typer.echo("\n".join(lines) or "No device is held back.")
    if found:
        raise typer.Exit(FAILURE)


@with_service
def partitions(service: Service, host: Host = None, as_json: Json = False) -> None:
    """List the NVLink partitions of HGX hosts.

    A partition is free, assigned to a server, active in Fabric Manager, or blocked
    because one of its GPUs is not free.

    [bold]Examples[/bold]

      jetbridge devices partitions --host hgx1
    """
    from jetbridge.cli.shared.output import print_json, print_table

    found = service.connect().get("/jetbridge/v1/partitions", host=host)["partitions"]
    if as_json:
        print_json(found)
        return
    rows = [(each["host"], each["id"], each["state"], each["instance_uuid"], " ".join(each["gpus"])) for each in found]
    empty = "There are no partitions. See [pci]fabric_manager_command and `jetbridge devices health`."
    print_table(("HOST", "ID", "STATE", "SERVER", "GPUS"), rows, empty=empty)


COMMANDS = (disable, enable, replace, health, partitions)
