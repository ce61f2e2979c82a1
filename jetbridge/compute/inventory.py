"""Discovers a host's hardware and stores it. A failed discovery records only the failure."""

from __future__ import annotations

import json
import logging
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from jetbridge.compute.devices import used
from jetbridge.compute.devices.accelerator.inventory import check_owners
from jetbridge.compute.devices.base import Discovers, Scan, having
from jetbridge.compute.devices.vgpu.cards import vgpu_claims
from jetbridge.compute.holders import RUNNING, known_guests
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.survey import follow_renumbering, log_health, survey_host, warn_of_absent_nvlink_devices
from jetbridge.config.nvlink_options import read_nvlink_options
from jetbridge.config.settings import Settings
from jetbridge.db import accelerators, compute_nodes, device_health, networks, pci_devices, used_devices
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.networks import HostNetwork
from jetbridge.errors import HostNotFound, HypervisorError, InvalidConfiguration, JetbridgeError
from jetbridge.numa.networks import with_networks
from jetbridge.numa.pages import ForeignMemory, with_reserved_pages
from jetbridge.pci.device_spec import DeviceSpec
from jetbridge.pci.lint import shadowed_specs, suspicious_keys
from jetbridge.pci.survey import Records, Survey, apply_survey
from jetbridge.pci.sync import SyncResult, mark_unknown, synchronise
from jetbridge.virt.capabilities import HostResources, host_resources, max_vcpus
from jetbridge.virt.connection import HypervisorVersion
from jetbridge.virt.guest_memory import memory_of_guests
from jetbridge.virt.host_traits import host_traits
from jetbridge.virt.iommu import iommu_address_bits
from jetbridge.virt.nodedev import host_report

logger = logging.getLogger(__name__)

LIVE_MIGRATION_LIBVIRT = 10_000_000
LIVE_MIGRATION_QEMU = 8_002_002
"""The first versions that can live-migrate a VFIO device (release notes of libvirt 10.0 and QEMU 8.2)."""

Reports = Sequence[Mapping[str, Any]]


@dataclass(frozen=True)
class Probe:
    """The result of discovery. If it failed, ``reports`` is None and ``error`` says why."""

    node: ComputeNode
    networks: tuple[HostNetwork, ...]
    reports: Reports | None
    error: str | None = None
    documents: Sequence[str] | None = None
    survey: Survey | None = None


@dataclass(frozen=True)
class _Changes:
    devices: SyncResult
    old_health: Records
    health: Records


def take_inventory(host: AgentHost, *, starting: bool = False) -> ComputeNode:
    """Discover and store the host, and return its row. With ``starting``, create the row and repeat all warnings.

    Raises the errors of ``parse_device_specs``, and ``HostNotFound`` if the host was removed.
    """
    specs = host.specs.read()
    if starting:
        read_nvlink_options(host.settings)
        used.warn_of_uncovered_kinds(host)
        with suppress(HypervisorError):  # probe_host reports an unreachable hypervisor
            check_live_migratable(specs, host.connection.version)
    probe = probe_host(host)
    if starting and probe.reports is not None:
        check_owners(host, specs, probe.reports, [vgpu_claims(host)])
        _log_spec_warnings(host, specs, probe.reports)
        warn_of_absent_nvlink_devices(host, probe.reports)
    if probe.reports is None:
        logger.error(
            "Discovery on host %s failed: %s. Its devices are unknown: none is offered, none is freed, until a pass succeeds",
            host.name,
            probe.error,
            extra=log_fields(None),
        )
    if probe.survey is not None:
        follow_renumbering(host, probe.survey.reports)
    node, changes = _unchanged(host, probe, specs) or host.database.write(
        lambda conn: _store(host, conn, probe, specs, starting)
    )
    log_health(host, {} if starting else changes.old_health, changes.health)
    result = changes.devices
    for driver in reversed(having(Discovers, host.drivers)):  # accelerators first: the vGPU driver skips their cards
        driver.discover(node, Scan(probe.documents, probe.reports), starting=starting)
    for warning in result.warnings:
        if warning.new or starting:
            logger.warning("Host %s: %s", host.name, warning.text, extra=log_fields(None, warning.server))
    if result.created or result.removed:
        logger.info(
            "Host %s: %d devices new, %d changed, %d removed",
            host.name,
            len(result.created),
            len(result.updated),
            len(result.removed),
        )
    if starting and result.skipped:
        message = (
            "Host %s: devices in 32-bit PCI domains are left out: %s. They are behind Intel VMD; see `jetbridge scan`"
        )
        logger.info(message, host.name, ", ".join(result.skipped))
    return node


def probe_host(host: AgentHost) -> Probe:
    """Query the hypervisor. Change nothing."""
    try:
        node = _read_node(host)
        names = tuple(HostNetwork(found.name, found.kind) for found in host.connection.networks() if found.active)
    except HypervisorError as error:
        return Probe(_empty_node(host), (), None, error.message)
    try:
        documents = host.connection.node_devices()
        survey = survey_host(host, host.specs.current(), host_report(documents, host.files, host=host.name), documents)
        return Probe(node, names, list(survey.reports.values()), documents=documents, survey=survey)
    except JetbridgeError as error:
        return Probe(node, names, None, error.message)


def check_live_migratable(specs: Sequence[DeviceSpec], version: Callable[[], HypervisorVersion]) -> None:
    """Raise ``InvalidConfiguration`` if a line sets ``live_migratable`` and the hypervisor is too old for it.

    The tag's value does not matter. ``version`` is called only if a line has the tag.
    """
    spec = next((spec for spec in specs if spec.tags.get("live_migratable")), None)
    if spec is None:
        return
    installed = version()
    if installed.libvirt < LIVE_MIGRATION_LIBVIRT or installed.hypervisor < LIVE_MIGRATION_QEMU:
        raise InvalidConfiguration(
            reason=f"device_spec line {spec.position} {spec.text} has live_migratable, which needs libvirt "
            f"{_dotted(LIVE_MIGRATION_LIBVIRT)} and QEMU {_dotted(LIVE_MIGRATION_QEMU)}; this host has libvirt "
            f"{_dotted(installed.libvirt)} and QEMU {_dotted(installed.hypervisor)}: take it out, or upgrade the host"
        )


def _dotted(version: int) -> str:
    return f"{version // 1_000_000}.{version // 1000 % 1000}.{version % 1000}"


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
    features, guests = host.connection.guest_cpu_features(virt_type), host.connection.domain_capabilities(virt_type)
    traits = host_traits(resources, features, guests, version, virt_type)
    info = {**resources.cpu_info, "traits": sorted(traits), "max_vcpus": max_vcpus(guests)}
    if bits := iommu_address_bits(host.files):
        info["iommu_address_bits"] = bits
    foreign = _foreign_memory(host)
    return replace(
        _empty_node(host),
        hypervisor_type=version.type,
        hypervisor_version=version.hypervisor,
        vcpus=resources.vcpus,
        memory_mb=resources.memory_mb,
        local_gb=host.disk_gb,
        reserved_memory_mb=host.settings.reserved_host_memory_mb + sum(guest.size_mb for guest in foreign),
        numa=resources.topology and with_reserved_pages(resources.topology, foreign),
        cpu_info=json.dumps(info, sort_keys=True),
    )


def _foreign_memory(host: AgentHost) -> list[ForeignMemory]:
    """Return the memory of the running guests that the database does not know."""
    try:
        running = [info for info in host.connection.domains() if info.state in RUNNING]
    except HypervisorError as error:  # no guest can start either, and a failed discovery would stop reconciliation
        logger.warning("Could not count the memory of other guests on host %s; will retry: %s", host.name, error)
        return []
    known = known_guests(host, (info.uuid for info in running))
    return memory_of_guests(host.connection, (info for info in running if info.uuid not in known))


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
        reserved_memory_mb=settings.reserved_host_memory_mb,
        reserved_disk_gb=-(-settings.reserved_host_disk_mb // 1024),
        host_ip="127.0.0.1",
    )


def _node_to_store(probe: Probe, stored: ComputeNode | None) -> ComputeNode:
    """Return the row to store. An unreachable host keeps its last description."""
    if stored is None:
        return replace(probe.node, probe_error=probe.error)
    described = stored if probe.node.vcpus == 0 else probe.node
    return replace(
        described,
        uuid=stored.uuid,
        reported=stored.reported,
        id=stored.id,
        generation=stored.generation,
        created_at=stored.created_at,
        updated_at=stored.updated_at,
        probe_error=probe.error,
    )


def _synchronised(
    host: AgentHost, conn: Connection, node: ComputeNode, probe: Probe, specs: Sequence[DeviceSpec]
) -> _Changes:
    existing = pci_devices.of_host(conn, node.id)
    health = device_health.of_node(conn, node.id)
    if probe.survey is None:
        return _Changes(SyncResult(updated=mark_unknown(existing)), health, health)
    result = synchronise(existing, probe.survey.reports.values(), specs, node.id, host.new_id)
    result, new_health = apply_survey(probe.survey, existing, result, health)
    return _Changes(result, health, new_health)


def _unchanged(host: AgentHost, probe: Probe, specs: Sequence[DeviceSpec]) -> tuple[ComputeNode, _Changes] | None:
    """Return the stored row and the warnings if nothing changed, else None.

    A needless write makes every scheduler reload the host.
    """
    with host.database.read() as conn:
        try:
            stored = compute_nodes.of_host(conn, host.name)
        except HostNotFound:
            return None
        if _node_to_store(probe, stored) != stored:
            return None
        result = _synchronised(host, conn, stored, probe, specs)
        if result.devices.changed or result.health != result.old_health:
            return None
        if probe.reports is not None and set(networks.of_node(conn, stored.id)) != set(probe.networks):
            return None
        if probe.survey and used.plan_update(host, conn, stored.id, probe.survey, result.old_health):
            return None
        return stored, result


def _store(
    host: AgentHost, conn: Connection, probe: Probe, specs: Sequence[DeviceSpec], starting: bool
) -> tuple[ComputeNode, _Changes]:
    try:
        stored: ComputeNode | None = compute_nodes.of_host(conn, host.name)
    except HostNotFound:
        if not starting:
            raise
        stored = None
    wanted = _node_to_store(probe, stored)
    if stored is not None:
        compute_nodes.lock(conn, stored.id)
    node = compute_nodes.upsert(conn, wanted, now=host.now())
    if probe.networks or probe.reports is not None:
        networks.replace(conn, node.id, probe.networks)
    result = _synchronised(host, conn, node, probe, specs)
    pci_devices.save(conn, result.devices.changed, now=host.now())
    device_health.replace(conn, node.id, result.health)
    if stored is None:
        used_devices.inherit(conn, node.id, host.name)
    if probe.survey:
        used.apply_update(conn, node.id, used.plan_update(host, conn, node.id, probe.survey, result.old_health))
    accelerators.mark_relatives(conn, node.id)
    return node, result


def _log_spec_warnings(host: AgentHost, specs: Sequence[DeviceSpec], reports: Reports) -> None:
    for shadow in shadowed_specs(specs, reports):
        logger.warning("[pci]device_spec of host %s: %s", host.name, shadow.text)
    for key in suspicious_keys(specs):
        logger.warning("[pci]device_spec of host %s: %s", host.name, key.text)
