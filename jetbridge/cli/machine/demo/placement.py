"""Demonstrates a boot with PCI in Placement."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from jetbridge.cli.machine.demo.passthrough import DemoRun
from jetbridge.cli.shared.failures import CliError
from jetbridge.placement.client import PlacementClient

PCI_IN_PLACEMENT_OPTIONS: Mapping[str, Mapping[str, Any]] = {
    "pci": {"report_in_placement": True},
    "filter_scheduler": {"pci_in_placement": True},
}
"""The options that turn alias passthrough into PCI in Placement."""


@dataclass(frozen=True)
class Provider:
    """A device's provider, with its allocations before, during and after the server's life."""

    name: str
    uuid: str
    inventory: Mapping[str, Mapping[str, Any]]
    before: Mapping[str, Any]
    during: Mapping[str, Any]
    after: Mapping[str, Any]

    def to_json(self) -> dict[str, Any]:
        return {
            "provider": {"name": self.name, "uuid": self.uuid},
            "inventory": {name: dict(inventory) for name, inventory in self.inventory.items()},
            "allocations": {"before": dict(self.before), "during": dict(self.during), "after": dict(self.after)},
        }


def boot_with_placement(
    run: DemoRun, placement: PlacementClient, host: str, print_row: Callable[[str, str], None]
) -> Provider:
    """Boot and delete a server on ``host``, and show its allocation. ``print_row`` prints a label and a text.

    Raises ``CliError`` if Placement's data is not as expected.
    """
    (root,) = [each["uuid"] for each in run.client.hosts.list() if each["host"] == host]
    children = {each.uuid: each for each in placement.in_tree(root) if each.uuid != root}
    before = {uuid: placement.provider_allocations(uuid) for uuid in children}
    print_row(
        "providers", f"{len(children)} of host {host}: {_abbreviate(sorted(each.name for each in children.values()))}"
    )
    run.boot(host)
    run.inspect_server()
    server, address = run.results.server, run.results.device["address"]
    (provider_uuid,) = [
        each["rp_uuid"] for each in run.client.devices.list(server=server) if each["address"] == address
    ]
    if provider_uuid not in children:
        raise CliError(f"device {address} has no provider in Placement")
    _, inventory = placement.inventories(provider_uuid)
    during = placement.provider_allocations(provider_uuid)
    print_row("device", f"{address}, inventory of provider {children[provider_uuid].name}")
    for name, facts in inventory.items():
        print_row("inventory", f"{name}: total {facts['total']}, reserved {facts['reserved']}")
    print_row("before", _format_allocations(before[provider_uuid]))
    print_row("during", _format_allocations(during))
    run.delete()
    after = placement.provider_allocations(provider_uuid)
    print_row("after", _format_allocations(after))
    if server not in during or server in after or before[provider_uuid] != after:
        raise CliError(f"the allocation of server {server} in Placement does not match its device")
    return Provider(children[provider_uuid].name, provider_uuid, inventory, before[provider_uuid], during, after)


def _format_allocations(allocations: Mapping[str, Mapping[str, int]]) -> str:
    if not allocations:
        return "it has no allocations"
    return "; ".join(
        f"server {consumer} has {', '.join(f'{name}:{amount}' for name, amount in resources.items())}"
        for consumer, resources in allocations.items()
    )


def _abbreviate(names: list[str]) -> str:
    return ", ".join(names) if len(names) <= 4 else f"{', '.join(names[:4])}, ..."
