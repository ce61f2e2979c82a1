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
from jetbridge.model.guests.login_offer import LoginOffer
from jetbridge.model.workflow import storing
from jetbridge.steps.runner import StepRun
from jetbridge.virt.storage import EPHEMERAL_DISK, TPM_SAVED


def create_disks(host: AgentHost, run: StepRun) -> None:
    manual_edits.require_folder_replaceable(host, run.source)
    uuid, spec = run.details.uuid, request_specs.from_json(run.details.spec)
    server = replace(
        run.server, flavor=spec.full_flavor, image_ref=spec.image_ref, folder_name=guest.new_folder(run.server, uuid)
    )
    if uuid not in run.claims:
        spare = replace(run.source, uuid=uuid, role=Role.RETAINED, server=server, spec=spec)
        run.commit(lambda conn: claims.create(conn, spare, now=host.now()), target=uuid)
    if run.details.preserve_ephemeral:
        sizes = host.connection.disks.measure(run.source.server.folder)
        space.require(host, "copying the ephemeral disk", sizes.get(EPHEMERAL_DISK, 0))
    guest.create_disks(host, run, server)


def swap_disks(host: AgentHost, run: StepRun, waits: power.StopWaits) -> None:
    """Stop the guest, and switch the server to the new disks."""
    if not run.details.swapped:
        manual_edits.report_losses(host, run.context, run.source, manual_edits.Scope.FOLDER)
        guest.power_off(host, run, waits)
        if run.details.preserve_ephemeral:
            _preserve_ephemeral(host, run)
        _swap(run)


def _preserve_ephemeral(host: AgentHost, run: StepRun) -> None:
    """Copy the ephemeral disk, so that a rollback finds the original.

    Copy the TPM state too: it may hold the disk's key.
    """
    old, new, firmware = run.source.server.folder, run.target.server.folder, host.connection.firmware
    disks.copy(host, run.context, run.server, host.name, old, new, 0, guest.progress_of(host, run), only=EPHEMERAL_DISK)
    firmware.put(new, {name: state for name, state in firmware.files(old).items() if name == TPM_SAVED})


def swap_back(host: AgentHost, run: StepRun) -> None:
    """Undo ``swap_disks``."""
    if run.details.swapped:
        guest.abandon(host, run)
        _swap(run)


def _swap(run: StepRun) -> None:
    """Exchange folder, image and the requested fields between the server and the spare claim."""
    source_claim, spare, server = run.source, run.target, run.server

    def write(conn: Connection) -> None:
        compute_nodes.lock(conn, source_claim.compute_node_id)
        changes = dict(run.details.changes)
        stored = {
            "keypair": servers.keypair(conn, server.uuid),
            "login_offer": server.login_offer and server.login_offer.to_json(),
        }
        previous_values = {name: stored[name] if name in stored else getattr(server, name) for name in changes}
        run.save(conn, storing(changes=previous_values, swapped=not run.details.swapped))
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

    run.database.write(write)
