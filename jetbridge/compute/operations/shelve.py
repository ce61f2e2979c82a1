"""The hosts' steps of snapshot, shelve and unshelve."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.compute import disks, ownership, space
from jetbridge.compute.host import AgentHost
from jetbridge.compute.operations import export, guest
from jetbridge.db import shelved_firmware
from jetbridge.errors import Conflict
from jetbridge.model.workflow import ImageRole
from jetbridge.steps.runner import Job

_LAYOUT = "layout.xml"


def check_space(host: AgentHost, job: Job) -> None:
    """Check for space before the guest is stopped, so that a shelve that cannot succeed leaves it running."""
    ownership.require_folder(host, job.server)
    if not job.server.flavor.volume_backed:
        space.require(host, space.SNAPSHOT, space.snapshot_bytes(host, job.server.folder, live=False))


def upload(host: AgentHost, job: Job) -> None:
    """Upload the root disk to the operation's image. A shelve also saves the firmware state."""
    image_id, server = str(job.details.image_id), job.server
    if server.flavor.volume_backed:  # there is no image, so the firmware state is stored under the server's UUID
        _save_firmware(host, job, server.uuid)
        return
    if host.image_files.has_data(job.context, image_id):
        if not job.details.upload_started:
            raise Conflict(f"Image {image_id} already has data that this operation did not upload. Retry the action")
        return
    ownership.require_folder(host, server)
    if job.workflow.image is ImageRole.SHELVED_DISK:
        _save_firmware(host, job, image_id)
    job.commit(upload_started=True)
    disks.snapshot(
        host, job.context, server, server.folder, image_id, guest.progress_of(host, job), claim=job.details.source
    )


def _save_firmware(host: AgentHost, job: Job, key: str) -> None:
    files = host.connection.firmware.files(job.server.folder) | {_LAYOUT: job.details.layout.encode()}
    job.commit(lambda conn: shelved_firmware.save(conn, key, job.server.uuid, files))


def download(host: AgentHost, job: Job) -> None:
    """Create the root disk from the shelve image, and flatten it because the image is deleted afterwards.

    A restore has its own image or upload instead.
    """
    server = job.target.server
    image_id = None if job.details.upload else job.details.image_id or server.shelved_image
    guest.create_disks(host, job, replace(server, image_ref=image_id))
    export.restore(host, job, server)
    if not server.flavor.volume_backed and job.details.upload is None:
        disks.flatten(host, job.context, server, server.folder)
    with host.database.read() as conn:
        files = shelved_firmware.load(conn, image_id or server.uuid)
    job.commit(layout=files.pop(_LAYOUT, b"").decode())
    host.connection.firmware.put(server.folder, files)
