"""Reports PCI devices to Placement (``[pci]report_in_placement``)."""

from __future__ import annotations

import logging
from collections.abc import Iterable, Mapping
from dataclasses import replace

from jetbridge.compute.devices.base import Contribution
from jetbridge.compute.devices.pci.one_time_use import after_report
from jetbridge.compute.host import AgentHost
from jetbridge.db import claims, compute_nodes, pci_devices, providers, used_devices
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.providers import ProviderRecord
from jetbridge.errors import PlacementPciException
from jetbridge.model.provider import ObservedProvider
from jetbridge.pci.device import PciDevice
from jetbridge.pci.parsing import lenient_bool
from jetbridge.pci.used import MARK, RESERVED
from jetbridge.placement.host_traits import REMOTE_MANAGED_PORTS
from jetbridge.placement.pci_tree import ONE_TIME_USE, PciTree, pci_tree

logger = logging.getLogger(__name__)

KIND = "pci"


def contribute(host: AgentHost, node: ComputeNode, observed: Mapping[str, ObservedProvider] | None) -> Contribution:
    """Return the providers of the host's PCI devices. Raises ``PlacementPciException`` or a subclass."""
    with host.database.read() as conn:
        devices = pci_devices.of_host(conn, node.id)
        consumers = claims.consumers_of_node(conn, node.id)
        records = [record for record in providers.of_node(conn, node.id) if record.kind == KIND]
    if not host.settings.pci_report_in_placement:
        if records:
            raise PlacementPciException(
                error=f"[pci]report_in_placement is off, but host {host.name} has reported {len(records)} providers"
                f" ({records[0].name}, ...): it can't be switched off again, set it to true"
            )
        return Contribution(root_traits=_host_traits(devices))
    devices = [replace(each, instance_uuid=consumers.get(each.claim_uuid, each.instance_uuid)) for each in devices]
    tree = _tree(host, node, devices, _providers_from_records(records, devices) if observed is None else observed)
    owned = ((str(each.instance_uuid), tree.devices.get(each.address)) for each in devices if each.owned)
    pairs = frozenset((consumer, name) for consumer, name in owned if name)
    return Contribution(tree.providers, tree.heal, _host_traits(devices), tree.warnings, pairs)


def reported(
    host: AgentHost, node: ComputeNode, uuids: Mapping[str, str], observed: Mapping[str, ObservedProvider]
) -> None:
    """Store each device's provider and its one-time-use state."""
    if not host.settings.pci_report_in_placement:
        with host.database.read() as conn:
            count = len(pci_devices.of_host(conn, node.id))
        logger.info(
            "update_provider_tree: [pci]report_in_placement is off on host %s: its %d devices are not reported",
            host.name,
            count,
        )
        return

    def write(conn: Connection) -> list[PciDevice]:
        compute_nodes.lock(conn, node.id)
        devices = pci_devices.of_host(conn, node.id)
        updated = _apply_report(host, node, devices, uuids, observed)
        pci_devices.save(conn, updated, now=host.now())
        reserved = {device.address for device in devices if device.extra_info.get(MARK) == RESERVED}
        unreserved = [each.address for each in updated if each.address in reserved and MARK not in each.extra_info]
        used_devices.change(conn, node.id, drop=unreserved)
        used_devices.withhold(conn, node.id)
        return devices

    with host.database.read() as conn:
        devices = pci_devices.of_host(conn, node.id)
    if _apply_report(host, node, devices, uuids, observed):
        devices = host.database.write(write)
    _log_providers(host, _tree(host, node, devices, observed), devices, uuids)


def _host_traits(devices: Iterable[PciDevice]) -> frozenset[str]:
    has_remote = any(lenient_bool(device.pool_tags.get("remote_managed")) for device in devices)
    return frozenset({REMOTE_MANAGED_PORTS}) if has_remote else frozenset()


def _tree(
    host: AgentHost, node: ComputeNode, devices: Iterable[PciDevice], observed: Mapping[str, ObservedProvider]
) -> PciTree:
    return pci_tree(node.hypervisor_hostname, devices, host.specs.current(), observed)


def _providers_from_records(
    records: Iterable[ProviderRecord], devices: Iterable[PciDevice]
) -> dict[str, ObservedProvider]:
    """Return the providers as the database knows them, to detect a harmful device_spec change without Placement."""
    owned = [device for device in devices if device.owned and device.instance_uuid is not None]
    observed = {}
    for record in records:
        allocations: dict[str, dict[str, int]] = {}
        for device in owned:
            if device.extra_info.get("rp_uuid") == record.uuid:
                for name in record.inventories:
                    amounts = allocations.setdefault(str(device.instance_uuid), {})
                    amounts[name] = amounts.get(name, 0) + 1
        observed[record.name] = ObservedProvider(record.traits, allocations)
    return observed


def _apply_report(
    host: AgentHost,
    node: ComputeNode,
    devices: Iterable[PciDevice],
    uuids: Mapping[str, str],
    observed: Mapping[str, ObservedProvider],
) -> list[PciDevice]:
    """Apply the reported provider UUIDs and reservations, and return the devices that change."""
    devices = list(devices)
    tree = _tree(host, node, devices, observed)
    one_time_use_providers = {provider.name for provider in tree.providers if ONE_TIME_USE in provider.traits}
    # Cards can be renumbered during a report. A provider that still offers the previous card's class is not theirs yet.
    outdated = {
        provider.name
        for provider in tree.providers
        if provider.name in observed and observed[provider.name].reserved.keys() - provider.inventories.keys()
    }
    changed = []
    for device in devices:
        if (name := tree.devices.get(device.address, "")) in outdated:
            continue
        extra = {key: value for key, value in device.extra_info.items() if key != "rp_uuid"}
        if name in uuids:
            extra["rp_uuid"] = uuids[name]
        updated = replace(device, extra_info=extra)
        if name in observed:
            updated = after_report(
                updated,
                max(observed[name].reserved.values(), default=0),
                one_time_use=name in one_time_use_providers,
                cleaner=host.settings.pci_cleaner is not None,
            )
        if updated != device:
            changed.append(updated)
    return changed


def _log_providers(host: AgentHost, tree: PciTree, devices: Iterable[PciDevice], uuids: Mapping[str, str]) -> None:
    by_name = {provider.name: provider for provider in tree.providers}
    for device in devices:
        name = tree.devices.get(device.address)
        if name is None or name not in uuids:
            logger.info(
                "update_provider_tree: host %s: device %s is not reported: its [pci]device_spec line has a physical_network, or none"
                " matches it",
                host.name,
                device.identity,
            )
            continue
        ((resource_class, inventory),) = by_name[name].inventories.items()
        logger.info(
            "update_provider_tree: host %s: device %s is inventory of provider %s (%s), %s total %d",
            host.name,
            device.identity,
            name,
            uuids[name],
            resource_class,
            inventory.total,
        )
