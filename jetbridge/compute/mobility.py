"""Measures released servers, so that the control plane can tell whether a start may move them, and at what cost."""

from __future__ import annotations

import logging
import textwrap
from collections.abc import Iterable

from jetbridge.compute import manual_edits, volume_files
from jetbridge.compute.devices.base import HostView
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import mobility
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, JetbridgeError
from jetbridge.model.claim import Claim, Role
from jetbridge.model.mobility import Measurement

logger = logging.getLogger(__name__)

_MAX_BYTES = 2**60


def measure(host: AgentHost, claim: Claim) -> Measurement:
    """Measure the stopped guest of a claim, and store the result."""
    disks, folder = host.connection.disks, claim.server.folder
    measured = Measurement(
        disk_bytes=_total(disks.measure(folder).values()),
        image_bytes=_total(disks.measure_base(folder).values()),
        volume_bytes=_total([volume_files.allocated_by(host, claim.server.uuid)]),
        manual_edits=_manual_edits(host, claim),
    )
    report_storage(host, claim.compute_node_id)
    host.database.write(lambda conn: mobility.save_measurement(conn, claim.uuid, measured))
    return measured


def require_no_host_data(host: AgentHost, claim: Claim) -> None:
    """Raise ``Conflict`` if the server would leave data behind. A time limit then finds the record, and releases it."""
    edits = _manual_edits(host, claim)

    def write(conn: Connection) -> str | None:
        mobility.save_manual_edits(conn, claim.uuid, edits)
        return mobility.host_data(conn, claim.server, last_known=True)

    if host_data := host.database.write(write):
        raise Conflict(f"The server stays as it is, because {host_data}. Its owner or an administrator can move it")


def _manual_edits(host: AgentHost, claim: Claim) -> str | None:
    edits = " and ".join(manual_edits.tied_to_host(host, claim.server))
    return textwrap.shorten(edits, 255, placeholder="...") or None


def try_to_measure(host: AgentHost, claim: Claim) -> None:
    """Like ``measure``, but only log a failure. A start measures again before it copies."""
    try:
        measure(host, claim)
    except JetbridgeError as error:
        uuid = claim.server.uuid
        logger.warning("Could not measure the disks of server %s: %s", uuid, error, extra=log_fields(None, uuid))


def measure_released(host: AgentHost, view: HostView) -> None:
    """Measure the released servers that have no measurement, and those whose manual edits may have been removed."""
    released = [each for each in view.live.values() if each.role is Role.CURRENT and each.server.is_released]
    if not released:
        return
    with host.database.read() as conn:
        settled = mobility.settled_claims(conn, view.node.id)
    for claim in released:
        if claim.uuid not in settled and claim.server.uuid not in view.busy:
            with host.locks.try_hold(claim.server.uuid) as free:
                if free:
                    try_to_measure(host, claim)


def report_storage(host: AgentHost, node_id: int) -> str:
    """Store and return the ID of the storage that holds this host's guest folders."""
    storage_id = host.connection.disks.storage_id()[:64]
    with host.database.read() as conn:
        stored = mobility.storage_of(conn, host.name)
    if stored.storage_id != storage_id:
        host.database.write(lambda conn: mobility.save_storage_id(conn, node_id, storage_id))
    return storage_id


def _total(sizes: Iterable[int]) -> int:
    return min(max(sum(sizes), 0), _MAX_BYTES)  # a joined host can report any number
