"""jetbridge flavor: creates flavors for GPUs, and sets their rules for turns."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated, Literal

import typer

from jetbridge.cli.admin.flavor_sizes import described, resize, warn_of_small_disks
from jetbridge.cli.shared.flavors import find_flavor
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, note, print_json, print_table, warn
from jetbridge.cli.shared.owner_column import print_with_owners
from jetbridge.cli.shared.prompts import confirm
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.client.api import Client
from jetbridge.reasons import counted

if TYPE_CHECKING:
    from jetbridge.views.flavors import FlavorRules, KeptRule, ServerRules

flavor = typer.Typer(
    no_args_is_help=True,
    help="Create and resize flavors for GPUs, and set their rules for turns. `openstack flavor` does the rest.",
)


@flavor.command()
@with_service
def generate(
    service: Service,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show the flavors.")] = False,
    as_json: Json = False,
) -> None:
    """Create a flavor for each GPU alias, vGPU class and accelerator that no flavor asks for, sized as `jetbridge init` does.

    It also adds NAME.x2, NAME.x4 and NAME.x8 where a host has that many cards, with the rules of the flavor for one.
    Run it after a host has joined, or after you have enabled a GPU or vGPU type in jetbridge.conf and restarted the service.
    A model without an alias line gets its built-in alias, and an accelerator gets a device profile. No existing flavor changes:
    it names those that do not fit the hosts, which `jetbridge flavor resize` corrects.

    [bold]Examples[/bold]

      jetbridge flavor generate
    """
    client = service.connect()
    flavors = client.flavors.generate(dry_run=dry_run)
    problems = client.flavors.problems()
    if as_json:
        print_json(flavors)
    elif flavors or not problems:
        print_table(
            ("would create" if dry_run else "created", "vcpus", "ram (MiB)", "disk (GiB)", "properties"),
            [(each["name"], each["vcpus"], each["ram"], each["disk"], each["extra_specs"]) for each in flavors],
            empty="no GPU lacks a flavor. A new GPU needs a device_spec line from `jetbridge scan`, and a restart",
        )
    warn_of_small_disks((each["name"], each["disk"]) for each in flavors)
    for problem in problems:
        if not (dry_run and flavors and problem["code"] == "flavor.missing"):
            warn(described(problem))


flavor.command()(resize)


@flavor.command()
@with_service
def rules(
    service: Service,
    name: Annotated[str, typer.Argument(metavar="FLAVOR", help="Name or id.")],
    wait: Annotated[
        str | None,
        typer.Option(metavar="DURATION", help="How long a request waits for busy devices, unasked. 0 forbids waiting."),
    ] = None,
    time_limit: Annotated[
        str | None, typer.Option(metavar="DURATION", help="How long a server may hold its devices at a time.")
    ] = None,
    idle_limit: Annotated[
        str | None, typer.Option(metavar="DURATION", help="How long a server may leave its GPUs unused.")
    ] = None,
    existing: Annotated[
        bool, typer.Option("--existing", help="Also give the rules to the flavor's servers, from their next start.")
    ] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show the result.")] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask before changing existing servers.")] = False,
    as_json: Json = False,
) -> None:
    """Show or set a flavor's rules for turns: its wait, time limit and idle limit.

    A duration is written as 90m, 8h or 2d, and `none` removes a rule. The
    wait applies to every later request. The limits apply to new servers.
    A change also reaches the flavors for more cards, such as gpu.A100.x2,
    unless they have their own value for that rule.

    --existing lists the flavor's servers and what a deadline does to each,
    and asks before it changes them. No server is stopped now: a running
    one keeps its present limits until its next start. `jetbridge deadline
    --limit` limits it from now, and that limit stays.

    [bold]Examples[/bold]

      jetbridge flavor rules gpu.A100

      jetbridge flavor rules gpu.A100 --wait 2d --time-limit 8h --idle-limit 2h --existing

      jetbridge flavor rules gpu.A100 --time-limit none
    """
    given = {"wait": wait, "time_limit": time_limit, "idle_limit": idle_limit}
    values = {
        rule: None if text.strip().lower() == "none" else text for rule, text in given.items() if text is not None
    }
    client = service.connect()
    result: FlavorRules
    if values or existing:
        change = client.flavors.set_rules(name, values, existing=existing, dry_run=True)
        if existing and not as_json:
            _print_servers(client, change["servers"])
        if not dry_run:
            if change["servers"]:
                confirm(yes, "nothing was changed", "Give these servers the rules from their next start?")
            change = client.flavors.set_rules(name, values, existing=existing)
        _note_kept(change["kept"])
        result, differing, larger = change, change["differing"], change["larger"]
    else:
        result, differing, larger = _present_rules(client, name), 0, []
    if as_json:
        print_json(result)
        return
    listed = ", ".join(f"{rule.replace('_', ' ')} {cell(value or 'none')}" for rule, value in result["rules"].items())
    print(f"Flavor {cell(result['flavor']['name'])} {'would have' if dry_run else 'has'}: {listed}.")
    if larger:
        print(f"The change {'would also apply' if dry_run else 'also applies'} to {cell(', '.join(larger))}.")
    if differing:
        note(f"{differing} of its servers have other limits. --existing changes those too")
    if "wait" in values:
        queued = client.queue.list()
        if waiting := sum(one["flavor"] in (result["flavor"]["name"], *larger) for one in queued):
            note(f"the wait stays as it was for {counted(waiting, 'request')} in `jetbridge queue`")


def _note_kept(kept: list[KeptRule]) -> None:
    for rule in kept:
        name, flavor = rule["rule"].replace("_", " "), cell(rule["flavor"])
        note(f"flavor {flavor} keeps its own {name}: {cell(rule['value'] or 'none')}. Name that flavor to change it")


def _present_rules(client: Client, name: str) -> FlavorRules:
    """Read a flavor's rules from its keys, which members can see too."""
    from jetbridge.model.turn_rules import values_in

    found = find_flavor(client, name)
    return {"flavor": found, "rules": values_in(client.flavors.extra_specs(found["id"]))}


def _limit(server: ServerRules, rule: Literal["time_limit", "idle_limit"]) -> str | None:
    coming = server["rules"][rule]
    present = server["present_rules"][rule]
    return coming if present == coming else f"{present or 'none'} now, then {coming or 'none'}"


def _print_servers(client: Client, servers: list[ServerRules]) -> None:
    endings = {
        "released": "shut down and released; it keeps its disks",
        "shelved": "shut down and shelved; its disk is copied",
        None: None,
    }
    rows = [
        (
            one["name"],
            one["project"],
            _limit(one, "time_limit"),
            _limit(one, "idle_limit"),
            endings[one["at_deadline"]],
        )
        for one in servers
    ]
    columns = ("SERVER", "PROJECT", "TIME LIMIT", "IDLE LIMIT", "AT ITS DEADLINE")
    print_with_owners(client, columns, rows, [one["id"] for one in servers], empty="the flavor has no servers")
    for one in servers:
        for text in one["notes"]:
            note(f"server {cell(one['name'])}: {text}")
