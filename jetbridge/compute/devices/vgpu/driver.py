"""The driver for vGPUs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial

from jetbridge.compute import store
from jetbridge.compute.devices import other_providers
from jetbridge.compute.devices.base import (
    AuditFinding,
    Card,
    Contribution,
    DeviceDriver,
    DiscoversDevices,
    Exchange,
    ExchangesCards,
    Fit,
    FollowUp,
    HasProviders,
    HostTransaction,
    HostView,
    KeepsDevicesOnResize,
    PlansReservation,
    Reservation,
    Scan,
)
from jetbridge.compute.devices.functions import function_facts
from jetbridge.compute.devices.vgpu import cards, lifecycle
from jetbridge.compute.devices.vgpu.reconcile import reclaim_vgpus, reconcile_vgpus, restore_vgpus
from jetbridge.compute.holders import describe_use, holders_of
from jetbridge.db import providers, vgpus
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.providers import VGPU_CARD, ProviderRecord
from jetbridge.mdev.choice import VgpuRequest, choose
from jetbridge.mdev.config import VgpuConfig
from jetbridge.mdev.marks import marked
from jetbridge.mdev.values import HostVgpus, State, Vgpu, address_of
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.provider import ObservedProvider
from jetbridge.model.verdict import Selection
from jetbridge.pci.iommu import Report, is_gpu
from jetbridge.pci.mistakes import VGPU_SECTIONS, withheld_by_options
from jetbridge.pci.renumber import Moves, new_address
from jetbridge.pci.start_failures import Cards
from jetbridge.virt.guest import GuestDevices
from jetbridge.virt.guest.hostdevs import vgpu_hostdevs
from jetbridge.virt.node_xml import pci_node_name
from jetbridge.virt.vgpus import host_vgpus


class VgpuDriver(DeviceDriver, DiscoversDevices, HasProviders, PlansReservation, KeepsDevicesOnResize, ExchangesCards):
    kind = VGPU_CARD
    step = "vgpus"
    noun = "vGPUs"

    def configured(self, reports: Sequence[Report]) -> Mapping[str, str]:
        types = cards.read_vgpu_config(self.host).by_address
        return {address: f"[mdev_{name}]device_addresses" for address, name in types.items()}

    def examine(self, scan: Scan) -> Scan:
        if not self.host.settings.enabled_mdev_types:
            return scan
        parents = [parent for parent in host_vgpus(scan.documents or (), self.host.files).parents if parent.address]
        gpus = {report["address"] for report in scan.reports or () if is_gpu(report)}  # their VFs may appear later
        watched = scan.watched | {parent.address for parent in parents} | gpus
        functions = (address for parent in parents for address in (parent.address, parent.card_address))
        withheld = withheld_by_options(self.host.settings.ignored_restrictions, VGPU_SECTIONS, functions)
        return replace(scan, watched=watched, misconfigured={**scan.misconfigured, **withheld})

    def discover(self, node: ComputeNode, scan: Scan, *, starting: bool) -> None:
        documents = scan.documents and restore_vgpus(self.host, node.id, scan.documents)
        cards.store_cards(self.host, node, documents, starting=starting)

    def renumber(self, conn: Connection, node_id: int, moves: Moves) -> None:
        for vgpu in vgpus.of_node(conn, node_id):
            if vgpu.address and (card := address_of(vgpu.card)):
                new_card, parent = (pci_node_name(new_address(each, card, moves)) for each in (card, vgpu.address))
                vgpus.save(conn, node_id, [replace(vgpu, card=new_card, parent=parent)], now=self.host.now())

    def providers(self, node: ComputeNode, observed: Mapping[str, ObservedProvider] | None) -> Contribution:
        return cards.contribute(self.host, node, observed)

    def plan(self, context: RequestContext, claim: Claim, selection: Selection) -> Reservation:
        requests = (
            lifecycle.allocated_vgpus(self.host, context, claim, selection) if _flavor_requests_resources(claim) else ()
        )
        if not requests:
            return self.reserve
        discovered = cards.read_vgpus(self.host, context, claim.server.uuid)
        return partial(self._reserve, requests, cards.read_vgpu_config(self.host), discovered)

    def _reserve(
        self,
        requests: Sequence[VgpuRequest],
        config: VgpuConfig,
        discovered: HostVgpus,
        tx: HostTransaction,
        claim: Claim,
        fit: Fit,
    ) -> None:
        owned = vgpus.of_claim(tx.conn, fit.predecessor) if fit.predecessor else ()
        missing = []
        for request in requests:
            reused = [
                each for each in owned if (each.card, each.resource_class) == (request.card, request.resource_class)
            ][: request.amount]
            fit.shared.update((vgpu.uuid, None) for vgpu in reused)
            missing.append(replace(request, amount=request.amount - len(reused)))
        self._assign(missing, config, discovered, tx, claim)

    def _assign(
        self,
        requests: Sequence[VgpuRequest],
        config: VgpuConfig,
        discovered: HostVgpus,
        tx: HostTransaction,
        claim: Claim,
    ) -> None:
        host, node_id = self.host, claim.compute_node_id
        reserved: list[Vgpu] = []
        for request in requests:
            capacities = cards.current_capacities(config, tx.conn, node_id, discovered)
            ours = vgpus.of_node(tx.conn, node_id)
            chosen = choose(request, capacities, ours, claim.server.uuid, lambda: marked(host.new_id()))
            vgpus.save(tx.conn, node_id, [replace(vgpu, claim_uuid=claim.uuid) for vgpu in chosen], now=host.now())
            reserved += chosen
        tx.after_commit.append(lambda: lifecycle.log_change(host, tx.context, "Reserved", reserved, claim.server.uuid))

    def exchange(self, tx: HostTransaction, leaving: Claim, entering: Claim, shared: dict[str, str | None]) -> None:
        moved = [
            replace(each, claim_uuid=entering.uuid) for each in vgpus.of_claim(tx.conn, leaving) if each.uuid in shared
        ]
        vgpus.save(tx.conn, entering.compute_node_id, moved, now=self.host.now())

    def cards(self, claim: Claim, kept: Collection[str]) -> Sequence[Card]:
        owned, found = self._vgpus(claim), []
        for provider, name in self._card_names().items():
            names = tuple(vgpu.held_as for vgpu in owned if vgpu.card == name)
            if names and provider not in kept and (address := address_of(name)):
                found.append(Card(self.kind, address, (address, *names), provider))
        return found

    def plan_exchange(
        self, context: RequestContext, claim: Claim, own_cards: Sequence[Card], avoided: Cards
    ) -> Exchange | None:
        host, names, owned = self.host, self._card_names(), self._vgpus(claim)
        leaving = [str(card.provider) for card in own_cards if card.address in avoided]
        old = {provider: [vgpu for vgpu in owned if vgpu.card == names[provider]] for provider in leaving}
        freed = {provider: Counter(vgpu.resource_class for vgpu in each) for provider, each in old.items()}
        chosen = other_providers.choose(host, context, claim, freed, avoided)
        if chosen is None or not names.keys() >= set(chosen.values()):
            return None
        taken = {chosen[provider]: amounts for provider, amounts in freed.items()}
        requests = [VgpuRequest(names[key], *each) for key, amounts in taken.items() for each in amounts.items()]
        config, discovered = cards.read_vgpu_config(host), cards.read_vgpus(host, context, claim.server.uuid)

        def reserve(tx: HostTransaction, claim: Claim) -> Claim:
            # Reconciliation removes the unassigned vGPUs that cannot be reused.
            unassigned = [replace(vgpu, server=None, claim_uuid=None) for each in old.values() for vgpu in each]
            vgpus.save(tx.conn, claim.compute_node_id, unassigned, now=host.now())
            self._assign(requests, config, discovered, tx, claim)
            return claim

        return Exchange(reserve, freed, taken, other_providers.of_groups(claim, chosen))

    def _card_names(self) -> dict[str, str]:
        """Return the node device name of each card, by provider UUID."""
        node = store.node(self.host)
        with self.host.database.read() as conn:
            records = [each for each in providers.of_node(conn, node.id) if each.kind == self.kind]
        return {each.uuid: each.name.removeprefix(cards.provider_name(node, "")) for each in records}

    def serves(self, claim: Claim) -> bool:
        return _flavor_requests_resources(claim) and bool(self._vgpus(claim))

    def prepare(self, context: RequestContext, claim: Claim, check_cancelled: Callable[[], None]) -> None:
        reused = all(vgpu.state is State.READY for vgpu in self._vgpus(claim))
        lifecycle.create_for_new_claim(self.host, context, claim)
        if not reused:  # a card can be full with fewer vGPUs than its functions advertised
            self.host.follow_ups.add(FollowUp.INVENTORY)

    def verify(self, context: RequestContext, claim: Claim) -> None:
        lifecycle.create_missing(self.host, context, claim)

    def guest_devices(self, context: RequestContext, claim: Claim) -> GuestDevices:
        vfs, mdevs = vgpu_hostdevs(self._vgpus(claim), self.host.settings.mdev_types)
        facts = function_facts(self.host, context, claim, self.functions(claim))
        return GuestDevices(vfs, mdevs, facts=facts)

    def functions(self, claim: Claim) -> Mapping[str, str]:
        return {vgpu.held_as: vgpu.address for vgpu in self._vgpus(claim) if vgpu.address}

    def teardown(self, context: RequestContext | None, claim: Claim) -> None:
        lifecycle.clear_vendor_types(self.host, context, claim)

    def release(self, tx: HostTransaction, claim: Claim) -> None:
        lifecycle.free(self.host, claim.compute_node_id, claim.server.uuid, claim.uuid, tx)

    def releases_early(self) -> bool:
        """A vGPU must be free in the database before Placement offers it again."""
        return True

    def reclaim(self, names: Collection[str]) -> None:
        if self.host.settings.enabled_mdev_types:
            reclaim_vgpus(self.host, store.node(self.host).id, names)

    def reconcile(self, view: HostView, *, starting: bool) -> None:
        if reconcile_vgpus(self.host, view.node.id):  # a recovery is waiting for that capacity
            cards.store_cards(self.host, view.node, self.host.connection.node_devices())

    def audit(self, view: HostView) -> Sequence[AuditFinding]:
        idle = [vgpu for vgpu in self._host_vgpus(view) if vgpu.server not in view.busy]
        if not idle:
            return ()
        discovered, holders = cards.read_vgpus(self.host), holders_of(self.host, view.domains.values())
        findings = []
        for vgpu in idle:
            owner, holder = vgpu.server, holders.get(vgpu.held_as)
            if owner is not None and view.owner(vgpu.claim_uuid, owner) is None:
                findings.append(
                    AuditFinding("vgpus", vgpu.uuid, f"is held by server {owner}, which is not on this host")
                )
            elif vgpu.state is State.READY and not any(
                instance.active and vgpu.is_(instance) for instance in discovered.instances
            ):
                findings.append(AuditFinding("vgpus", vgpu.uuid, f"({vgpu.type}) is not on {vgpu.parent}"))
            if holder is not None and holder.uuid != owner and holder.uuid not in view.busy:
                recorded = "no server" if owner is None else f"server {owner}"
                findings.append(
                    AuditFinding("domains", vgpu.uuid, f"is owned by {recorded}, and {describe_use(holder)}")
                )
        return findings

    def allocated(self, view: HostView, provider: ProviderRecord) -> Mapping[str, int]:
        return Counter(
            view.consumer(vgpu.claim_uuid, vgpu.server)
            for vgpu in self._host_vgpus(view)
            if vgpu.server is not None and cards.provider_name(view.node, vgpu.card) == provider.name
        )

    def _vgpus(self, claim: Claim) -> Sequence[Vgpu]:
        with self.host.database.read() as conn:
            return vgpus.of_claim(conn, claim)

    def _host_vgpus(self, view: HostView) -> Sequence[Vgpu]:
        with self.host.database.read() as conn:
            return vgpus.of_node(conn, view.node.id)


def _flavor_requests_resources(claim: Claim) -> bool:
    """Return whether the flavor names resources, which is the only way to request a vGPU."""
    return any(name.startswith("resources") for name in claim.spec.flavor.extra_specs)
