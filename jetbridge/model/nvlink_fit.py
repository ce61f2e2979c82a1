"""Judges the flavors for several GPUs on boards with NVSwitches: which lose NVLink, and which fit no partition. Pure."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterator, Sequence

from jetbridge.findings import WARNING, Finding
from jetbridge.model.flavor_fit import GpuFlavor, GpuHost, Problem
from jetbridge.reasons import counted, some

PARTITION_SIZES = (1, 2, 4, 8)
"""Those that Fabric Manager has on a board of eight GPUs."""


ASK_ADMIN = "Ask an administrator to set NVLink up"


def steps_command(host: str) -> str:
    return f"`jetbridge scan --nvlink --host {shlex.quote(host)}`"


def ask_admin(host: str = "HOST") -> str:
    return f"{ASK_ADMIN} ({steps_command(host)} prints the steps)"


def problems(hosts: Sequence[GpuHost], flavors: Sequence[GpuFlavor]) -> Iterator[Problem]:
    alike: dict[tuple[str, ...], list[str]] = {}
    for host in hosts:
        if names := tuple(each.flavor.name for each in flavors if loses_nvlink(each, host)):
            alike.setdefault(names, []).append(host.name)
    for names, host_names in alike.items():
        cause = f"the GPUs have NVLink, but servers of {some(names)} run without it"
        fix = f"follow the steps that {steps_command(min(host_names))} prints"
        yield Problem(Finding("flavor.no-nvlink", WARNING, some(host_names), cause, fix), host_names)
    for each in flavors:
        with_cards = each.hosts_among(hosts)
        if with_cards and not any(_has_partition(each, host) for host in with_cards):
            yield Problem(_no_partition(each), [host.name for host in with_cards])


def _no_partition(each: GpuFlavor) -> Finding:
    name = each.flavor.name
    cause = f"it cannot boot: no host has an NVLink partition of {counted(each.count, 'GPU')}"
    fix = f"check `jetbridge devices partitions`, or run `openstack flavor delete {shlex.quote(name)}`"
    return Finding("flavor.no-partition", WARNING, f"flavor {name}", cause, fix)


def loses_nvlink(flavor: GpuFlavor, host: GpuHost) -> bool:
    return flavor.count > 1 and _takes_from(flavor, host, host.board.without_nvlink)


def is_ruled_out(flavor: GpuFlavor, host: GpuHost, sizes: Collection[int]) -> bool:
    """Return whether the host's board could not serve the flavor any more, if it had only partitions of these sizes."""
    return flavor.count not in sizes and _takes_from(flavor, host, host.board.gpus)


def _takes_from(flavor: GpuFlavor, host: GpuHost, gpus: Collection[str]) -> bool:
    return flavor.devices_on(host) >= flavor.count and any(each in gpus for each in flavor.cards.get(host.name, ()))


def _has_partition(flavor: GpuFlavor, host: GpuHost) -> bool:
    return any(host.board.allows(address, flavor.count) for address in flavor.cards[host.name])
