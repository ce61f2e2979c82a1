"""The driver for PCI passthrough. It also tracks the health of all PCI functions, and cleans whole accelerators."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace

from jetbridge.compute import store
from jetbridge.compute.devices.base import (
    AuditFinding,
    Background,
    Card,
    CleansDevices,
    Contribution,
    DeviceDriver,
    DiscoversDevices,
    Exchange,
    ExchangesCards,
    Fit,
    HasPowerHooks,
    HasProviders,
    HostTransaction,
    HostView,
    KeepsDevicesOnResize,
    ReplacesDevices,
    Scan,
    WithholdsUsedDevices,
)
from jetbridge.compute.devices.functions import device_reports
from jetbridge.compute.devices.pci import (
    assignment,
    cleaning,
    discovery,
    exchange,
    orphans,
    partitions,
    providers,
    replacement,
    unused,
)
from jetbridge.compute.devices.pci.held import mark_held_devices
from jetbridge.compute.host import AgentHost
from jetbridge.db import pci_devices
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.providers import ProviderRecord
from jetbridge.errors import DeviceIdentityMismatch
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.provider import ObservedProvider
from jetbridge.model.server import Server
from jetbridge.pci.assessment import group_in_use, related
from jetbridge.pci.device import PciDevice
from jetbridge.pci.guest_tree import DeviceFacts
from jetbridge.pci.health import group_not_viable
from jetbridge.pci.iommu import Report
from jetbridge.pci.report import identity_mismatch
from jetbridge.pci.request import PciRequest
from jetbridge.pci.start_failures import Cards
from jetbridge.pci.used import is_drive
from jetbridge.sentences.prose import unclosed
from jetbridge.virt.guest import GuestDevices
from jetbridge.virt.guest.hostdevs import pci_hostdevs
from jetbridge.virt.usage import read_usage
from jetbridge.virt.vfio import physical_functions_with_vfs


class PciDriver(
    DeviceDriver,
    DiscoversDevices,
    HasProviders,
    KeepsDevicesOnResize,
    HasPowerHooks,
    ReplacesDevices,
    ExchangesCards,
    CleansDevices,
    WithholdsUsedDevices,
):
    kind = providers.KIND
    precedence = 0

    def configured(self, reports: Sequence[Report]) -> Mapping[str, str]:
        return discovery.check_options(self.host, reports)

    def examine(self, scan: Scan) -> Scan:
        return discovery.examine(self.host, scan)

    def discover(self, node: ComputeNode, scan: Scan, *, starting: bool) -> None:
        discovery.store_devices(self.host, node.id, scan.survey, starting=starting)

    def providers(self, node: ComputeNode, observed: Mapping[str, ObservedProvider] | None) -> Contribution:
        return providers.contribute(self.host, node, observed)

    def reported(self, node: ComputeNode, uuids: Mapping[str, str], observed: Mapping[str, ObservedProvider]) -> None:
        providers.reported(self.host, node, uuids, observed)

    def reserve(self, tx: HostTransaction, claim: Claim, fit: Fit) -> None:
        claimed = assignment.claim_devices(self.host, tx, claim, fit.devices, fit.choice, fit.shared)
        unused.mark(self.host, tx, claimed)

    def exchange(self, tx: HostTransaction, leaving: Claim, entering: Claim, shared: dict[str, str | None]) -> None:
        """Move the devices that a server keeps in a resize from one of its claims to the other.

        ``shared`` maps each address to its request ID in the claim that does not hold it.
        """
        devices = [device for device in pci_devices.of_claim(tx.conn, leaving) if device.address in shared]
        moved = [replace(device, claim_uuid=entering.uuid, request_id=shared[device.address]) for device in devices]
        pci_devices.save(tx.conn, moved, now=self.host.now())
        shared.update((device.address, device.request_id) for device in devices)

    def serves(self, claim: Claim) -> bool:
        return bool(claim.spec.pci_requests)

    def verify(self, context: RequestContext, claim: Claim) -> None:
        """Raise ``DeviceIdentityMismatch`` if another card is at one of the claim's addresses."""
        host, devices = self.host, self._devices(claim)
        reports = device_reports(host, context, claim.server.uuid, only=[device.address for device in devices])
        for device in devices:
            report = reports.get(device.address)
            found = "nothing" if report is None else identity_mismatch(device, report)
            if found is not None:
                raise DeviceIdentityMismatch(
                    server=claim.server.uuid, recorded=device.identity, host=host.name, found=found
                )

    def guest_devices(self, context: RequestContext, claim: Claim) -> GuestDevices:
        return passed_through(claim.server.uuid, claim.spec.pci_requests, self._devices(claim))

    def functions(self, claim: Claim) -> Mapping[str, str]:
        return {device.address: device.address for device in self._devices(claim)}

    def before_start(self, claim: Claim) -> None:
        partitions.activate(self.host, claim)
        if self.unused(claim):
            devices = self._devices(claim)
            store.locked(self.host, None, claim.compute_node_id, lambda tx: unused.end(self.host, tx, devices))

    def after_stop(self, server_uuid: str) -> None:
        partitions.deactivate(self.host, server_uuid)

    def explain(self, context: RequestContext, claim: Claim, error: str) -> Sequence[str]:
        addresses = [device.address for device in self._devices(claim)]
        if "/dev/vfio/" in error:
            return physical_functions_with_vfs(addresses, self.host.files)
        return _group_members(self.host, context, claim.server, addresses) if "group" in error.lower() else ()

    def activate(self, tx: HostTransaction, claim: Claim) -> None:
        assignment.allocate(self.host, tx, claim)

    def release(self, tx: HostTransaction, claim: Claim) -> None:
        assignment.free(
            self.host, tx, claim.compute_node_id, claim.server.uuid, lambda device: device.claim_uuid == claim.uuid
        )

    def kept(self, context: RequestContext | None, claim: Claim) -> Mapping[str, str]:
        """Return the devices that a released server keeps, as a map from address to request ID.

        These are the devices of its ports, and of every alias that includes a drive: another drive would lack the data.
        """
        devices = self._devices(claim)
        kept_request_ids = {device.request_id for device in devices if is_drive(device.extra_info.get("class"))}
        kept_request_ids.update(request.request_id for request in claim.spec.pci_requests if request.from_port)
        return {device.address: str(device.request_id) for device in devices if device.request_id in kept_request_ids}

    def shrink(self, tx: HostTransaction, claim: Claim, after: Claim) -> None:
        kept_request_ids = {request.request_id for request in after.spec.pci_requests}
        assignment.free(
            self.host,
            tx,
            claim.compute_node_id,
            claim.server.uuid,
            lambda device: device.claim_uuid == claim.uuid and device.request_id not in kept_request_ids,
        )

    def releases_early(self) -> bool:
        """Return whether a delete must free the devices before it removes the allocation from Placement.

        It must on a host with accelerators. If a passed-through card is also offered as an accelerator, Placement
        keeps that accelerator reserved until the host reports the card as free.
        """
        return bool(self.host.settings.accelerator_device_spec)

    def replace_unhealthy(self, context: RequestContext, claim: Claim) -> replacement.Exchange:
        return replacement.replace_devices(self.host, context, claim)

    def cards(self, claim: Claim, kept: Collection[str]) -> Sequence[Card]:
        return exchange.cards(self._devices(claim), kept)

    def plan_exchange(
        self, context: RequestContext, claim: Claim, own_cards: Sequence[Card], avoided: Cards
    ) -> Exchange | None:
        return exchange.plan(self.host, context, claim, own_cards, avoided)

    def unused(self, claim: Claim) -> Collection[str]:
        with self.host.database.read() as conn:
            return [device.address for device in unused.among(conn, pci_devices.of_claim(conn, claim))]

    def mark_unused(self, tx: HostTransaction, claim: Claim, addresses: Collection[str]) -> None:
        unused.mark(self.host, tx, [each for each in pci_devices.of_claim(tx.conn, claim) if each.address in addresses])

    def resume_cleaning(self, dead_owners: Collection[str], *, starting: bool) -> None:
        cleaning.resume(self.host, dead_owners, starting=starting)

    def clean_waiting(self, background: Background, changed: Callable[[], None]) -> None:
        cleaning.clean_waiting(self.host, background, changed)

    def clean_before_start(self, claim: Claim) -> None:
        cleaning.before_start(self.host, claim)

    def clean(self, address: str, background: Background, changed: Callable[[], None], *, by_hand: bool) -> str:
        return cleaning.clean(self.host, address, background, changed, by_hand=by_hand)

    def reconcile(self, view: HostView, *, starting: bool) -> None:
        partitions.reconcile(self.host)
        orphans.free_orphans(self.host, view)
        mark_held_devices(self.host, view.node.id, starting=starting)

    def audit(self, view: HostView) -> Sequence[AuditFinding]:
        return [*orphans.findings(self.host, view), *partitions.findings(self.host, view)]

    def allocated(self, view: HostView, provider: ProviderRecord) -> Mapping[str, int]:
        with self.host.database.read() as conn:
            devices = pci_devices.of_host(conn, view.node.id)
        return Counter(
            view.consumer(device.claim_uuid, str(device.instance_uuid))
            for device in devices
            if device.owned and device.extra_info.get("rp_uuid") == provider.uuid
        )

    def _devices(self, claim: Claim) -> list[PciDevice]:
        with self.host.database.read() as conn:
            return pci_devices.of_claim(conn, claim)


def passed_through(server_uuid: str, requests: Sequence[PciRequest], devices: Sequence[PciDevice]) -> GuestDevices:
    """Return the server's ``<hostdev>`` elements, and the facts that lay out all its devices, those of ports too."""
    request_ids = {request.request_id for request in requests}
    port_request_ids = {request.request_id for request in requests if request.from_port}  # each can be detached alone
    return GuestDevices(
        hostdevs=pci_hostdevs(requests, devices),
        facts={
            device.address: DeviceFacts.of(
                {
                    **device.extra_info,
                    "address": device.address,
                    "vendor_id": device.vendor_id,
                    "product_id": device.product_id,
                    "parent_addr": device.parent_addr,
                    "numa_node": device.numa_node,
                },
                own_slot=device.parent_addr is not None or device.request_id in port_request_ids,
            )
            for device in devices
        },
        warnings=tuple(
            f"device {device.address} of server {server_uuid} has request {device.request_id}, which the server"
            " doesn't have: it is left out of the guest"
            for device in devices
            if device.request_id not in request_ids
        ),
    )


def _group_members(host: AgentHost, context: RequestContext, server: Server, assigned: Collection[str]) -> list[str]:
    """Name the functions that block the devices' IOMMU groups (https://docs.kernel.org/driver-api/vfio.html)."""
    reports = device_reports(host, context, server.uuid)
    addresses = sorted(reports.keys() & assigned)
    usage = read_usage(related(addresses, reports).difference(assigned), host.files)
    problems = (
        group_in_use(each, reports, usage, assigned) or group_not_viable(each, reports, assigned) for each in addresses
    )
    return [unclosed(problem.text) for problem in problems if problem]
