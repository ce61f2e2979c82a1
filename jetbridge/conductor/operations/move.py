"""The conductor's steps of moves, shelving, snapshots and rebuilds."""

from __future__ import annotations

from dataclasses import dataclass, replace
from uuid import uuid4

from jetbridge.conductor.operations.allocations import set_or_delete_allocations
from jetbridge.conductor.operations.move_and_start import wake_copies
from jetbridge.conductor.orphans import SOURCE, delete_image
from jetbridge.config.settings import Settings
from jetbridge.db import claims, compute_nodes, consumers, restore_holds, servers, shelved_firmware
from jetbridge.db.connection import Connection
from jetbridge.errors import ImageChecksumMismatch, JetbridgeError, NoValidHost
from jetbridge.image.snapshots import Snapshots, describe
from jetbridge.model import states
from jetbridge.model.claim import Role
from jetbridge.model.needs import Quota
from jetbridge.model.workflow import (
    CONFINED_BY_QUOTA,
    Allocation,
    ImageRole,
    is_deleting,
    storing,
    surplus,
)
from jetbridge.placement.client import PlacementClient
from jetbridge.sentences.message import joined, own
from jetbridge.steps import waiting
from jetbridge.steps.runner import StepRun


@dataclass(frozen=True)
class MoveSteps:
    settings: Settings
    placement: PlacementClient
    snapshots: Snapshots

    def schedule(self, run: StepRun) -> None:
        """Select a host and allocate for a new claim. Runs again when the host refuses the claim."""
        details, uuid = run.details, run.server.uuid
        client, target = self.placement.by(SOURCE, run.context, uuid), str(uuid4())
        if details.target is not None:
            self.release(run)
            client.delete_allocations(details.target)
        current_allocation = client.allocations(uuid).by_provider if details.source else {}

        def note_consumers(conn: Connection) -> None:
            for consumer in filter(None, (uuid, details.source, target)):
                consumers.record(conn, consumer)

        run.commit(note_consumers, target=target, target_host=None, attempts=details.attempts + 1)
        excluded_source = [details.source_host] if details.source_host and not run.workflow.may_stay else []
        request = {
            "server_uuid": uuid,
            "claim_uuid": target,
            "spec": details.spec,
            "held": current_allocation,
            "exclude_hosts": details.failed_hosts + excluded_source,
        }
        try:
            chosen = run.runner.bus.call(run.context, "scheduler", "select_move", request, source=SOURCE)
        except JetbridgeError as error:
            if waiting.must_wait(run, error):
                waiting.enter_queue(run, storing(attempts=details.attempts))
                return
            is_confined = run.workflow.needs.quota is Quota.SECOND_HOST_OR_STAY and details.spec["force_hosts"]
            if not isinstance(error, NoValidHost) or not is_confined:
                raise
            raise NoValidHost(joined(" ", [own(CONFINED_BY_QUOTA), error.message])) from error
        run.commit(
            lambda conn: waiting.scheduled(conn, run),
            selection=chosen["selection"],
            target_host=chosen["selection"]["host"],
            spec=chosen["spec"],
            allocations={
                target: chosen["allocation"],
                **({details.source: current_allocation} if details.source else {}),
            },
            error=None,
            error_code=None,
            error_host=None,
        )

    def allocate(self, run: StepRun) -> None:
        """Allocate the current claim's resources to the server.

        An outgoing claim keeps only what it needs beyond those.
        """
        server, current, by_claim = run.server, run.current, run.details.allocations
        by_consumer: dict[str, Allocation] = {uuid: {} for uuid in (run.details.source, run.details.target) if uuid}
        if current is None:
            by_consumer[server.uuid] = {}
        elif current.uuid in by_claim and not is_deleting(server):
            by_consumer[server.uuid] = by_claim[current.uuid]
            for claim in run.claims.values():
                if claim.role is Role.OUTGOING:
                    by_consumer[claim.uuid] = surplus(by_claim[claim.uuid], by_claim[current.uuid])
        set_or_delete_allocations(self.placement.by(SOURCE, run.context, server.uuid), server, by_consumer)
        if run.workflow.copies_disks:
            wake_copies(run.runner)

    def create_image(self, run: StepRun) -> None:
        """Create the image for a shelved disk. It is protected, because it will be the only copy."""
        server, image_id = run.server, run.details.uuid
        if server.flavor.volume_backed:
            return
        run.commit(lambda conn: servers.update(conn, server.uuid, shelved_image=image_id), image_id=image_id)
        image = describe(image_id, f"{server.display_name}-shelved", server, run.source.spec.image_properties, {})
        self.snapshots.create(run.context, replace(image, protected=True))

    def offload(self, run: StepRun) -> None:
        """Take the shelved server off its host."""
        run.commit(lambda conn: claims.switch(conn, run.current, None))

    def switch_back(self, run: StepRun) -> None:
        source = run.claims.get(run.details.source)
        if run.current is run.target:
            run.commit(lambda conn: claims.switch(conn, run.target, source))
        if source is not None:
            run.database.write(lambda conn: compute_nodes.mark_changed(conn, source.compute_node_id))

    def release(self, run: StepRun) -> None:
        """Mark the workflow's spare claim, the one that the server does not run on, as discarded."""
        details = run.details
        spare = [
            run.claims[uuid]
            for uuid in (details.target, details.source)
            if uuid in run.claims and run.claims[uuid] is not run.current
        ]
        if not spare:
            return
        # prefer another host's claim: a delete cleans up the server's own host
        claim = min(spare, key=lambda each: each.host == run.server.host)
        # A disk that the user may have written to is deleted only when the operation has succeeded.
        may_have_user_data = claim.uuid == details.source or details.swapped or details.action == states.REVERT.name
        disk_replaced = details.error is None and not details.disk_left_behind
        keep_disk = (claim.keep_disk or (may_have_user_data and not disk_replaced)) and not is_deleting(run.server)

        def write(conn: Connection) -> None:
            compute_nodes.lock(conn, claim.compute_node_id)
            claims.save(conn, replace(claim, role=Role.DISCARDED, keep_disk=keep_disk))

        run.commit(write, released_host=claim.host)

    def finish(self, run: StepRun) -> None:
        """Set the final allocations, and delete the images that the operation no longer needs."""
        details, server = run.details, run.server
        if details.attempts or run.current is None:
            self.allocate(run)
        if server.flavor.volume_backed and server.host is not None:
            run.commit(lambda conn: shelved_firmware.delete(conn, server.uuid))
        if run.workflow.image is ImageRole.RECOVERED_DISK:
            self._finish_recovery(run)
        elif run.workflow.image is ImageRole.SNAPSHOT and details.error is not None:
            self.drop_image(run)
        elif (
            server.shelved_image is not None
            and run.workflow.image is ImageRole.SHELVED_DISK
            and server.host is not None
        ):
            self._delete_unused_copy(run, server.shelved_image)
        elif server.shelved_image is not None and (server.host is not None or server.deleted):
            self._delete_image(run, server.shelved_image)

    def _delete_unused_copy(self, run: StepRun, image_id: str) -> None:
        """Delete the image of a failed shelve. Data from elsewhere is kept: after a restore it may be the only disk."""
        if run.details.upload_started:
            self._delete_image(run, image_id)
        else:
            self._delete_if_empty(run, image_id)

    def drop_image(self, run: StepRun) -> None:
        """Delete the image of a failed snapshot or volume upload, so that nobody waits for its data.

        An image with the right data stays. A client may have seen it active, and deleted the server or the volume.
        """
        image_id = str(run.details.image_id)
        if run.details.error_code == ImageChecksumMismatch.__name__:
            self._delete_image(run, image_id)
        else:
            self._delete_if_empty(run, image_id)

    def _delete_if_empty(self, run: StepRun, image_id: str) -> None:
        try:
            keep = self.snapshots.has_data(run.context, image_id)
        except JetbridgeError:
            keep = True
        if keep:
            run.commit(lambda conn: servers.forget_shelved_image(conn, image_id))
        else:
            self._delete_image(run, image_id)

    def _finish_recovery(self, run: StepRun) -> None:
        """Delete the shelve image that was recovered. An older one stays, and is listed as an unused disk."""
        details, server = run.details, run.server
        if details.error is None:
            run.commit(lambda conn: restore_holds.end(conn, server.uuid))
        if server.shelved_image is not None and server.host is not None:
            self._delete_if_empty(run, server.shelved_image)
        if details.image_id is not None and details.error is None and not details.keep_image:
            self._delete_image(run, details.image_id)

    def _delete_image(self, run: StepRun, image_id: str) -> None:
        delete_image(run.database, self.snapshots, run.context, image_id)
