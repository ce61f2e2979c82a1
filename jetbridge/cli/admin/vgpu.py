"""jetbridge vgpu: lists vGPU types and existing vGPUs."""

from __future__ import annotations

import typer

from jetbridge.cli.admin.device_upkeep import Host
from jetbridge.cli.admin.devices import deleted_note, shown_server
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.owner_column import print_with_owners
from jetbridge.cli.shared.service import Service, with_service

vgpu = typer.Typer(no_args_is_help=True, help="List vGPU types, and vGPUs with their servers.")


@vgpu.command()
@with_service
def types(service: Service, host: Host = None, as_json: Json = False) -> None:
    """List the vGPU types that each card supports, and their capacity.

    A type without a CLASS is not enabled. To enable it, add it to
    [bold]\\[devices]enabled_mdev_types[/bold], and its cards to
    [bold]\\[mdev_TYPE]device_addresses[/bold]. TOTAL is the number of vGPUs
    that fit. An SR-IOV card has one row per type, which covers all its VFs.

    [bold]Examples[/bold]

      jetbridge vgpu types --host gpu001

      jetbridge vgpu types --json | jq -r '.[] | select(.total) | .parent'
    """
    from jetbridge.cli.shared.output import print_json, print_table

    found = service.connect().vgpus.types(host)
    if as_json:
        print_json(found)
        return
    columns = ("HOST", "PARENT", "TYPE", "NAME", "KIND", "CLASS", "USED", "TOTAL")
    rows = [
        (
            each["host"] + (" (down)" if each["host_state"] == "down" else ""),
            each["parent"],
            each["type"],
            each["name"],
            each["kind"],
            each["resource_class"],
            each["used"],
            each["total"],
        )
        for each in found
    ]
    print_table(columns, rows, empty="no card carries vGPUs" if host is None else f"no card of {host} carries vGPUs")


@vgpu.command("list")
@with_service
def list_vgpus(service: Service, host: Host = None, as_json: Json = False) -> None:
    """List the vGPUs and their servers.

    Unassigned vGPUs are kept for reuse. A [dim]foreign[/dim] vGPU was created
    outside Jetbridge and is never assigned, changed or removed.

    [bold]Examples[/bold]

      jetbridge vgpu list

      jetbridge vgpu list --json | jq -r '.[] | select(.owner == "foreign") | .uuid'
    """
    from jetbridge.cli.shared.output import print_json

    client = service.connect()
    found = client.vgpus.list(host)
    if as_json:
        print_json(found)
        return
    columns = ("UUID", "HOST", "PARENT", "TYPE", "STATE", "SERVER")
    rows = [
        (
            each["uuid"],
            each["host"],
            each["parent"],
            each["type"],
            each["state"] if each["owner"] == "jetbridge" else f"{each['state']} ({each['owner']})",
            shown_server(each),
        )
        for each in found
    ]
    empty = "there are no vGPUs" if host is None else f"there are no vGPUs on {host}"
    print_with_owners(client, columns, rows, [each["instance_uuid"] for each in found], empty=empty)
    for each in found:
        note = deleted_note(each)
        if note:
            typer.echo(f"{each['host']} {each['parent']}: {note}")
