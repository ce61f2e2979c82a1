"""jetbridge flavor: creates flavors for GPUs."""

from __future__ import annotations

from typing import Annotated

import typer

from jetbridge.cli.client import connect
from jetbridge.cli.options import Json, Password, ServiceStateDir, Url, User
from jetbridge.cli.output import print_json, print_table

flavor = typer.Typer(no_args_is_help=True, help="Create flavors for GPUs. `openstack flavor` does the rest.")


@flavor.command()
def generate(
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show the flavors.")] = False,
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Create a flavor for each GPU alias and vGPU class that no flavor asks for, sized as `jetbridge init` does.

    Run it after a host has joined, or after you have enabled a GPU or vGPU type in jetbridge.conf and restarted the service.
    A model without an alias line gets its built-in alias. No existing flavor changes.

    [bold]Examples[/bold]

      jetbridge flavor generate
    """
    client = connect(url, state_dir, user, password)
    flavors = client.send("GET" if dry_run else "POST", "/jetbridge/v1/flavor-proposals", {})["flavors"]
    if as_json:
        print_json(flavors)
        return
    print_table(
        ("would create" if dry_run else "created", "vcpus", "ram (MiB)", "disk (GiB)", "properties"),
        [(each["name"], each["vcpus"], each["ram"], each["disk"], each["extra_specs"]) for each in flavors],
        empty="no GPU lacks a flavor. A new GPU needs a device_spec line from `jetbridge scan`, and a restart",
    )
