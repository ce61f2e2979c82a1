"""The hosts' steps of snapshot, shelve and unshelve."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.compute import disks, ownership
from jetbridge.compute.host import AgentHost
from jetbridge.compute.operations import guest
from jetbridge.steps.runner import Job


def upload(host: AgentHost, job: Job) -> None:
    ownership.require_folder(host, job.server)
    disks.snapshot(
        host, job.context, job.server, job.server.folder, str(job.details.image_id), guest.progress_of(host, job)
    )


def download(host: AgentHost, job: Job) -> None:
    """Create the root disk from the shelve image, independent of it, because the image is deleted afterwards."""
    server = job.target.server
    guest.create_disks(host, job, replace(server, image_ref=server.shelved_image))
    disks.flatten(host, job.context, server, server.folder)
