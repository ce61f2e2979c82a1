"""Discovers a host's hardware and stores it. A failed discovery records only the failure."""

from __future__ import annotations

import json
import logging
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from jetbridge.accelerator.ownership import check_one_owner
from jetbridge.compute import layout_warnings, shares
from jetbridge.compute.devices.base import DiscoversDevices, Scan, drivers_with
from jetbridge.compute.holders import known_guests
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.config.setting import MAX_INT
from jetbridge.config.settings import Settings
from jetbridge.db import compute_nodes, networks, promised_memory, used_devices, volume_space
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.networks import HostNetwork
from jetbridge.errors import DomainNotFound, HostNotFound, HypervisorError, JetbridgeError
from jetbridge.model.disk import fit_columns, is_uuid
from jetbridge.model.host_platform import card_bars
from jetbridge.model.host_reserve import MIN_RESERVE_MB, Promised, grown_reserve, reserve_of
from jetbridge.model.networks.routed import HOST_NETWORK
from jetbridge.numa.networks import with_networks
from jetbridge.numa.pages import ForeignMemory, HugeMemory, huge_memory, with_reserved_pages
from jetbridge.pci.nvlink import find_board
from jetbridge.virt.bad_items import log_bad_item
from jetbridge.virt.capabilities import HostResources, host_resources, max_vcpus
from jetbridge.virt.guest.definition import memory_of
from jetbridge.virt.holders import RUNNING
from jetbridge.virt.host_traits import has_uefi, host_traits
from jetbridge.virt.nodedev import host_report, parse_node_device
from jetbridge.virt.vfio import iommu_address_bits

logger = logging.getLogger(__name__)


@dataclass(frozen=True)
class Probe:
    """The result of discovery. If it failed, ``scan`` is empty and ``error`` says why."""

    node: ComputeNode
    networks: tuple[HostNetwork, ...] = ()
    scan: Scan = field(default_factory=Scan)
    error: str | None = None


def take_inventory(host: AgentHost, *, starting: bool = False) -> ComputeNode:
    """Discover and store the host, and return its row. With ``starting``, create the row and repeat all warnings.

    Raises the drivers' configuration errors, and ``HostNotFound`` if the host was removed.
    """
    drivers = sorted(drivers_with(DiscoversDevices, host.drivers), key=lambda driver: driver.precedence)
    probe = _probe(host, drivers)
    if starting:
        check_one_owner(host.name, [driver.configured(probe.scan.reports or ()) for driver in drivers])
    if probe.error is not None:
        logger.error(
            "Discovery on host %s failed: %s. Its devices are unknown: none is offered, none is freed, until a pass succeeds",
            host.name,
            probe.error,
            extra=log_fields(None),
        )
    unchanged = _stored_if_unchanged(host, probe)
    node = unchanged or host.database.write(lambda conn: _store(host, conn, probe, starting))
    for driver in drivers:
        driver.discover(node, probe.scan, starting=starting)
    if starting or unchanged is None:
        layout_warnings.renew(host, node, probe.scan)
    return node


def _probe(host: AgentHost, drivers: Sequence[DiscoversDevices]) -> Probe:
    """Query the hypervisor. Change nothing."""
    try:
        node = _storable(_read_node(host))
        host_networks = tuple(
            HostNetwork(found.name, found.kind)
            for found in host.connection.networks()
            # A name that is a UUID would be taken for the ID of a network that other hosts serve.
            if found.active
            and found.name
            and fit_columns(found.name)
            and not is_uuid(found.name)
            and (found.name != HOST_NETWORK or host.routed_network.is_offered)
        )
    except HypervisorError as error:
        return Probe(_empty_node(host), error=error.message)
    try:
        documents = host.connection.node_devices()
        scan = Scan(documents, host_report(documents, host.files, host=host.name))
        for driver in reversed(drivers):
            scan = driver.examine(scan)
        return Probe(_with_board(host, _with_bars(node, scan), scan), host_networks, scan)
    except JetbridgeError as error:
        return Probe(node, host_networks, error=error.message)


def _with_bars(node: ComputeNode, scan: Scan) -> ComputeNode:
    """Add the sizes of the cards' BARs, which the scheduler needs for every kind of device."""
    functions = (parse_node_device(document).pci for document in scan.documents or ())
    mdev_parents = {each.address for each in functions if each and each.mdev_types} - scan.whole
    if not (bars := card_bars(scan.reports or (), mdev_parents)):
        return node
    return replace(node, cpu_info=json.dumps({**json.loads(node.cpu_info or "{}"), "bars": bars}, sort_keys=True))


def _with_board(host: AgentHost, node: ComputeNode, scan: Scan) -> ComputeNode:
    """Add the GPUs of an HGX board, so that the API can tell which flavors would lack NVLink."""
    if scan.survey is None:
        return node
    board = find_board(scan.survey.reports, scan.survey.fabric, has_fabric_manager=host.fabric_manager is not None)
    if not board.gpus:
        return node
    info = {**json.loads(node.cpu_info or "{}"), "nvswitch_board": board}
    return replace(node, cpu_info=json.dumps(info, sort_keys=True))


def offered(capabilities: str, settings: Settings) -> HostResources:
    """Return the resources for servers, from libvirt's capabilities.

    Raises ``InvalidConfiguration`` for unknown CPUs or NUMA nodes.
    """
    resources = host_resources(capabilities, settings.cpu_dedicated_set, settings.cpu_shared_set)
    topology = with_networks(
        resources.topology,
        settings.neutron_physnets,
        settings.neutron_physnet_sections,
        settings.neutron_tunnel_numa_nodes,
    )
    return replace(resources, topology=topology)


def _read_node(host: AgentHost) -> ComputeNode:
    version = host.connection.version()
    resources = offered(host.connection.capabilities(), host.settings)
    virt_type = host.settings.virt_type
    features, domain_capabilities = (
        host.connection.guest_cpu_features(virt_type),
        host.connection.domain_capabilities(virt_type),
    )
    traits = host_traits(resources, features, domain_capabilities, version, virt_type)
    info = {**resources.cpu_info, "traits": sorted(traits), "max_vcpus": max_vcpus(domain_capabilities)}
    info["virt_type"] = virt_type
    if version.seabios:
        info["seabios"] = version.seabios
    if domain_capabilities:
        info["uefi"] = has_uefi(domain_capabilities)
    if bits := iommu_address_bits(host.files):
        info["iommu_address_bits"] = bits
    foreign = _foreign_memory(host)
    reserve_mb = reserve_of(host.settings.reserved_host_memory_mb, resources.memory_mb, resources.topology)
    return replace(
        _empty_node(host),
        hypervisor_type=version.type,
        hypervisor_version=version.hypervisor,
        vcpus=resources.vcpus,
        memory_mb=resources.memory_mb,
        local_gb=host.disk_gb,
        host_reserve_mb=reserve_mb,
        reserved_memory_mb=reserve_mb + sum(guest.size_mb for guest in foreign),
        numa=resources.topology and with_reserved_pages(resources.topology, foreign),
        cpu_info=json.dumps(info, sort_keys=True),
    )


def _storable(node: ComputeNode) -> ComputeNode:
    """Raise ``HypervisorError`` for a number that would overflow the sums over all hosts."""
    for name in ("memory_mb", "reserved_memory_mb", "hypervisor_version"):
        if not 0 <= getattr(node, name) <= MAX_INT:
            reason = f"the host's {name} is not between 0 and {MAX_INT}"
            raise HypervisorError(operation="discovery", host=node.host, reason=reason)
    return node


def _foreign_memory(host: AgentHost) -> list[ForeignMemory]:
    """Return the memory of the running guests that the database does not know."""
    try:
        running = [info for info in host.connection.domains() if info.state in RUNNING]
    except HypervisorError as error:  # no guest can start either, and a failed discovery would stop reconciliation
        logger.warning("Could not count the memory of other guests on host %s; will retry: %s", host.name, error)
        return []
    known = known_guests(host, (info.uuid for info in running))
    found = []
    for info in (info for info in running if info.uuid not in known):
        try:
            found.append(memory_of(host.connection.domain_xml(info.name)))
        except DomainNotFound:
            continue
        except (HypervisorError, ValueError) as error:
            log_bad_item(host.name, f"the memory of domain {info.name}", str(error))
    return found


def _empty_node(host: AgentHost) -> ComputeNode:
    """Return a node with the configured ratios and reservations, and no capacity."""
    settings = host.settings
    return ComputeNode(
        uuid=host.new_id(),
        host=host.name,
        hypervisor_hostname=host.name,
        hypervisor_type="unknown",
        hypervisor_version=0,
        vcpus=0,
        memory_mb=0,
        local_gb=0,
        cpu_allocation_ratio=settings.cpu_allocation_ratio,
        ram_allocation_ratio=settings.ram_allocation_ratio,
        disk_allocation_ratio=settings.disk_allocation_ratio,
        reserved_memory_mb=settings.reserved_host_memory_mb or 0,
        reserved_disk_gb=-(-settings.reserved_host_disk_mb // 1024),
        host_ip="127.0.0.1",
        shares=shares.offered(settings),
    )


def _leaving_promised_memory(
    host: AgentHost, conn: Connection, node: ComputeNode, stored: ComputeNode | None
) -> ComputeNode:
    """Let the default reserve grow only into memory that no server or reservation counts on."""
    wanted, present = node.host_reserve_mb, max((stored and stored.host_reserve_mb) or 0, MIN_RESERVE_MB)
    if host.settings.reserved_host_memory_mb is not None or wanted is None or wanted <= present:
        return node
    foreign_mb = node.reserved_memory_mb - wanted
    huge = huge_memory(node.numa) if node.numa else HugeMemory()
    available = node.memory_mb - huge.total - max(foreign_mb - huge.reserved, 0)
    promised = promised_memory.read(conn, replace(node, id=stored.id), host.now()) if stored else Promised()
    reserve_mb = grown_reserve(present, wanted, available, promised)
    return replace(node, host_reserve_mb=reserve_mb, reserved_memory_mb=reserve_mb + foreign_mb)


def _node_to_store(host: AgentHost, conn: Connection, probe: Probe, stored: ComputeNode | None) -> ComputeNode:
    """Return the row to store. An unreachable host keeps its last description."""
    reserved = probe.node.reserved_disk_gb + volume_space.reserved_gb(conn, probe.node)
    node = replace(_leaving_promised_memory(host, conn, probe.node, stored), reserved_disk_gb=reserved)
    if stored is None:
        return replace(node, probe_error=probe.error)
    described = stored if node.vcpus == 0 else node
    return replace(
        described,
        uuid=stored.uuid,
        shares=probe.node.shares,
        reported=stored.reported,
        id=stored.id,
        generation=stored.generation,
        created_at=stored.created_at,
        updated_at=stored.updated_at,
        probe_error=probe.error,
    )


def _stored_if_unchanged(host: AgentHost, probe: Probe) -> ComputeNode | None:
    """Return the stored row if nothing changed. A needless write makes every scheduler reload the host."""
    with suppress(HostNotFound), host.database.read() as conn:
        stored = compute_nodes.of_host(conn, host.name)
        same_networks = probe.error is not None or set(networks.of_node(conn, stored.id)) == set(probe.networks)
        if same_networks and _node_to_store(host, conn, probe, stored) == stored:
            return stored
    return None


def _store(host: AgentHost, conn: Connection, probe: Probe, starting: bool) -> ComputeNode:
    try:
        stored: ComputeNode | None = compute_nodes.of_host(conn, host.name)
    except HostNotFound:
        if not starting:
            raise
        stored = None
    if stored is not None:
        compute_nodes.lock(conn, stored.id)
    node = compute_nodes.upsert(conn, _node_to_store(host, conn, probe, stored), now=host.now())
    if probe.networks or probe.error is None:
        networks.replace(conn, node.id, probe.networks)
    if stored is None:
        used_devices.inherit(conn, node.id, host.name)
    return node
