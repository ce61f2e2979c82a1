"""The conductor's steps for volumes. Only the conductor calls the Block Storage service; hosts read what it stores."""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, replace
from functools import partial

from jetbridge.conductor.attachments import Attachments, ServerView, reconcile
from jetbridge.conductor.orphans import SOURCE
from jetbridge.db import operations, servers
from jetbridge.db import volumes as volume_rows
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, JetbridgeError
from jetbridge.journey.spans import HopTracer
from jetbridge.model.block_device import BlockDevice, BlockDeviceState
from jetbridge.model.events import HopKind
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.operation import IN_PROGRESS, Operation
from jetbridge.model.volume import Volume, VolumeStatus
from jetbridge.model.workflow import UNCHANGED, storing
from jetbridge.steps import gate
from jetbridge.steps.runner import Interrupted, Job
from jetbridge.volume import moves
from jetbridge.volume.traced import TracedVolumes
from jetbridge.volume.volumes import Volumes

logger = logging.getLogger(__name__)

Later = Callable[[str, float, Callable[[], None]], None]
"""Runs a piece of work once, after some seconds."""

CREATE_SECONDS = 6 * 3600
"""How long a build waits for its new volumes."""
_POLL_SECONDS = (0.1, 5.0)


@dataclass(frozen=True)
class VolumeSteps:
    volumes: Volumes
    later: Later
    hops: HopTracer
    hop_kind: HopKind
    in_cinder: bool

    def reserve(self, job: Job) -> None:
        """Reserve the existing volumes of a new server, which may have to wait for a host."""
        for device in job.server.attached_volumes:
            if device.volume_id is not None:
                self._attachments(job).reserve(device, None)

    def create(self, job: Job) -> None:
        """Create a new server's volumes for the host that it has claimed. The step runs again until they are ready."""
        job.notes |= storing(failure="aborted")
        created = [self._create(job, device) for device in job.server.attached_volumes if device.source]
        if failed := next((each for each in created if each.status.startswith(VolumeStatus.ERROR)), None):
            raise Conflict(f"Volume {failed.id} could not be created: {failed.fault or 'its status is error'}")
        unready = [each for each in created if each.status in (VolumeStatus.CREATING, "downloading")]
        waited = (utcnow() - min(each.created_at or job.server.created_at for each in created)).total_seconds()
        if unready and waited > CREATE_SECONDS:
            raise Conflict(f"Volume {unready[0].id} is still {unready[0].status} after {CREATE_SECONDS // 3600} hours")
        job.notes = UNCHANGED
        if unready:  # waiting here would hold a worker for as long as an image is copied
            job.database.write(partial(job.complete, again=True))
            pause = min(max(waited / 4, _POLL_SECONDS[0]), _POLL_SECONDS[1])
            self.later(f"volumes of operation {job.operation.id}", pause, partial(_resend_step, job))

    def create_before_wait(self, job: Job) -> None:
        """Create a new server's volumes in Cinder before it joins the queue, while the user's token is still at hand."""
        if self.in_cinder:
            for device in job.server.attached_volumes:
                if device.source is not None and device.volume_id is None:
                    volume = self._traced(job).create(job.context, device.source)
                    self._attachments(job).save(replace(device, volume_id=volume.id), "volume_id")

    def _create(self, job: Job, device: BlockDevice) -> Volume:
        if device.volume_id is not None:
            return self.volumes.get(job.context, device.volume_id)
        assert device.source is not None
        if (claim := job.current) is None:
            raise Interrupted  # the server was deleted
        with nullcontext() if self.in_cinder else _conflict_as_host_failure(job):
            volume = self._traced(job).create(job.context, replace(device.source, host=claim.host))
        device = replace(device, volume_id=volume.id, compute_node_id=claim.compute_node_id if volume.host else None)
        self._attachments(job).save(device, "volume_id", "compute_node_id")
        return volume

    def connect(self, job: Job) -> None:
        """Connect the volumes to the host that is about to get them. An attach concerns only its own volume."""
        job.notes |= storing(failure="aborted")
        attachments, claim = self._attachments(job), job.claims.get(job.details.target) or job.current
        for device in _selected_devices(job, job.server.volumes):
            if device.state is BlockDeviceState.RELEASED:
                continue
            if claim is None:  # the server is shelved
                device = attachments.reserve(device, None)
                # As with Nova, the volume becomes in-use, which clients wait for.
                attachments.volumes.complete(job.context, device.attachments[None].id)
                attachments.save(replace(device, state=BlockDeviceState.ATTACHED), "state")
                continue
            with _conflict_as_host_failure(job):
                device = attachments.connect(device, claim)
            if job.workflow.creates:  # this workflow has no step ``settle-volumes``
                attachments.keep(device, {claim.compute_node_id})
            elif device.state is BlockDeviceState.ATTACHED:
                attachments.volumes.complete(job.context, device.attachments[claim.compute_node_id].id)
        job.notes = UNCHANGED

    def fetch(self, job: Job) -> None:
        """Move the local volumes to the server's host, one at a time. The step runs again when a move has ended."""

        def write(conn: Connection) -> Operation | None:
            server, _ = job.check(conn)
            assert server is not None
            for device in _selected_devices(job, server.listed_volumes):
                volume = volume_rows.find(conn, str(device.volume_id))
                if volume is not None and server.host is not None and volume.host not in (None, server.host):
                    queued = _move_unless_begun(conn, job, volume, server.host)
                    job.complete(conn, again=True)
                    return queued
            servers.update(conn, server.uuid, progress=0)
            return None

        with _conflict_as_host_failure(job):
            if queued := gate.write(job.database, job.runner.bus, job.context, "volume-move", write, SOURCE):
                job.runner.send(job.context, queued)

    def renew(self, job: Job) -> None:
        """Renew the connections of Ceph volumes before the guest is defined again. Without Cinder, keep the stored ones."""
        with job.database.read() as conn:
            busy = ServerView.read(conn, job.server.uuid, job.operation.id).busy
        if busy or (claim := job.current) is None:  # another operation may be changing an attachment
            return
        try:
            for device in job.server.attached_volumes:
                if device.connection_on(claim.compute_node_id) is not None:
                    self._attachments(job).renew(device, claim)
        except JetbridgeError as error:
            fields = {"request_id": job.context.request_id, "server": job.server.uuid}
            logger.warning("Server %s keeps its volumes' stored connections: %s", job.server.uuid, error, extra=fields)

    def release(self, job: Job) -> None:
        """Free the volume of a shelved server, which has no guest to unplug it from."""
        for device in _selected_devices(job, job.server.volumes):
            self._attachments(job).save(device.detached(), *BlockDevice.RELEASE_FIELDS)

    def reconcile(self, job: Job) -> None:
        """Delete the attachments that the operation has left over, and free the volumes that no guest has."""
        with job.database.read() as conn:
            view = ServerView.read(conn, job.server.uuid, job.operation.id)
        # While another operation runs, only a row that belongs to this one is safe to change.
        if not view.busy or job.details.volume:
            devices = _selected_devices(job, view.server.volumes)
            reconcile(self._attachments(job), view, devices, build_failed=job.workflow.creates)

    def _attachments(self, job: Job) -> Attachments:
        return Attachments(self._traced(job), job.context, job.server.uuid, job.commit)

    def _traced(self, job: Job) -> Volumes:
        span = partial(
            self.hops.span, self.hop_kind, SOURCE, "volume", request_id=job.context.request_id, server=job.server.uuid
        )
        return TracedVolumes(self.volumes, lambda what, attributes: span(what, attributes=attributes))


def _move_unless_begun(conn: Connection, job: Job, volume: LocalVolume, host: str) -> Operation | None:
    """Raises ``Conflict`` if the volume cannot move, or if this operation's move of it has failed."""
    for move in operations.of_server(conn, volume.id):
        if (move.fields.parent, move.fields.target_host) == (job.operation.id, host):
            if move.state in IN_PROGRESS:
                return None
            raise Conflict(f"{volume} could not be moved to the server's host: {move.reason}")
    return moves.begin(conn, job.context, volume, host, job.operation.id, job.runner.service_down_time)


@contextmanager
def _conflict_as_host_failure(job: Job) -> Iterator[None]:
    """Let a build try another host if a local volume does not fit on this one."""
    try:
        yield
    except Conflict:
        job.notes |= storing(failure="host_failed")
        raise


def _selected_devices(job: Job, devices: tuple[BlockDevice, ...]) -> list[BlockDevice]:
    return [each for each in devices if job.details.volume in (None, each.uuid)]


def _resend_step(job: Job) -> None:
    with job.database.read() as conn:
        operation = operations.get(conn, job.operation.id)
    job.runner.send(job.context, operation)
