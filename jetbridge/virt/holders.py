"""Finds the devices that a host's domains use, and those that they thereby keep from other guests."""

from __future__ import annotations

import json
import logging
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from jetbridge.errors import DomainNotFound, JetbridgeError
from jetbridge.pci.device import Condition, PciDevice
from jetbridge.virt.children import paths_of
from jetbridge.virt.connection import DomainInfo, HostFiles, HypervisorConnection
from jetbridge.virt.guest import host_backed_paths, hostdevs_of, mdevs_of
from jetbridge.virt.nodedev import parse_node_device

logger = logging.getLogger(__name__)

Holders = Mapping[str, DomainInfo]
"""The domain that uses each PCI address or mdev UUID."""

RUNNING = ("running", "paused")


def read_holders(connection: HypervisorConnection, files: HostFiles, domains: Iterable[DomainInfo]) -> Holders:
    holders: dict[str, DomainInfo] = {}
    by_path: dict[str, DomainInfo] = {}
    for info in sorted(domains, key=lambda info: info.state in RUNNING):  # a running guest wins
        try:
            xml = connection.domain_xml(info.name)
        except DomainNotFound:
            continue
        try:
            holders.update(dict.fromkeys((*hostdevs_of(xml), *mdevs_of(xml)), info))
            by_path.update(dict.fromkeys(host_backed_paths(xml), info))
        except JetbridgeError as error:
            logger.warning("Domain %s on host %s can't be read: %s", info.name, connection.host, error)
    if by_path:
        documents = [parse_node_device(document) for document in connection.node_devices()]
        addresses = paths_of(documents, files)
        holders.update({addresses[path]: info for path, info in by_path.items() if path in addresses})
    return holders


def changed_conditions(devices: Sequence[PciDevice], held: Holders) -> tuple[PciDevice, ...]:
    """Return the devices whose condition changes. If a VF is held, its PF is marked too, and the reverse."""
    foreign = {device.address for device in devices if is_used_by_other_guest(device, held)}
    foreign_pfs = {device.parent_addr for device in devices if device.address in foreign and device.parent_addr}
    in_foreign_guests = foreign | (held.keys() - {device.address for device in devices})
    changed = []
    for device in devices:
        is_held = device.address in foreign | foreign_pfs or device.parent_addr in foreign
        iommu_group = json.loads(device.extra_info.get("iommu_members", "[]")) if in_foreign_guests else ()
        is_held |= any(each in in_foreign_guests and held[each].uuid != device.instance_uuid for each in iommu_group)
        if is_held and device.condition in (Condition.OK, Condition.CLEANING):
            changed.append(replace(device, condition=Condition.HELD))
        elif not is_held and device.condition is Condition.HELD:
            changed.append(replace(device, condition=Condition.OK))
    return tuple(changed)


def is_used_by_other_guest(device: PciDevice, holders: Holders) -> bool:
    holder = holders.get(device.address)
    return holder is not None and holder.uuid != device.instance_uuid
