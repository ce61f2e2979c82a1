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
from jetbridge.sentences.message import own, worded
from jetbridge.steps import gate
from jetbridge.steps.runner import Interrupted, StepRun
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

    def reserve(self, run: StepRun) -> None:
        """Reserve the existing volumes of a new server, which may have to wait for a host."""
        for device in run.server.attached_volumes:
            if device.volume_id is not None:
                self._attachments(run).reserve(device, None)

    def create(self, run: StepRun) -> None:
        """Create a new server's volumes for the host that it has claimed. The step runs again until they are ready."""
        run.notes |= storing(failure="aborted")
        created = [self._create(run, device) for device in run.server.attached_volumes if device.source]
        if failed := next((each for each in created if each.status.startswith(VolumeStatus.ERROR)), None):
            fault = failed.fault or own("its status is error")
            raise Conflict(worded("Volume {id} could not be created: {fault}", id=failed.id, fault=fault))
        unready = [each for each in created if each.status in (VolumeStatus.CREATING, "downloading")]
        waited = (utcnow() - min(each.created_at or run.server.created_at for each in created)).total_seconds()
        if unready and waited > CREATE_SECONDS:
            raise Conflict(f"Volume {unready[0].id} is still {unready[0].status} after {CREATE_SECONDS // 3600} hours")
        run.notes = UNCHANGED
        if unready:  # waiting here would hold a worker for as long as an image is copied
            run.database.write(partial(run.complete, again=True))
            pause = min(max(waited / 4, _POLL_SECONDS[0]), _POLL_SECONDS[1])
            self.later(f"volumes of operation {run.operation.id}", pause, partial(_resend_step, run))

    def create_before_wait(self, run: StepRun) -> None:
        """Create a new server's volumes in Cinder before it joins the queue, while the user's token is still at hand."""
        if self.in_cinder:
            for device in run.server.attached_volumes:
                if device.source is not None and device.volume_id is None:
                    volume = self._traced(run).create(run.context, device.source)
                    self._attachments(run).save(replace(device, volume_id=volume.id), "volume_id")

    def _create(self, run: StepRun, device: BlockDevice) -> Volume:
        if device.volume_id is not None:
            return self.volumes.get(run.context, device.volume_id)
        assert device.source is not None
        if (claim := run.current) is None:
            raise Interrupted  # the server was deleted
        with nullcontext() if self.in_cinder else _conflict_as_host_failure(run):
            volume = self._traced(run).create(run.context, replace(device.source, host=claim.host))
        device = replace(device, volume_id=volume.id, compute_node_id=claim.compute_node_id if volume.host else None)
        self._attachments(run).save(device, "volume_id", "compute_node_id")
        return volume

    def connect(self, run: StepRun) -> None:
        """Connect the volumes to the host that is about to get them. An attach concerns only its own volume."""
        run.notes |= storing(failure="aborted")
        attachments, claim = self._attachments(run), run.claims.get(run.details.target) or run.current
        for device in _selected_devices(run, run.server.volumes):
            if device.state is BlockDeviceState.RELEASED:
                continue
            if claim is None:  # the server is shelved
                device = attachments.reserve(device, None)
                # As with Nova, the volume becomes in-use, which clients wait for.
                attachments.volumes.complete(run.context, device.attachments[None].id)
                attachments.save(replace(device, state=BlockDeviceState.ATTACHED), "state")
                continue
            with _conflict_as_host_failure(run):
                device = attachments.connect(device, claim)
            if run.workflow.creates:  # this workflow has no step ``settle-volumes``
                attachments.keep(device, {claim.compute_node_id})
            elif device.state is BlockDeviceState.ATTACHED:
                attachments.volumes.complete(run.context, device.attachments[claim.compute_node_id].id)
        run.notes = UNCHANGED

    def fetch(self, run: StepRun) -> None:
        """Move the local volumes to the server's host, one at a time. The step runs again when a move has ended."""

        def write(conn: Connection) -> Operation | None:
            server, _ = run.check(conn)
            assert server is not None
            for device in _selected_devices(run, server.listed_volumes):
                volume = volume_rows.find(conn, str(device.volume_id))
                if volume is not None and server.host is not None and volume.host not in (None, server.host):
                    queued = _move_unless_begun(conn, run, volume, server.host)
                    run.complete(conn, again=True)
                    return queued
            servers.update(conn, server.uuid, progress=0)
            return None

        with _conflict_as_host_failure(run):
            if queued := gate.write(run.database, run.runner.bus, run.context, "volume-move", write, SOURCE):
                run.runner.send(run.context, queued)

    def renew(self, run: StepRun) -> None:
        """Renew the connections of Ceph volumes before the guest is defined again. Without Cinder, keep the stored ones."""
        with run.database.read() as conn:
            busy = ServerView.read(conn, run.server.uuid, run.operation.id).busy
        if busy or (claim := run.current) is None:  # another operation may be changing an attachment
            return
        try:
            for device in run.server.attached_volumes:
                if device.connection_on(claim.compute_node_id) is not None:
                    self._attachments(run).renew(device, claim)
        except JetbridgeError as error:
            fields = {"request_id": run.context.request_id, "server": run.server.uuid}
            logger.warning("Server %s keeps its volumes' stored connections: %s", run.server.uuid, error, extra=fields)

    def release(self, run: StepRun) -> None:
        """Free the volume of a shelved server, which has no guest to unplug it from."""
        for device in _selected_devices(run, run.server.volumes):
            self._attachments(run).save(device.detached(), *BlockDevice.RELEASE_FIELDS)

    def reconcile(self, run: StepRun) -> None:
        """Delete the attachments that the operation has left over, and free the volumes that no guest has."""
        with run.database.read() as conn:
            view = ServerView.read(conn, run.server.uuid, run.operation.id)
        # While another operation runs, only a row that belongs to this one is safe to change.
        if not view.busy or run.details.volume:
            devices = _selected_devices(run, view.server.volumes)
            reconcile(self._attachments(run), view, devices, build_failed=run.workflow.creates)

    def _attachments(self, run: StepRun) -> Attachments:
        return Attachments(self._traced(run), run.context, run.server.uuid, run.commit)

    def _traced(self, run: StepRun) -> Volumes:
        span = partial(
            self.hops.span, self.hop_kind, SOURCE, "volume", request_id=run.context.request_id, server=run.server.uuid
        )
        return TracedVolumes(self.volumes, lambda what, attributes: span(what, attributes=attributes))


def _move_unless_begun(conn: Connection, run: StepRun, volume: LocalVolume, host: str) -> Operation | None:
    """Raises ``Conflict`` if the volume cannot move, or if this operation's move of it has failed."""
    for move in operations.of_server(conn, volume.id):
        if (move.fields.parent, move.fields.target_host) == (run.operation.id, host):
            if move.state in IN_PROGRESS:
                return None
            raise Conflict(f"{volume} could not be moved to the server's host: {move.reason}")
    return moves.begin(conn, run.context, volume, host, run.operation.id, run.runner.service_down_time)


@contextmanager
def _conflict_as_host_failure(run: StepRun) -> Iterator[None]:
    """Let a build try another host if a local volume does not fit on this one."""
    try:
        yield
    except Conflict:
        run.notes |= storing(failure="host_failed")
        raise


def _selected_devices(run: StepRun, devices: tuple[BlockDevice, ...]) -> list[BlockDevice]:
    return [each for each in devices if run.details.volume in (None, each.uuid)]


def _resend_step(run: StepRun) -> None:
    with run.database.read() as conn:
        operation = operations.get(conn, run.operation.id)
    run.runner.send(run.context, operation)
