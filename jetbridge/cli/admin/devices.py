"""jetbridge devices: lists devices with their owners and manages their condition."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.admin import device_upkeep
from jetbridge.cli.admin.device_upkeep import Host
from jetbridge.cli.shared import completion
from jetbridge.cli.shared.options import Json, runs_subcommand
from jetbridge.cli.shared.own_servers import Others, resolve
from jetbridge.cli.shared.owner_column import print_with_owners
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time

if TYPE_CHECKING:
    from jetbridge.views.devices import DeviceView
    from jetbridge.views.states import CleaningState
    from jetbridge.views.vgpus import VgpuView

devices = typer.Typer(invoke_without_command=True)
for _command in device_upkeep.COMMANDS:
    devices.command()(_command)


@devices.callback()
@with_service
def listing(
    service: Service,
    context: typer.Context,
    host: Host = None,
    status: Annotated[
        str | None,
        typer.Option(
            "--status",
            help="Only in this status (available, claimed, allocated, ...) or condition (quarantined, disabled, unusable, cleaning, held, lost, ...).",
            autocompletion=completion.statuses,
        ),
    ] = None,
    server: Annotated[
        str | None,
        typer.Option(
            "--server", help="List only the devices of this server (id or name).", autocompletion=completion.servers
        ),
    ] = None,
    as_json: Json = False,
) -> None:
    """List the PCI devices and their servers.

    A device is [green]available[/green], [yellow]claimed[/yellow] during a
    build, [cyan]allocated[/cyan] to a server, or [dim]unavailable[/dim] while
    another function of its card or IOMMU group is in use. A device that awaits
    cleaning is not offered.

    [bold]Examples[/bold]

      jetbridge devices --host gpu001

      jetbridge devices --status allocated --json | jq -r '.[].address'
    """
    if runs_subcommand(context):
        return
    from jetbridge.cli.shared.output import print_json

    client = service.connect()
    server_id = None if server is None else resolve(client, server, Others.READ).id
    found = client.devices.list(host, status=status, server=server_id)
    if as_json:
        print_json(found)
        return
    columns = ("HOST", "ADDRESS", "VENDOR:PRODUCT", "TYPE", "NUMA", "STATUS", "SERVER", "TAGS", "MODEL")
    rows = [
        (
            each["host"],
            each["address"],
            f"{each['vendor_id']}:{each['product_id']}",
            each["dev_type"],
            each["numa_node"],
            shown_status(each),
            shown_server(each),
            shown_tags(each["tags"]),
            each["product_name"],
        )
        for each in found
    ]
    holders = [each["instance_uuid"] for each in found]
    empty, optional = _empty_message(host or status or server), ("TAGS", "NUMA", "TYPE", "VENDOR:PRODUCT")
    print_with_owners(client, columns, rows, holders, empty=empty, optional=optional)
    for each in found:
        note = deleted_note(each) or cleaning_note(each) or health_note(each)
        if note:
            typer.echo(f"{each['host']} {each['address']}: {note}")


def shown_tags(tags: Mapping[str, str | None]) -> Mapping[str, str | None]:
    """Omit ``remote_managed=false``, which every function of an SR-IOV card has by default."""
    return {tag: value for tag, value in tags.items() if (tag, value) != ("remote_managed", "false")}


def shown_status(device: DeviceView) -> str:
    """The status, or the condition that keeps a device from being offered."""
    condition = "used" if device["condition"] == "ok" and device["used"] else device["condition"]
    return device["status"] if condition == "ok" else f"{device['status']} ({condition})"


def shown_server(device: DeviceView | VgpuView) -> str | None:
    """Return the name of the server that owns a device or vGPU."""
    name = device["server_name"] or device["instance_uuid"]
    return f"{name} (deleted)" if device["server_deleted"] else name


def deleted_note(device: DeviceView | VgpuView) -> str | None:
    """Explain why a deleted server still owns a device or vGPU."""
    if not device["server_deleted"]:
        return None
    return f"its server {device['instance_uuid']} is deleted; it is freed when host {device['host']} is back"


def health_note(device: DeviceView) -> str | None:
    problem = device["health"]
    return f"{problem['reason']} {problem['fix']}" if problem else None


def cleaning_note(device: DeviceView) -> str | None:
    """Describe the state of a device that awaits cleaning."""
    if device["condition"] != "cleaning" and not device["used"]:
        return None
    clean_command = f"jetbridge devices clean {device['host']} {device['address']}"
    cleaning = device["cleaning"]
    to_repeat: tuple[CleaningState, ...] = ("done", "cut")  # "cut": the cleaner was interrupted
    if cleaning is None or cleaning["state"] in to_repeat:
        return f"used, and not cleaned yet: {clean_command}"
    if cleaning["state"] == "running":
        return f"cleaner running since {local_time(cleaning['started_at'])}"
    if cleaning["state"] != "failed":  # of a newer service
        return f"its cleaning is {cleaning['state']}"
    output_note = f"; its last lines: {cleaning['output']}" if cleaning["output"] else ""
    return f"{cleaning['reason']} (after {cleaning['seconds'] or 0:.1f} s){output_note}; fix the cause, then run: {clean_command}"


def _empty_message(has_filter: object) -> str:
    if has_filter:
        return "no devices match"
    return "there are no devices: name some in [pci]device_spec (`jetbridge scan --host HOST` prints the lines)"


@devices.command()
@with_service
def clean(
    service: Service,
    host: Annotated[str, typer.Argument(help="The device's host.", autocompletion=completion.hosts)],
    address: Annotated[str, typer.Argument(help="Its address, such as 0000:3b:00.0.")],
    by_hand: Annotated[
        bool, typer.Option("--by-hand", help="Mark the device as clean without running the host's cleaner.")
    ] = False,
    as_json: Json = False,
) -> None:
    r"""Return a used device to service.

    Runs \[pci]cleaner again. With --by-hand, or without a cleaner, it marks
    the device clean and clears its reservation in Placement. A device that
    needs no cleaning is not an error.

    [bold]Examples[/bold]

      jetbridge devices clean gpu001 0000:3b:00.0

      jetbridge devices clean gpu001 0000:3b:00.0 --by-hand
    """
    from jetbridge.cli.shared.output import cell, print_json

    result = service.connect().devices.clean(host, address, by_hand=by_hand)
    if as_json:
        print_json(result)
    elif result["state"] == "running":
        typer.echo("the cleaner is running: `jetbridge devices` shows its progress")
    elif result["state"] == "not waiting":
        typer.echo("the device needs no cleaning, so nothing changed: `jetbridge devices` shows its condition")
    elif result["state"] == "done":
        typer.echo("the device is available again")
    else:
        typer.echo(cell(f"the cleaning is {result['state']}: `jetbridge devices` shows the device's condition"))
