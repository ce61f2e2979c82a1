"""Matches the stored flavors with the hosts' GPUs. It needs only the database, so `doctor` and `init` use it too."""

from __future__ import annotations

import shlex
from collections import Counter
from collections.abc import Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from jetbridge.accelerator.profile import PROFILE, request_groups
from jetbridge.db import compute_nodes, device_profiles, flavors
from jetbridge.db.connection import Connection
from jetbridge.db.gpu_fleet import GpuFleet, capacity_of
from jetbridge.findings import WARNING, Finding
from jetbridge.formats.pci_ids import product_name
from jetbridge.model import flavor_fit, nvlink_fit
from jetbridge.model.accelerator import DeviceProfile
from jetbridge.model.flavor import Flavor
from jetbridge.model.flavor_fit import GpuFlavor, GpuHost
from jetbridge.model.gpu_flavor import alias_counts
from jetbridge.model.request_group import RequestGroup
from jetbridge.pci.alias import find_alias
from jetbridge.pci.nvlink import board_of
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import Alias, AliasTable, PciRequest
from jetbridge.placement.groups import pci_groups
from jetbridge.quota import demand
from jetbridge.reasons import some

Cards = dict[str, Counter[str]]
"""Devices by host, and by the address of their card."""


class Review(NamedTuple):
    """``unknown_aliases`` has the flavors that ask for each alias that is not configured.

    ``has_only_other_hosts`` is set if hosts have reported their devices, and none has a GPU.
    """

    hosts: Sequence[GpuHost]
    flavors: Sequence[GpuFlavor]
    unknown_aliases: Mapping[str, Sequence[str]]
    has_only_other_hosts: bool

    def findings(self, host: str | None = None) -> list[Finding]:
        """Return the problems of all hosts, or those that concern one. Before any host has reported, there are none."""
        has_gpus = any(host in (None, each.name) for each in self.hosts)
        if not has_gpus and not (host is None and self.has_only_other_hosts):
            return []
        found = (*flavor_fit.problems(self.hosts, self.flavors), *nvlink_fit.problems(self.hosts, self.flavors))
        of_hosts = [each.finding for each in found if host is None or not each.hosts or host in each.hosts]
        return [*(_unknown_alias(*each) for each in self.unknown_aliases.items()), *of_hosts]


def _unknown_alias(alias: str, names: Sequence[str]) -> Finding:
    cause = f"it cannot boot: no [pci]alias line defines {alias}"
    fix = (
        "give the alias its earlier name and restart the service, or run `jetbridge flavor generate` and"
        f" `openstack flavor delete {shlex.join(names)}`"
    )
    return Finding("flavor.no-alias", WARNING, f"flavor {some(names)}", cause, fix)


def selects(alias: Alias, pools: Sequence[Pool], *, in_placement: bool) -> bool:
    request = PciRequest(alias.name, 1, alias.properties, alias.name)
    return bool(demand.candidates(request, pools, pci_groups([request]) if in_placement else ()))


def read(conn: Connection, aliases: AliasTable, *, in_placement: bool, only: Sequence[Flavor] | None = None) -> Review:
    """Match ``only`` these flavors, or else all enabled ones."""
    fleet, generated = GpuFleet.read(conn), flavors.generated_ids(conn)
    profiles = {each.name: each for each in device_profiles.listing(conn)}
    matcher = _Matcher(fleet, aliases, profiles, in_placement, {})
    matched: list[GpuFlavor] = []
    unknown: dict[str, list[str]] = {}
    for flavor in _enabled_unless(conn, only):
        if missing := [name for name in alias_counts(flavor) if find_alias(name, aliases) is None]:
            unknown.setdefault(missing[0], []).append(flavor.name)
            continue
        is_generated = flavor.flavorid in generated
        # An admin's flavor that matches no GPU may be for a drive or a NIC.
        if request := next((each for each in matcher.requests(flavor) if each[1] or is_generated), None):
            matched.append(GpuFlavor(flavor, request[0], is_generated, request[1]))
    return Review(_hosts(fleet), matched, unknown, not fleet.nodes and _has_reported_host(conn))


def _enabled_unless(conn: Connection, only: Sequence[Flavor] | None) -> Sequence[Flavor]:
    return flavors.find(conn, is_public=None, include_disabled=False) if only is None else only


def _has_reported_host(conn: Connection) -> bool:
    return any(node.reported and not node.probe_error for node in compute_nodes.listing(conn))


def _hosts(fleet: GpuFleet) -> list[GpuHost]:
    cards: dict[int, dict[str, str]] = {node: {} for node in fleet.nodes}
    for card in fleet.accelerators:
        cards.get(card.compute_node_id, {})[card.address] = product_name(card.vendor_id, card.product_id)
    for node, models in cards.items():
        models |= {each.name: f"vGPUs of class {each.resource_class}" for each in fleet.vgpus.get(node, ())}
        models |= {each.address: product_name(each.vendor_id, each.product_id) for each in fleet.gpus.get(node, ())}
    return [_host(fleet, key, models) for key, models in cards.items()]


def _host(fleet: GpuFleet, key: int, cards: Mapping[str, str]) -> GpuHost:
    node = fleet.nodes[key]
    return GpuHost(node.host, *fleet.shares[key], capacity_of(node), cards, board_of(node.cpu_info))


@dataclass(frozen=True)
class _Matcher:
    fleet: GpuFleet
    aliases: AliasTable
    profiles: Mapping[str, DeviceProfile]
    in_placement: bool
    by_alias: dict[str, Cards]

    def requests(self, flavor: Flavor) -> Iterator[tuple[int, Cards]]:
        """Yield the count of each of the flavor's requests for devices, with the GPUs that can serve it."""
        for name, count in alias_counts(flavor).items():
            if name not in self.by_alias:
                self.by_alias[name] = self._of_alias(name)
            yield count, self.by_alias[name]
        classes = Counter[str]()
        for key, value in flavor.extra_specs.items():
            if key.startswith("resources") and value.isdecimal():
                classes[key.partition(":")[2]] += int(value)
        for name, count in (+classes).items():
            yield count, self._of_vgpu_class(name)
        if profile := self.profiles.get(flavor.extra_specs.get(PROFILE, "")):
            yield from self._of_profile(profile)

    def _of_profile(self, profile: DeviceProfile) -> Iterator[tuple[int, Cards]]:
        groups = request_groups(profile.groups)[0]
        for group in groups:
            alike = [each for each in groups if each.required == group.required]
            for name in group.resources:
                yield sum(each.resources.get(name, 0) for each in alike), self._of_accelerators(group, name)

    def _of_alias(self, name: str) -> Cards:
        alias, known = find_alias(name, self.aliases), dict[Hashable, bool]()
        assert alias is not None

        def matches(pool: Pool) -> bool:
            key = pool.kind, pool.resource_class, frozenset(pool.tags.items())
            if key not in known:
                known[key] = selects(alias, [pool], in_placement=self.in_placement)
            return known[key]

        pools = ((node, pool) for node, each in self.fleet.gpus.items() for pool in each)
        return self._by_host((node, pool.address, pool.count) for node, pool in pools if matches(pool))

    def _of_vgpu_class(self, name: str) -> Cards:
        cards = ((node, card) for node, each in self.fleet.vgpus.items() for card in each)
        return self._by_host((node, card.name, card.total) for node, card in cards if card.resource_class == name)

    def _of_accelerators(self, group: RequestGroup, name: str) -> Cards:
        """Of the required traits, only that of a product narrows the choice. Operators set others in Placement."""
        products = {trait.rpartition("_")[2].lower() for trait in group.required if "_PRODUCT_ID_" in trait}
        return self._by_host(
            (card.compute_node_id, card.address, len(card.handles))
            for card in self.fleet.accelerators
            if card.resource_class == name and products <= {card.product_id}
        )

    def _by_host(self, devices: Iterator[tuple[int, str, int]]) -> Cards:
        cards: Cards = {}
        for node, address, count in devices:
            if node in self.fleet.nodes:
                cards.setdefault(self.fleet.nodes[node].host, Counter())[address] += count
        return cards
