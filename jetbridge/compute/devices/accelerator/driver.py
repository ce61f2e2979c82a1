"""The driver for accelerators.

Cyborg binds one set of ARQs per server. During a move, the allocation in Placement keeps the other claim's devices.
"""

from __future__ import annotations

import logging
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace

from jetbridge.accelerator.bindings import requested_profiles
from jetbridge.accelerator.device_spec import first_match
from jetbridge.accelerator.inventory import identity_of
from jetbridge.accelerator.ownership import accelerator_claims, check_one_owner, pci_claims
from jetbridge.compute.devices import other_providers
from jetbridge.compute.devices.accelerator import inventory, providers, requests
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
    Scan,
)
from jetbridge.compute.devices.functions import device_reports, function_facts
from jetbridge.db import accelerators, pci_devices, server_arqs, used_devices
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.providers import ProviderRecord
from jetbridge.errors import AcceleratorRequestOpFailed, DeviceIdentityMismatch, InvalidConfiguration
from jetbridge.model.accelerator import AcceleratorCondition, AttachHandle, ServerArq
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.provider import ObservedProvider
from jetbridge.pci.iommu import Report
from jetbridge.pci.mistakes import withheld_by_options
from jetbridge.pci.start_failures import Cards
from jetbridge.pci.used import is_drive
from jetbridge.virt.guest import GuestDevices, MdevHostdev, PciHostdev, read_address

logger = logging.getLogger(__name__)


class AcceleratorDriver(DeviceDriver, DiscoversDevices, HasProviders, ExchangesCards):
    kind = providers.KIND
    step = "accelerators"
    single_binding = True
    noun = "accelerators"
    precedence = 1  # the vGPU driver skips the cards of accelerators

    def configured(self, reports: Sequence[Report]) -> Mapping[str, str]:
        return accelerator_claims(inventory.read_lines(self.host), reports)

    def examine(self, scan: Scan) -> Scan:
        try:
            specs = inventory.read_lines(self.host)
        except InvalidConfiguration:  # ``discover`` reports the error
            return scan
        matched = {report["address"]: spec for report in scan.reports or () if (spec := first_match(specs, report))}
        passed_through = {address for address, spec in matched.items() if spec.mdev_type is None}
        misconfigured = {
            **{address: problem for address, problem in scan.misconfigured.items() if address not in matched},
            **withheld_by_options(self.host.settings.ignored_restrictions, ("[accelerator]",), matched),
        }
        mistaken = {address: spec.problem for address, spec in matched.items() if spec.problem}
        watched = scan.watched.union(matched)
        whole = scan.whole | passed_through
        return replace(scan, watched=watched, whole=whole, misconfigured=misconfigured, mistaken=mistaken)

    def discover(self, node: ComputeNode, scan: Scan, *, starting: bool) -> None:
        host, reports = self.host, scan.reports or ()
        try:
            check_one_owner(host.name, [pci_claims(host.specs.current(), reports), self.configured(reports)])
            inventory.store_accelerators(host, node, scan.reports)
        except InvalidConfiguration as error:
            if starting:
                raise
            logger.error("Could not update the accelerators of host %s: %s", host.name, error.message)

    def providers(self, node: ComputeNode, observed: Mapping[str, ObservedProvider] | None) -> Contribution:
        return providers.contribute(self.host, node, observed)

    def reported(self, node: ComputeNode, uuids: Mapping[str, str], observed: Mapping[str, ObservedProvider]) -> None:
        providers.reported(self.host, node, uuids, observed)

    def reserve(self, tx: HostTransaction, claim: Claim, fit: Fit) -> None:
        """Adopt the ARQs that the conductor bound for a build."""
        if self.serves(claim):
            server_arqs.assign(tx.conn, claim.server.uuid, claim.uuid)

    def serves(self, claim: Claim) -> bool:
        return bool(requested_profiles(claim.spec))

    def prepare(self, context: RequestContext, claim: Claim, check_cancelled: Callable[[], None]) -> None:
        arqs = self._arqs(claim)
        if claim.server.launched_at is not None or claim.server.stale_definition:
            self._bind_again(context, claim, arqs)
        server = replace(claim.server, flavor=claim.spec.flavor)
        requests.attach_accelerators(self.host, context, server, check_cancelled)

    def verify(self, context: RequestContext, claim: Claim) -> None:
        """Raise ``DeviceIdentityMismatch`` if another card is at one of the claim's addresses."""
        host, arqs = self.host, self._arqs(claim)
        if not arqs:
            raise AcceleratorRequestOpFailed(
                op="use",
                reason=f"server {claim.server.uuid} has none on host {host.name}. Shelve it; its next start binds them again",
            )
        recorded = {str(arq.address): arq.identity for arq in arqs if arq.identity is not None}
        reports = device_reports(host, context, claim.server.uuid, only=recorded) if recorded else {}
        for address, identity in recorded.items():
            found = identity_of(reports[address]) if address in reports else "nothing"
            if found != identity:
                raise DeviceIdentityMismatch(server=claim.server.uuid, recorded=identity, host=host.name, found=found)
        if any(arq.mdev for arq in arqs):
            requests.make_mdevs(host, context, claim.server)

    def guest_devices(self, context: RequestContext, claim: Claim) -> GuestDevices:
        arqs = [arq for arq in self._arqs(claim) if arq.port_id is None]  # the others reach the guest as NICs
        pci_addresses = [arq.address for arq in arqs if arq.address and not arq.mdev]
        return GuestDevices(
            tuple(PciHostdev(managed=True, source=read_address(address)) for address in pci_addresses),
            tuple(MdevHostdev(uuid=arq.mdev) for arq in arqs if arq.mdev),
            facts=function_facts(self.host, context, claim, self.functions(claim)),
        )

    def functions(self, claim: Claim) -> Mapping[str, str]:
        return {arq.mdev or arq.address: arq.address for arq in self._arqs(claim) if arq.address}

    def activate(self, tx: HostTransaction, claim: Claim) -> None:
        if claim.server.launched_at is not None:  # clean the functions that the new binding no longer has
            self.shrink(tx, claim, claim)

    def teardown(self, context: RequestContext | None, claim: Claim) -> None:
        if self._arqs(claim):
            with self._refreshing_if_lost(claim.compute_node_id):
                requests.drop_accelerators(self.host, context, claim.server.uuid)

    @contextmanager
    def _refreshing_if_lost(self, node_id: int) -> Iterator[None]:
        """Offer a renumbered card at its new address after the block has deleted its ARQ, and with it the old handle."""
        had_lost_handles = bool(self._lost_handles(node_id))
        yield
        if had_lost_handles:
            self.host.follow_ups.add(FollowUp.REFRESH)

    def _lost_handles(self, node_id: int) -> list[AttachHandle]:
        with self.host.database.read() as conn:
            handles = [handle for each in accelerators.of_host(conn, node_id) for handle in each.handles]
        return [handle for handle in handles if handle.condition is AcceleratorCondition.LOST]

    def release(self, tx: HostTransaction, claim: Claim) -> None:
        """Queue the functions for cleaning. ``teardown`` is too early, because a revert binds them again after it."""
        if self.serves(claim):
            self._queue_cleaning(tx, claim, ())

    def kept(self, context: RequestContext | None, claim: Claim) -> Mapping[str, str]:
        """Keep the functions of ports, and the flavor's whole device profile if it has a drive."""
        arqs = [arq for arq in self._arqs(claim) if arq.address]
        reports = device_reports(self.host, context, claim.server.uuid, only=[str(arq.address) for arq in arqs])
        has_drive = any(is_drive(report.get("class")) for report in reports.values())
        return {arq.mdev or str(arq.address): arq.requester_id for arq in arqs if has_drive or arq.port_id}

    def cards(self, claim: Claim, kept: Collection[str]) -> Sequence[Card]:
        arqs = self._arqs(claim)
        if any((arq.mdev or arq.address) in kept for arq in arqs):
            return ()  # an exchange binds all ARQs again, which could change that device too
        with self.host.database.read() as conn:
            addresses = {each.rp_uuid: each.address for each in accelerators.of_host(conn, claim.compute_node_id)}
        names: dict[str, list[str]] = {}
        for arq in arqs:
            if arq.address and arq.rp_uuid and arq.rp_uuid not in kept:
                names.setdefault(arq.rp_uuid, []).extend(filter(None, (arq.address, arq.mdev)))
        return [Card(self.kind, addresses.get(key, each[0]), tuple(each), key) for key, each in names.items()]

    def plan_exchange(
        self, context: RequestContext, claim: Claim, own_cards: Sequence[Card], avoided: Cards
    ) -> Exchange | None:
        """Change only the providers. ``prepare`` binds the ARQs to them."""
        freed = {str(card.provider): Counter[str]() for card in own_cards if card.address in avoided}
        for group in claim.spec.groups:
            for provider in freed.keys() & group.providers:
                freed[provider].update(group.resources)
        if (chosen := other_providers.choose(self.host, context, claim, freed, avoided)) is None:
            return None
        staying = [arq.address for arq in self._arqs(claim) if arq.rp_uuid not in freed]

        def reserve(tx: HostTransaction, claim: Claim) -> Claim:
            self._queue_cleaning(tx, claim, staying)
            return claim

        taken = {chosen[provider]: amounts for provider, amounts in freed.items()}
        return Exchange(reserve, freed, taken, other_providers.of_groups(claim, chosen))

    def vacate(self, context: RequestContext, claim: Claim, after: Claim) -> None:
        if requested_profiles(after.spec) != requested_profiles(claim.spec):
            with self._refreshing_if_lost(claim.compute_node_id):
                self._drop(context, claim.server.uuid, keep_ports=True)

    def shrink(self, tx: HostTransaction, claim: Claim, after: Claim) -> None:
        self._queue_cleaning(tx, claim, [arq.address for arq in server_arqs.of_server(tx.conn, claim.server.uuid)])

    def _queue_cleaning(self, tx: HostTransaction, claim: Claim, kept: Collection[str | None]) -> None:
        uses = used_devices.of_node(tx.conn, claim.compute_node_id).values()
        passed_through = (
            {device.address for device in pci_devices.of_instance(tx.conn, claim.server.uuid)} if uses else ()
        )
        to_clean = [use for use in uses if use.claim_uuid == claim.uuid and use.address not in {*passed_through, *kept}]
        project = claim.server.project_id  # it may have changed since the claim
        released = [replace(use, claim_uuid=None, project_id=use.project_id and project) for use in to_clean]
        used_devices.change(tx.conn, claim.compute_node_id, save=released)
        if to_clean:
            tx.follow_ups.update((FollowUp.CLEAN, FollowUp.REPORT))

    def reconcile(self, view: HostView, *, starting: bool) -> None:
        requests.drop_orphaned_accelerators(
            self.host, view.node.hypervisor_hostname, view.claimants, frozenset(view.domains)
        )
        requests.drop_unclaimed_accelerators(self.host, view)

    def audit(self, view: HostView) -> Sequence[AuditFinding]:
        with self.host.database.read() as conn:
            arqs = server_arqs.of_host(conn, view.node.hypervisor_hostname)
        owners = {arq.arq_uuid: arq.instance_uuid for arq in arqs}
        handles = [each for each in self._lost_handles(view.node.id) if each.arq_uuid in owners]
        # A card that has only left [accelerator]device_spec still works.
        reports = device_reports(self.host, None, only=[each.address for each in handles]) if handles else {}
        identities = {arq.arq_uuid: arq.identity for arq in arqs}
        lost = [
            AuditFinding(
                "devices",
                handle.address,
                f"is an accelerator of server {owners[handle.arq_uuid]}, but is gone or has another address. Run"
                f" `jetbridge stop {owners[handle.arq_uuid]}`; its next start binds another",
            )
            for handle in handles
            if handle.address not in reports
            or identities[handle.arq_uuid] not in (None, identity_of(reports[handle.address]))
        ]
        return lost + [
            AuditFinding(
                "devices", str(arq.arq_uuid), f"is an ARQ of server {arq.instance_uuid}, which is not on this host"
            )
            for arq in arqs
            if arq.instance_uuid not in view.claimants | view.busy
        ]

    def allocated(self, view: HostView, provider: ProviderRecord) -> Mapping[str, int]:
        with self.host.database.read() as conn:
            return providers.owned(conn, view, provider.uuid)

    def _bind_again(self, context: RequestContext, claim: Claim, arqs: Sequence[ServerArq]) -> None:
        """Bind new ARQs on the providers that the claim has allocated.

        Cyborg binds all of a server's ARQs in one call, so those that a released server kept for its ports are replaced.
        """
        host, uuid, profiles = self.host, claim.server.uuid, requested_profiles(claim.spec)
        chosen = {group.requester_id: group.providers for group in claim.spec.groups}
        are_bound = all(
            arq.attach_type and arq.rp_uuid in (chosen.get(arq.requester_id) or [arq.rp_uuid]) for arq in arqs
        )
        if are_bound and {each.port_id for each in profiles} <= {arq.port_id for arq in arqs}:
            return
        self._drop(context, uuid)
        bindings = host.bindings.by(host.source, context, uuid)
        bindings.create(uuid, 0, claim.spec.project_id, profiles, claim.uuid)
        bindings.bind(uuid, host.name, chosen)

    def _drop(self, context: RequestContext, uuid: str, *, keep_ports: bool = False) -> None:
        if not requests.drop_accelerators(self.host, context, uuid, keep_ports=keep_ports):
            raise AcceleratorRequestOpFailed(
                op="delete", reason=f"the service still has earlier requests of server {uuid}"
            )

    def _arqs(self, claim: Claim) -> list[ServerArq]:
        return [arq for arq in self.host.bindings.of_server(claim.server.uuid) if arq.claim_uuid == claim.uuid]
