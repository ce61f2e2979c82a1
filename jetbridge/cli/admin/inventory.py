"""jetbridge pools and hosts: list total and free resources."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

import typer

from jetbridge.cli.admin.device_upkeep import Host
from jetbridge.cli.admin.devices import shown_tags
from jetbridge.cli.admin.drain import drain
from jetbridge.cli.admin.host_tokens import revoke, token
from jetbridge.cli.shared import completion
from jetbridge.cli.shared.options import Json, runs_subcommand
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.reasons import some

if TYPE_CHECKING:
    from jetbridge.views.hosts import HostView
    from jetbridge.views.pools import PoolView

MAX_ADDRESSES_SHOWN = 2

host_commands = typer.Typer(invoke_without_command=True)
host_commands.command()(drain)
host_commands.command()(token)
host_commands.command()(revoke)


@with_service
def pools(service: Service, host: Host = None, as_json: Json = False) -> None:
    """List each host's PCI device pools and their free devices.

    A row has a host's devices of one model, type and NUMA node with the same
    tags. For VFs, ADDRESSES names their physical functions. --json lists the
    pools that the scheduler sees: one for the VFs of each physical function,
    and one for every other device.

    [bold]Examples[/bold]

      jetbridge pools

      jetbridge pools --host gpu001 --json
    """
    from jetbridge.cli.shared.output import print_json, print_table

    found = service.connect().devices.pools(host)
    if as_json:
        print_json(found)
        return
    columns = ("HOST", "VENDOR:PRODUCT", "TYPE", "NUMA", "ADDRESSES", "FREE", "TAGS", "MODEL")
    rows = [
        (
            equal[0]["host"],
            f"{equal[0]['vendor_id']}:{equal[0]['product_id']}",
            equal[0]["dev_type"],
            equal[0]["numa_node"],
            some([pool["address"] for pool in equal if pool["address"]], MAX_ADDRESSES_SHOWN),
            sum(pool["count"] for pool in equal),
            shown_tags(equal[0]["tags"]),
            equal[0]["product_name"],
        )
        for equal in _equal_pools(found)
    ]
    print_table(
        columns, rows, empty="no device is free" + (f" on {host}" if host else ""), optional=("TAGS", "TYPE", "NUMA")
    )


def _equal_pools(found: Sequence[PoolView]) -> list[list[PoolView]]:
    """Group the pools that differ only in their address."""
    groups: dict[tuple[object, ...], list[PoolView]] = {}
    for pool in found:
        kind = pool["host"], pool["vendor_id"], pool["product_id"], pool["dev_type"], pool["numa_node"]
        groups.setdefault((*kind, *sorted(pool["tags"].items())), []).append(pool)
    return list(groups.values())


@host_commands.callback()
@with_service
def hosts(service: Service, context: typer.Context, as_json: Json = False) -> None:
    r"""List the hosts with their state, usage and device counts.

    A host is down when it is forced down or its heartbeat is older than
    \[DEFAULT]service_down_time.

    [bold]Examples[/bold]

      jetbridge hosts

      jetbridge hosts --json | jq -r '.[] | select(.state == "down") | .host'
    """
    if runs_subcommand(context):
        return
    from jetbridge.cli.shared.output import print_json, print_table
    from jetbridge.model.space import size_text

    found = service.connect().hosts.list()
    if as_json:
        print_json(found)
        return
    columns = (
        "HOST",
        "STATE",
        "STATUS",
        "SERVERS",
        "VOLUMES",
        "VCPUS",
        "MEMORY MIB",
        "DISK GIB",
        "FREE",
        "DEVICES",
        "NOTE",
    )
    rows = [
        (
            each["host"],
            each["state"],
            each["status"],
            each["servers"],
            each["volumes"],
            f"{each['vcpus_used']}/{each['vcpus']}",
            f"{each['memory_mb_used']}/{each['memory_mb']}",
            f"{each['disk_gb_used']}/{each['disk_gb']}",
            size_text(each["space"]["free_bytes"]) if each["space"] else None,
            _device_counts(each),
            _note(each),
        )
        for each in found
    ]
    print_table(columns, rows, empty="there are no hosts yet", optional=("DISK GIB", "FREE", "MEMORY MIB", "VCPUS"))


def _note(host: HostView) -> str:
    """Return the host's NOTE column: why its devices are unknown, or why it takes no servers."""
    forced = "forced down" if host["forced_down"] else None
    low_space = host["space"]["text"] if host["space"] and host["space"]["low"] else None
    why_disabled = "its drain has failed" if host["drain_failed"] else host["disabled_reason"]
    notes = (host["link_problem"], low_space, host["probe_error"], _report_note(host), forced, why_disabled)
    return "; ".join(note for note in notes if note) or "-"


def _report_note(host: HostView) -> str | None:
    error = host["report_error"]
    if not host["reported"]:
        return f"not reported to Placement yet{f': {error}' if error else ''}"
    return f"its report to Placement fails: {error}" if error else None


def _device_counts(host: HostView) -> Mapping[str, int]:
    """Return the host's DEVICES column: PCI devices by status, then the other kinds by name and state."""
    others = host["other_devices"].items()
    named = {f"{kind} {state}": count for kind, states in others for state, count in states.items()}
    return {**_by_status(host["devices"]), **named}


def _by_status(counts: Mapping[str, int]) -> Mapping[str, int]:
    """Sort the counts in lifecycle order, with unknown statuses last."""
    known = [status for status in completion.STATUSES if status in counts]
    return {status: counts[status] for status in [*known, *(counts.keys() - set(known))]}
