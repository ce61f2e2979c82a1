"""The steps of a rebuild. The server keeps its claim and its devices.

A second claim without resources owns the spare folder: first the new disks, and after the swap the old ones.
"""

from __future__ import annotations

from dataclasses import replace

from jetbridge.compute import disks, manual_edits, space
from jetbridge.compute.host import AgentHost
from jetbridge.compute.operations import guest, power
from jetbridge.db import claims, compute_nodes, request_specs, server_labels, servers
from jetbridge.db.connection import Connection
from jetbridge.model.claim import Role
from jetbridge.model.login_offer import LoginOffer
from jetbridge.model.workflow import storing
from jetbridge.steps.runner import Job
from jetbridge.virt.storage import EPHEMERAL_DISK, TPM_SAVED


def create_disks(host: AgentHost, job: Job) -> None:
    manual_edits.require_folder_replaceable(host, job.source)
    uuid, spec = job.details.uuid, request_specs.from_json(job.details.spec)
    server = replace(
        job.server, flavor=spec.full_flavor, image_ref=spec.image_ref, folder_name=guest.new_folder(job.server, uuid)
    )
    if uuid not in job.claims:
        spare = replace(job.source, uuid=uuid, role=Role.RETAINED, server=server, spec=spec)
        job.commit(lambda conn: claims.create(conn, spare, now=host.now()), target=uuid)
    if job.details.preserve_ephemeral:
        sizes = host.connection.disks.measure(job.source.server.folder)
        space.require(host, "copying the ephemeral disk", sizes.get(EPHEMERAL_DISK, 0))
    guest.create_disks(host, job, server)


def swap_disks(host: AgentHost, job: Job, waits: power.StopWaits) -> None:
    """Stop the guest, and switch the server to the new disks."""
    if not job.details.swapped:
        manual_edits.report_losses(host, job.context, job.source, manual_edits.Scope.FOLDER)
        guest.power_off(host, job, waits)
        if job.details.preserve_ephemeral:
            _preserve_ephemeral(host, job)
        _swap(job)


def _preserve_ephemeral(host: AgentHost, job: Job) -> None:
    """Copy the ephemeral disk, so that a rollback finds the original.

    Copy the TPM state too: it may hold the disk's key.
    """
    old, new, firmware = job.source.server.folder, job.target.server.folder, host.connection.firmware
    disks.copy(host, job.context, job.server, host.name, old, new, 0, guest.progress_of(host, job), only=EPHEMERAL_DISK)
    firmware.put(new, {name: state for name, state in firmware.files(old).items() if name == TPM_SAVED})


def swap_back(host: AgentHost, job: Job) -> None:
    """Undo ``swap_disks``."""
    if job.details.swapped:
        guest.abandon(host, job)
        _swap(job)


def _swap(job: Job) -> None:
    """Exchange folder, image and the requested fields between the server and the spare claim."""
    source_claim, spare, server = job.source, job.target, job.server

    def write(conn: Connection) -> None:
        compute_nodes.lock(conn, source_claim.compute_node_id)
        changes = dict(job.details.changes)
        stored = {
            "keypair": servers.keypair(conn, server.uuid),
            "login_offer": server.login_offer and server.login_offer.to_json(),
        }
        previous_values = {name: stored[name] if name in stored else getattr(server, name) for name in changes}
        job.save(conn, storing(changes=previous_values, swapped=not job.details.swapped))
        if "keypair" in changes:
            servers.set_keypair(conn, server.uuid, changes.pop("keypair"))
        if "login_offer" in changes:
            offer = changes.pop("login_offer")
            servers.set_login_offer(conn, server.uuid, offer and LoginOffer.from_json(offer))
        if "metadata" in changes:
            server_labels.set_metadata(conn, server.uuid, changes.pop("metadata"), replace=True)
        servers.update(conn, server.uuid, **changes)
        claims.save(conn, replace(spare, server=source_claim.server, spec=source_claim.spec))
        claims.switch(conn, None, replace(source_claim, server=spare.server, spec=spare.spec))

    job.database.write(write)
