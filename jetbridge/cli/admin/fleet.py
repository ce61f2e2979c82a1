"""jetbridge fleet: the fleet file of a simulated fleet."""

from __future__ import annotations

from typing import TYPE_CHECKING

import typer

from jetbridge.cli.shared.extras import require_service
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.reasons import some

if TYPE_CHECKING:
    from jetbridge.views.hosts import FleetReload

MAX_NAMED = 10
"""How many hosts are named for each kind of change. The rest are counted, and ``--json`` lists all."""

fleet = typer.Typer(no_args_is_help=True, help="Reload the simulated fleet, and list the hardware templates.")


@fleet.command()
@with_service
def reload(service: Service, as_json: Json = False) -> None:
    """Apply an edited fleet file to the running service.

    Hosts, hardware and injected faults change at once. Changed aliases and
    other service-wide options are listed and need a restart.

    [bold]Examples[/bold]

      jetbridge fleet reload && jetbridge devices
    """
    from jetbridge.cli.shared.output import print_json

    result = service.connect().hosts.reload_fleet()
    if as_json:
        print_json(result)
        return
    for line in reload_lines(result):
        typer.echo(line)


def reload_lines(result: FleetReload) -> list[str]:
    removed_with_servers = result["kept"]
    removed = [name for name in result["removed"] if name not in removed_with_servers]
    changes = {"added": result["added"], "removed": removed, "changed": result["changed"]}
    lines = [f"{change}: {some(hosts, MAX_NAMED)}" for change, hosts in changes.items() if hosts]
    lines += [f"{name} left the fleet but has servers: counts as down" for name in removed_with_servers]
    if result["waiting"]:
        lines.append(f"waiting: {', '.join(result['waiting'])} (restart the service to apply these options)")
    changed = bool(lines)
    if result["unserved"]:
        lines.append(
            f"unserved: {', '.join(result['unserved'])} (no running jetbridge compute selects them with --host)"
        )
    return lines if changed else [*lines, "nothing has changed"]


@fleet.command()
def templates(as_json: Json = False) -> None:
    """List the hardware templates a fleet file can name under [bold]hardware:[/bold].

    [bold]Examples[/bold]

      jetbridge fleet templates
    """
    require_service("`jetbridge fleet templates`")
    from jetbridge.cli.shared.output import print_json, print_table
    from jetbridge.config.fleet import templates as known

    found = known()
    if as_json:
        print_json(
            [
                {
                    "name": template.name,
                    "description": template.description,
                    "devices": [
                        {"address": each.address, "vendor_id": each.vendor_id, "product_id": each.product_id}
                        for each in template.devices
                    ],
                }
                for template in found.values()
            ]
        )
        return
    rows = [(each.name, len(each.devices), each.description) for each in found.values()]
    print_table(("NAME", "DEVICES", "WHAT IT IS"), rows, empty="there are no templates")
