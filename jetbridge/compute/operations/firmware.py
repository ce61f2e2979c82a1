"""The step that gives a stopped server another firmware. Its next start defines the guest again."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.compute import firmware, lost_disks, ownership, store
from jetbridge.compute.host import AgentHost
from jetbridge.db import compute_nodes, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model.firmware import NAMES, Firmware, boot_problem, with_firmware
from jetbridge.model.server import Server
from jetbridge.steps.firmware import record_change
from jetbridge.steps.runner import StepRun
from jetbridge.virt.storage import NVRAM


def change(host: AgentHost, run: StepRun) -> None:
    """Check the host and the disk, and then record the firmware and the hardware version."""
    server, claim = run.server, store.current_claim(host, run.server.uuid)
    wanted, version = run.details.changes["firmware"], run.details.changes["hardware_version"]
    ownership.require_folder(host, server)
    if problem := _problem(host, server, wanted):
        raise Conflict(f"Server {server.uuid} was not changed to {NAMES[wanted]}: {problem}.")
    # The note comes first, so that it is never older than the database. After a restore, it counts.
    changed = replace(claim, server=replace(server, hardware_version=version), spec=with_firmware(claim.spec, wanted))
    lost_disks.write_server_note(host, changed)

    def record(conn: Connection) -> None:
        servers.update(conn, server.uuid, hardware_version=version)
        record_change(conn, server, wanted)
        run.complete(conn)

    host.database.write(record)


def _problem(host: AgentHost, server: Server, wanted: Firmware) -> str | None:
    connection = host.connection
    if (info := connection.domain_by_uuid(server.uuid)) is not None and info.state != "shutoff":
        return "its guest is running. Stop it first"
    if wanted == "uefi" and not compute_nodes.has_uefi(store.node(host)):
        return "its host has no UEFI firmware. An administrator can install the package ovmf there"
    firmware.back_up(host, server.uuid)  # libvirt has the UEFI variables of the first release's guests
    if not server.flavor.volume_backed:
        loaders = connection.disks.boot_loaders(server.folder)
    elif volume := next((each for each in server.local_volumes if each.boots), None):
        loaders = connection.volumes.boot_loaders(str(volume.volume_id))
    else:
        return None  # the API has checked the property of the volume in Cinder
    return boot_problem(loaders, wanted, has_boot_entries=NVRAM in connection.firmware.files(server.folder))
