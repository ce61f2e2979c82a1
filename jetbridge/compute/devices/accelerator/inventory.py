"""Discovers the host's devices that belong to the embedded accelerator service."""

from __future__ import annotations

import logging
from collections.abc import Mapping, Sequence
from typing import Any

from jetbridge.accelerator.device_spec import AcceleratorSpec, parse_accelerator_specs
from jetbridge.accelerator.inventory import Changes, changes, declared, identity_of, mark_held
from jetbridge.compute.holders import unknown_holders
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import accelerators, compute_nodes, device_health, server_arqs, used_devices
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.errors import HypervisorError
from jetbridge.virt.holders import Holders
from jetbridge.virt.hostfacts import SysfsFacts

logger = logging.getLogger(__name__)

Reports = Sequence[Mapping[str, Any]]


def read_lines(host: AgentHost) -> tuple[AcceleratorSpec, ...]:
    """Parse each line of ``[accelerator]device_spec``. Raises ``InvalidConfiguration``."""
    return parse_accelerator_specs(host.settings.accelerator_device_spec, SysfsFacts(host.files))


def store_accelerators(host: AgentHost, node: ComputeNode, reports: Reports | None) -> None:
    """Store the host's accelerators. With ``reports`` None, discovery failed: none is offered or freed.

    Raises ``InvalidConfiguration``, and changes nothing, if device_spec contradicts the hardware.
    """
    specs = read_lines(host)
    used_by_unknown_domains: Holders = {}
    if specs and reports is not None:
        try:
            used_by_unknown_domains = unknown_holders(host)
        except HypervisorError as error:
            logger.error(
                "Accelerators of host %s are not offered until its domains can be listed: %s", host.name, error
            )
            reports = None

    def pending_changes(conn: Connection) -> Changes:
        known = accelerators.of_host(conn, node.id)
        if reports is None:
            return Changes()
        present = declared(specs, reports, node.id, node.hypervisor_hostname, host.new_id)
        unusable = (
            {*device_health.problems(conn, node.id), *_renumbered_addresses(conn, node, reports)} if present else set()
        )
        return changes(known, mark_held(present, known, used_by_unknown_domains.keys() | unusable))

    def write(conn: Connection) -> Changes:
        compute_nodes.lock(conn, node.id)
        if reports is None:
            accelerators.mark_unknown(conn, node.id)
        change = pending_changes(conn)
        accelerators.remove_handles(conn, change.handles_removed)
        for gone in change.removed:
            accelerators.remove(conn, gone)
        accelerators.save(conn, change.saved, now=host.now())
        used_devices.withhold(conn, node.id)
        return change

    with host.database.read() as conn:
        unchanged = not pending_changes(conn).any and (
            reports is not None or not accelerators.has_ok_handle(conn, node.id)
        )
    if unchanged:
        return
    change = host.database.write(write)
    if change.any:
        logger.info(
            "Host %s: accelerators: %d new or changed, %d removed", host.name, len(change.saved), len(change.removed)
        )
    for handle in change.lost:
        logger.warning(
            "Host %s: %s (%s) is gone from the host or from [accelerator]device_spec while accelerator request %s"
            " has it: it is kept until the request is deleted",
            host.name,
            handle.address,
            handle.attach_type,
            handle.arq_uuid,
            extra=log_fields(None),
        )


def _renumbered_addresses(conn: Connection, node: ComputeNode, reports: Reports) -> set[str]:
    """Return the new addresses of renumbered cards that a server still has bound under their old address."""
    present = {identity_of(report): report["address"] for report in reports if report.get("serial")}
    bound = {arq.identity for arq in server_arqs.of_host(conn, node.hypervisor_hostname) if arq.identity}
    missing = {identity.partition(" ")[2] for identity in bound - present.keys()}
    return {address for identity, address in present.items() if identity.partition(" ")[2] in missing}
