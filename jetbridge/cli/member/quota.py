"""jetbridge quota and jetbridge capacity."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.service import Service, with_service

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.quotas import QuotaList

quota = typer.Typer(no_args_is_help=True, help="Limit the devices, servers and image storage of a project.")

Default = Annotated[bool, typer.Option("--default", help="The limits of all projects that have none of their own.")]

_LIMIT_KEYWORDS = {"unlimited": -1, "-1": -1, "default": None}
_MAX_DRY_RUNS = 10
"""Each plans the whole queue. Further flavors show the scheduler's own reason."""


@quota.command()
@with_service
def show(
    service: Service,
    project: Annotated[str | None, typer.Argument(help="Name or id. Default: your project.")] = None,
    default: Default = False,
    as_json: Json = False,
) -> None:
    """Show a project's limits and its use of them.

    [bold]Examples[/bold]

      jetbridge quota show

      jetbridge quota show research --json
    """

    if default and project:
        raise CliError("--default applies to all projects: omit it or the project", USAGE)
    quotas = service.connect().quotas
    _print(quotas.defaults() if default else quotas.show(project), as_json)


@quota.command("set")
@with_service
def set_limits(
    service: Service,
    words: Annotated[list[str], typer.Argument(metavar="PROJECT CLASS=N...", help="The project, then its limits.")],
    default: Default = False,
    as_json: Json = False,
) -> None:
    """Set limits for a project.

    CLASS is a resource class, a PCI alias, instances, cores, ram or
    image_size_total, volumes, snapshots, gigabytes, root_disk_growth.
    The last two are in GiB, and other sizes in MiB. N is a number, unlimited or default.
    A limit below the current use stops no server, and cancels no wait.

    [bold]Examples[/bold]

      jetbridge quota set research CUSTOM_PCI_10DE_1EB8=4 VGPU=8

      jetbridge quota set --default GPU=1 image_size_total=51200
    """

    project, terms = (None, words) if default else (words[0], words[1:])
    if not terms or project == "":
        raise CliError("give a project (or --default) and a limit, as in `jetbridge quota set research GPU=4`", USAGE)
    limits = dict(map(_limit, terms))
    quotas = service.connect().quotas
    _print(quotas.update_defaults(limits) if project is None else quotas.update(project, limits), as_json)


@with_service
def capacity(service: Service, as_json: Json = False) -> None:
    """Show the GPUs, and how many are free for you.

    Each row is a flavor: a size of server, with its GPUs. CAN START is the
    number of such servers that you could start now. If it is 0, a launch
    joins the queue. The last column has the option for `jetbridge launch`
    and `jetbridge change-flavor`.

    The count respects your quota and the hosts that your project can use.
    It includes what preemption would free, but no promised or reserved devices.
    Flavors share hardware, so the rows do not add up.
    `jetbridge explain --flavor NAME` has the details of a 0.

    [bold]Examples[/bold]

      jetbridge capacity

      jetbridge capacity --json | jq -r '.[] | select(.fits > 0) | .name'
    """
    from jetbridge.cli.shared.output import cell, note, print_json, print_table
    from jetbridge.model.launch import option_for
    from jetbridge.reasons import counted

    client = service.connect()
    flavors = client.capacity.list()
    if as_json:
        print_json(flavors)
        return
    rows = (
        [
            each["name"],
            each["models"],
            each["vcpus"],
            each["memory_mb"],
            each["fits"],
            each["limited_by"],
            option_for(each, flavors),
        ]
        for each in flavors
    )
    columns = "FLAVOR", "DEVICES", "VCPUS", "RAM (MiB)", "CAN START", "LIMITED BY", "CHOOSE WITH"
    empty = "no flavors: an admin creates them with `jetbridge flavor generate`"
    print_table(columns, rows, empty=empty, optional=("LIMITED BY", "VCPUS", "RAM (MiB)"))
    full = [each for each in flavors if not each["fits"] and each["limited_by"] == "hosts"]
    busy = {each["id"]: _why_busy(client, each["id"], option_for(each, flavors)) for each in full[:_MAX_DRY_RUNS]}
    for flavor in flavors:
        if reason := busy.get(flavor["id"]) or flavor["reason"]:
            note(cell(f"{flavor['name']}: {reason}"))
        if flavor["moving"]:
            note(
                cell(
                    f"{flavor['name']}: devices are kept for {counted(flavor['moving'], 'server')} moving between hosts"
                )
            )


def _why_busy(client: Client, flavor_id: str, option: str) -> str:
    """Say what is in use and until when, and how a short turn could start now. ``option`` chooses the flavor.

    The text is empty for other causes, whose details an admin needs.
    """
    from jetbridge.cli.shared.sentences import said

    try:
        sentence = client.scheduler.dry_run(flavor_id)["sentence"]
    except CliError:  # a policy may forbid dry runs
        return ""
    if not sentence or not sentence["code"].startswith("busy."):
        return ""
    if sentence["remedy"] != "launch_for":
        return said(sentence, advice=False)
    return said({**sentence, "command": f"jetbridge launch NAME {option} --for {sentence['fields']['duration']}"})


def _limit(term: str) -> tuple[str, int | None]:
    name, _, value = term.rpartition("=")
    if not name or not (value in _LIMIT_KEYWORDS or re.fullmatch("[0-9]{1,10}", value)):
        raise CliError(f"invalid limit {term!r}: write CLASS=N, where N is a whole number, unlimited or default", USAGE)
    return name, _LIMIT_KEYWORDS[value] if value in _LIMIT_KEYWORDS else int(value)


def _print(result: QuotaList, as_json: bool) -> None:
    from jetbridge.cli.shared.output import print_json, print_table

    if as_json:
        print_json(result)
    else:
        rows = (
            (
                row["resource"] + (f" ({row['unit']})" if row["unit"] else ""),
                row["aliases"],
                row["used"],
                "unlimited" if row["limit"] < 0 else row["limit"],
            )
            for row in result["quotas"]
        )
        print_table(("RESOURCE", "ALIASES", "USED", "LIMIT"), rows, empty="no quotas")
    _warn_of_limits(result)


def _warn_of_limits(result: QuotaList) -> None:
    from jetbridge.cli.shared.output import cell, warn

    for row in result["quotas"]:
        if 0 <= row["limit"] < (row["used"] or 0):
            warn(f"{row['resource']} is over its limit: existing servers are kept, and new requests are refused")
        elif row["limit"] >= 0 and not row["offered"] and not row["used"]:
            warn(f"no host reports a device of class {row['resource']}: check the name")
    for request in result["waiting_over_limit"]:
        warn(
            f"server {cell(request['name'])} of project {cell(request['project'])} waits in the queue, and can start"
            f" beyond the limit. `jetbridge stop {request['id']}` cancels its wait"
        )
