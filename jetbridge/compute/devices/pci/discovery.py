"""Discovers the passthrough devices, and the health of the PCI functions of every kind. Follows renumbered cards."""

from __future__ import annotations

import logging
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace

from jetbridge.accelerator.ownership import Claims, pci_claims
from jetbridge.compute.devices.base import DiscoversDevices, Scan, drivers_with
from jetbridge.compute.devices.pci import lost, partitions, used
from jetbridge.compute.devices.pci.one_time_use import after_renumbering
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.config.device_options import read_nvlink_options
from jetbridge.db import accelerators, compute_nodes, device_health, pci_devices, used_devices
from jetbridge.db.connection import Connection
from jetbridge.errors import HypervisorError, InvalidConfiguration
from jetbridge.pci.device_spec import DeviceSpec
from jetbridge.pci.iommu import Report, Reports, slot_of
from jetbridge.pci.lint import shadowed_specs, suspicious_keys
from jetbridge.pci.renumber import Moves, find_moves, renumbered, renumbered_records, renumbered_use
from jetbridge.pci.survey import Records, Survey, apply_survey
from jetbridge.pci.sync import SyncResult, mark_unknown, synchronise
from jetbridge.virt.capabilities import nearest_cpu_nodes
from jetbridge.virt.connection import HypervisorVersion
from jetbridge.virt.survey import read_survey

logger = logging.getLogger(__name__)

LIVE_MIGRATION_LIBVIRT = 10_000_000
LIVE_MIGRATION_QEMU = 8_002_002
"""The first versions that can live-migrate a VFIO device (release notes of libvirt 10.0 and QEMU 8.2)."""


def check_options(host: AgentHost, reports: Sequence[Report]) -> Claims:
    """Check the ``[pci]`` options, and return the line that exposes each function."""
    specs = host.specs.read()
    read_nvlink_options(host.settings)
    used.warn_of_uncovered_kinds(host)
    with suppress(HypervisorError):  # the probe reports an unreachable hypervisor
        check_live_migratable(specs, host.connection.version)
    return pci_claims(specs, reports)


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
            reason=f"device_spec {spec.text} has live_migratable, which needs libvirt "
            f"{_format_version(LIVE_MIGRATION_LIBVIRT)} and QEMU {_format_version(LIVE_MIGRATION_QEMU)}; this host has libvirt "
            f"{_format_version(installed.libvirt)} and QEMU {_format_version(installed.hypervisor)}",
            fix="take it out, or upgrade the host",
        )


def _format_version(version: int) -> str:
    return f"{version // 1_000_000}.{version // 1000 % 1000}.{version % 1000}"


def examine(host: AgentHost, scan: Scan) -> Scan:
    """Read the health, host usage and NVLink groups of the configured devices. Raises ``HypervisorError``."""
    reports = {row["address"]: row for row in scan.reports or ()}
    fabric, nodes = partitions.read_fabric(host, reports), nearest_cpu_nodes(host.connection.capabilities())
    survey = read_survey(
        host.name,
        reports,
        host.files,
        host.specs.refresh(),
        fabric,
        nodes,
        watched=scan.watched,
        whole=scan.whole,
        ignored_options=host.settings.ignored_restrictions,
        misconfigured=scan.misconfigured,
        mistaken=scan.mistaken,
    )
    return replace(scan, reports=list(survey.reports.values()), survey=survey)


def store_devices(host: AgentHost, node_id: int, survey: Survey | None, *, starting: bool) -> None:
    """Store the devices and their health. Without a survey, mark the devices as unknown.

    Raises the errors of ``parse_device_specs``.
    """
    specs = host.specs.read()
    try:
        evidence = used.evidence_after_restore(host, node_id) if survey else None
        unknown_past = used.with_unknown_past(host, node_id, survey) if survey else set()
    except HypervisorError as error:
        logger.error("Host %s offers no devices until its guests can be read: %s", host.name, error)
        survey, evidence, unknown_past = None, None, set()

    def compare(conn: Connection) -> tuple[SyncResult, Records, Records]:
        existing, before = pci_devices.of_host(conn, node_id), device_health.of_node(conn, node_id)
        if survey is None:
            return SyncResult(updated=mark_unknown(existing)), before, before
        result = synchronise(existing, survey.reports.values(), specs, node_id, host.new_id)
        result, after = apply_survey(survey, existing, result, before)
        return result, before, lost.with_missing_cards(conn, node_id, survey, result, before, after)

    def write(conn: Connection) -> tuple[SyncResult, Records, Records]:
        compute_nodes.lock(conn, node_id)
        result, before, after = compare(conn)
        if survey:
            lost.tell_admins(conn, node_id, survey, before, after, host.now())
        pci_devices.save(conn, result.changed, now=host.now())
        device_health.replace(conn, node_id, after)
        if survey:
            update = used.plan_update(host, conn, node_id, survey, before, evidence, unknown_past)
            used.apply_update(conn, node_id, update)
        accelerators.block_conflicting_devices(conn, node_id)
        return result, before, after

    if survey is not None:
        if starting:
            _warn_of_options(host, specs, list(survey.reports.values()))
        _apply_renumbering(host, node_id, survey.reports)
    with host.database.read() as conn:  # a needless write makes every scheduler reload the host
        result, before, after = compare(conn)
        changed = (
            result.changed
            or before != after
            or (survey and used.plan_update(host, conn, node_id, survey, before, evidence, unknown_past))
        )
    if changed:
        result, before, after = host.database.write(write)
    _log_health(host, {} if starting else before, after)
    _log_changes(host, result, starting=starting)


def _apply_renumbering(host: AgentHost, node_id: int, reports: Reports) -> None:
    """Move the rows of cards that have a new address, with their owners and their health."""

    def moves(conn: Connection) -> Moves:
        return find_moves(device_health.of_node(conn, node_id), pci_devices.of_host(conn, node_id), reports)

    def write(conn: Connection) -> Moves:
        compute_nodes.lock(conn, node_id)
        found = moves(conn)
        _move_rows(host, conn, node_id, found, reports)
        present = set(map(slot_of, reports))
        return {old: new for old, new in found.items() if new in present}

    if not any(report["serial"] for report in reports.values()):
        return
    with host.database.read() as conn:
        if not moves(conn):
            return
    pairs = ", ".join(f"{old} to {new}" for old, new in host.database.write(write).items())
    logger.warning("Cards of host %s were renumbered. Their records move by serial number: %s", host.name, pairs)


def _move_rows(host: AgentHost, conn: Connection, node_id: int, moves: Moves, reports: Reports) -> None:
    devices = pci_devices.of_host(conn, node_id)
    device_health.replace(conn, node_id, renumbered_records(device_health.of_node(conn, node_id), devices, moves))
    pci_devices.save_renumbered(conn, list(map(after_renumbering, renumbered(devices, moves, reports))), now=host.now())
    uses = used_devices.of_node(conn, node_id)
    used_devices.change(conn, node_id, save=[renumbered_use(use, moves) for use in uses.values()], drop=uses)
    for driver in drivers_with(DiscoversDevices, host.drivers):
        driver.renumber(conn, node_id, moves)


def _warn_of_options(host: AgentHost, specs: Sequence[DeviceSpec], reports: Sequence[Report]) -> None:
    for text in [each.text for each in shadowed_specs(specs, reports)] + [each.text for each in suspicious_keys(specs)]:
        logger.warning("[pci]device_spec of host %s: %s", host.name, text)
    groups, modules = read_nvlink_options(host.settings)
    named = {*modules.values(), *(address for group in groups for address in (*group.gpus, *group.switches))}
    if absent := named - {report["address"] for report in reports}:
        logger.warning(
            "Host %s has no device at %s. Correct [pci]nvlink_group or [pci]nvlink_module_ids",
            host.name,
            ", ".join(sorted(absent)),
        )


def _log_health(host: AgentHost, before: Records, after: Records) -> None:
    """Log each problem once, however many functions inherit it."""
    known = {record.problem for record in before.values()}
    for address, record in after.items():
        if record.problem is None:
            if address in before and before[address].problem:
                logger.info("Device %s of host %s is usable again", address, host.name)
        elif record.problem not in known:
            known.add(record.problem)
            logger.warning("Host %s does not offer device %s: %s", host.name, address, record.problem.text)


def _log_changes(host: AgentHost, result: SyncResult, *, starting: bool) -> None:
    for warning in result.warnings:
        if warning.new or starting:
            logger.warning("Host %s: %s", host.name, warning.text, extra=log_fields(None, warning.server))
    if result.created or result.removed:
        counts = len(result.created), len(result.updated), len(result.removed)
        logger.info("Host %s: %d devices new, %d changed, %d removed", host.name, *counts)
    if starting and result.skipped:
        message = (
            "Host %s: devices in 32-bit PCI domains are left out: %s. They are behind Intel VMD; see `jetbridge scan`"
        )
        logger.info(message, host.name, ", ".join(result.skipped))
