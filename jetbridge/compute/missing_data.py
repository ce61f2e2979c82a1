"""Finds the host's servers and volumes whose files are gone, as on a machine that replaces a lost one."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.compute import guest_warnings, lost_disks, ownership, volume_files, volume_records
from jetbridge.compute.host import AgentHost
from jetbridge.db import servers, volumes
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model.backup import has_data
from jetbridge.model.context import RequestContext
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.rpc import payloads, replies
from jetbridge.sentences.message import own

_DISKS_MISSING = GuestWarning(
    "disks-missing",
    own("Its disks are missing on its host, so it cannot start. Ask an administrator if they can be restored."),
)


def find(host: AgentHost, context: RequestContext, payload: payloads.Empty) -> replies.MissingData:
    """Serve ``find_missing_data``. It changes only the list of lost disks, and the warnings of their servers."""
    lost_disks.report(host)
    with host.database.read() as conn:
        placed = [each for each in servers.of_host(conn, host.name) if each.launched_at]
        with_data = [each.id for each in volumes.without_metadata(conn, host.name) if has_data(each)]
    if with_data and (problem := host.connection.volumes.facts().problem):
        raise Conflict(f"The host cannot use its volumes: {problem}")
    present = {each.id for each in volume_records.entries(host)} if with_data else set()
    if set(with_data) - present:
        present |= {each.volume_id for each in host.connection.volumes.inactive_files()}  # a move has the file
    without_disks = [each.uuid for each in placed if not ownership.owns_folder(host, each)]
    for uuid in without_disks:
        guest_warnings.add_until_redefined(host, uuid, _DISKS_MISSING)
    return {"servers": without_disks, "volumes": [each for each in with_data if each not in present]}


def accept_volume_folder(host: AgentHost) -> None:
    """Record that the host's volumes belong in its present volume folder, though that is not the one that had them.

    Each volume then lacks its file until it is restored. Without a folder, it would count as empty and get a blank one.
    """
    if volume_files.folder_problem(host) is None or host.connection.volumes.facts().problem is not None:
        return
    folder_id = host.connection.volumes.initialise()

    def write(conn: Connection) -> None:
        for seen in volumes.without_metadata(conn, host.name):
            if (volume := volumes.find(conn, seen.id)) and volume.folder_id and volume.host == host.name:
                volumes.save(conn, replace(volume, folder_id=folder_id))

    host.database.write(write)
    volume_records.reconcile(host)
