"""The part of an inventory pass that reads device health and NVLink, and follows renumbered cards."""

from __future__ import annotations

import logging
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from jetbridge.accelerator.device_spec import first_match
from jetbridge.compute.devices.accelerator.inventory import read_lines
from jetbridge.compute.devices.pci import partitions
from jetbridge.compute.devices.pci.one_time_use import after_renumbering
from jetbridge.compute.host import AgentHost
from jetbridge.config.device_options import read_nvlink_options
from jetbridge.db import compute_nodes, device_health, pci_devices, used_devices, vgpus
from jetbridge.db.connection import Connection
from jetbridge.errors import HostNotFound, InvalidConfiguration
from jetbridge.mdev.values import address_of
from jetbridge.pci.assessment import related
from jetbridge.pci.device_spec import DeviceSpec
from jetbridge.pci.health import allowed_by
from jetbridge.pci.iommu import Report, Reports, is_gpu, slot_of
from jetbridge.pci.renumber import Moves, find_moves, new_address, renumbered, renumbered_records, renumbered_use
from jetbridge.pci.survey import Records, Survey
from jetbridge.virt.capabilities import nearest_cpu_nodes
from jetbridge.virt.device_state import device_state
from jetbridge.virt.node_xml import pci_node_name
from jetbridge.virt.usage import read_usage
from jetbridge.virt.vgpus import host_vgpus

logger = logging.getLogger(__name__)


def survey_host(
    host: AgentHost, specs: Sequence[DeviceSpec], rows: Sequence[Report], documents: Sequence[str]
) -> Survey:
    """Read the health, host usage and NVLink groups of the configured devices. Raises ``HypervisorError``."""
    reports = {row["address"]: row for row in rows}
    fabric, nodes = partitions.read_fabric(host, reports), nearest_cpu_nodes(host.connection.capabilities())
    reports = {address: _located(report, fabric.groups, nodes) for address, report in reports.items()}
    allowed, accelerators = allowed_by(specs, reports), {}
    with suppress(InvalidConfiguration):  # the accelerator driver reports the error
        lines = read_lines(host)
        accelerators = {address: line for address, report in reports.items() if (line := first_match(lines, report))}
    tracked = allowed.keys() | accelerators.keys()
    if host.settings.enabled_mdev_types:
        tracked |= {parent.address for parent in host_vgpus(documents, host.files).parents} & reports.keys()
        tracked |= {address for address, report in reports.items() if is_gpu(report)}  # a GPU's VFs may appear later
    tracked |= {reports[address].get("parent_addr", address) for address in tracked} & reports.keys()
    states = {address: device_state(reports[address], host.files) for address in sorted(tracked)}
    whole = {address for address, line in accelerators.items() if line.mdev_type is None}
    usage = read_usage(related({*allowed, *whole}, reports), host.files)
    return Survey(host.name, reports, allowed, whole, states, fabric, usage)


def _located(report: Report, groups: Mapping[str, str], cpu_nodes: Mapping[int, int | None]) -> Report:
    """Add the NVLink group. A device on a NUMA node without CPUs counts for the nearest node that has some."""
    located, node = dict(report), report["numa_node"]
    if group := groups.get(report.get("parent_addr") or report["address"]):
        located["fabric"] = group
    if node in cpu_nodes:
        located.update(numa_node=cpu_nodes[node], memory_node=node)
    return located


def follow_renumbering(host: AgentHost, reports: Reports) -> None:
    """Move the rows of cards that have a new address, with their owners and their health."""

    def moves(conn: Connection) -> Moves:
        return find_moves(device_health.of_node(conn, node.id), pci_devices.of_host(conn, node.id), reports)

    def write(conn: Connection) -> Moves:
        compute_nodes.lock(conn, node.id)
        found = moves(conn)
        _move_rows(host, conn, node.id, found, reports)
        present = set(map(slot_of, reports))
        return {old: new for old, new in found.items() if new in present}

    if not any(report["serial"] for report in reports.values()):
        return
    with suppress(HostNotFound):
        with host.database.read() as conn:
            node = compute_nodes.of_host(conn, host.name)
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
    for vgpu in vgpus.of_node(conn, node_id):
        if vgpu.address and (card := address_of(vgpu.card)):
            new_card, parent = (pci_node_name(new_address(each, card, moves)) for each in (card, vgpu.address))
            vgpus.save(conn, node_id, [replace(vgpu, card=new_card, parent=parent)], now=host.now())


def warn_of_absent_nvlink_devices(host: AgentHost, reports: Sequence[Report]) -> None:
    groups, modules = read_nvlink_options(host.settings)
    named = {*modules.values(), *(address for group in groups for address in (*group.gpus, *group.switches))}
    if absent := named - {report["address"] for report in reports}:
        logger.warning(
            "Host %s has no device at %s. Correct [pci]nvlink_group or [pci]nvlink_module_ids",
            host.name,
            ", ".join(sorted(absent)),
        )


def log_health(host: AgentHost, before: Records, after: Records) -> None:
    """Log each problem once, however many functions inherit it."""
    known = {record.problem for record in before.values()}
    for address, record in after.items():
        if record.problem is None:
            if address in before and before[address].problem:
                logger.info("Device %s of host %s is usable again", address, host.name)
        elif record.problem not in known:
            known.add(record.problem)
            logger.warning("Host %s does not offer device %s: %s", host.name, address, record.problem.text)
