"""The embedded Block Storage service, backed by Jetbridge's database. Workflows on the hosts change the files."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Any, TypeVar
from uuid import uuid4

from jetbridge import limits
from jetbridge.config.settings import Settings
from jetbridge.db import block_devices, needed, operations, quotas, servers, services, volume_copies, volume_space
from jetbridge.db import volumes as rows
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Forbidden, Invalid, NotFound
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.local_volume import VOLUME_TYPE, VOLUME_TYPE_ID, LocalVolume
from jetbridge.model.operation import Operation
from jetbridge.model.volume import (
    LOCAL,
    Attachment,
    AttachmentStatus,
    Connector,
    NewVolume,
    Volume,
    VolumeConnection,
    VolumeSnapshot,
    VolumeStatus,
)
from jetbridge.model.workflow import UNCHANGED, Update, storing
from jetbridge.policy.engine import require
from jetbridge.quota import objects
from jetbridge.quota import volumes as volume_quotas
from jetbridge.quota.resources import GIGABYTES, SNAPSHOTS, VOLUMES
from jetbridge.reasons import some
from jetbridge.rpc.bus import Bus
from jetbridge.steps import gate, workflows
from jetbridge.volume import hosts, notices

AVAILABLE, CREATING, DELETING = VolumeStatus.AVAILABLE, VolumeStatus.CREATING, VolumeStatus.DELETING
Queued = list[Operation]
T = TypeVar("T")


@dataclass(frozen=True)
class EmbeddedVolumes:
    """Implements ``Volumes``, and the changes of the Block Storage API.

    A transaction locks in this order: the promises, the project, a volume, its snapshots, the host.
    """

    database: Database
    bus: Bus
    settings: Settings

    def get(self, context: RequestContext | None, volume_id: str) -> Volume:
        with self.database.read() as conn:
            return visible(conn, context, volume_id).as_volume(rows.attachments(conn, volume_id=volume_id))

    def snapshot(self, context: RequestContext | None, snapshot_id: str) -> VolumeSnapshot:
        with self.database.read() as conn:
            return visible(conn, context, snapshot_id, snapshot=True).as_snapshot()

    def find(self, key: str) -> Volume | None:
        try:
            return self.get(None, key)
        except NotFound:
            return None

    def create(self, context: RequestContext, new: NewVolume) -> Volume:
        require(context, "volume:create")
        _require_size(new.size_gb)
        if new.volume_type not in (None, VOLUME_TYPE, VOLUME_TYPE_ID):
            raise NotFound(f"Volume type {new.volume_type} could not be found. Use {VOLUME_TYPE}, or leave it out.")

        def write(conn: Connection) -> tuple[Volume, Queued]:
            quotas.lock(conn, context.project)
            if rows.find(conn, new.key):
                return visible(conn, context, new.key).as_volume(rows.attachments(conn, volume_id=new.key)), []
            volume, queued = self._add(conn, context, self._plan_volume(conn, context, new), storing(upload=new.upload))
            return volume.as_volume(()), queued

        volume, queued = self._grow(context, "volume-create", write)
        self._announce(context, queued)
        return volume

    def _plan_volume(self, conn: Connection, context: RequestContext, new: NewVolume) -> LocalVolume:
        volume = LocalVolume(
            id=new.key,
            project_id=context.project,
            user_id=context.user,
            size_gb=new.size_gb,
            name=new.name,
            description=new.description,
            bootable=new.bootable or new.image_id is not None,
            metadata=new.metadata,
            image_metadata=new.image_metadata,
            has_new_efi_loader=new.has_new_efi_loader,
            image_id=new.image_id,
            from_snapshot=new.snapshot_id is not None,
        )
        if (source_id := new.snapshot_id or new.source_volume_id) is None:
            host = new.host or hosts.choose(conn, new.size_gb, volume.project_id, self.settings, blank=not new.image_id)
            return replace(volume, host=host)
        source = visible(conn, context, source_id, snapshot=volume.from_snapshot)
        if new.size_gb < source.size_gb:
            raise Invalid(f"{source} has {source.size_gb} GiB, but size is {new.size_gb}. A copy cannot be smaller.")
        if new.host and source.host not in (None, new.host) and not volume.from_snapshot:
            raise Conflict(f"{source} is on another host. Leave out the hint: the copy moves when it is attached.")
        return replace(_as_copy_of(conn, volume, source), host=new.host or source.host)

    def create_snapshot(
        self, context: RequestContext, volume_id: str, snapshot_id: str, *, force: bool, **fields: Any
    ) -> VolumeSnapshot:
        """Start copying a volume. The snapshot belongs to the volume's project."""
        project = self.get(context, volume_id).project_id

        def write(conn: Connection) -> tuple[LocalVolume, Queued]:
            quotas.lock(conn, project)
            source = visible(conn, context, volume_id)
            if not force and rows.attachments(conn, volume_id=volume_id):
                raise Invalid(f"{source} is attached. Detach it, or add --force to copy it as a power cut leaves it.")
            new = LocalVolume(snapshot_id, project, context.user, source.size_gb, snapshot_of=volume_id, **fields)
            return self._add(conn, context, _as_copy_of(conn, new, source))

        snapshot, queued = self._grow(context, "volume-create", write)
        self._announce(context, queued)
        return snapshot.as_snapshot()

    def _add(
        self, conn: Connection, context: RequestContext, volume: LocalVolume, update: Update = UNCHANGED
    ) -> tuple[LocalVolume, Queued]:
        pending = needed.new_volumes(conn, volume.project_id).get(volume.id)
        if pending is None:  # a new server has held the quota for its volumes since it was accepted
            objects.VOLUMES.admit(conn, self.settings, volume.project_id)
            kind = SNAPSHOTS if volume.snapshot_of else VOLUMES
            volume_quotas.admit(conn, volume.project_id, {kind: 1, GIGABYTES: volume.size_gb}, volume.size_gb)
        with hosts.admitting(conn, volume.host, volume.size_gb, pending.server_uuid if pending else None):
            volume = rows.create(conn, volume if volume.host else replace(volume, status=AVAILABLE))
        return volume, _begin(conn, context, volume, "volume-create", update)

    def update(
        self, context: RequestContext, key: str, change: Callable[[LocalVolume], LocalVolume], *, snapshot: bool = False
    ) -> LocalVolume:
        """Change the descriptive fields of a volume or snapshot."""
        return self.database.write(lambda conn: rows.save(conn, change(visible(conn, context, key, snapshot=snapshot))))

    def extend(self, context: RequestContext, volume_id: str, size_gb: int) -> None:
        _require_size(size_gb)
        project = self.get(context, volume_id).project_id

        def write(conn: Connection) -> Queued:
            quotas.lock(conn, project)
            volume = visible(conn, context, volume_id)
            _require_idle(conn, volume)
            if (growth := size_gb - volume.size_gb) <= 0:
                raise Invalid(f"{volume} has {volume.size_gb} GiB, but new_size is {size_gb}. A volume can only grow.")
            volume_quotas.admit(conn, project, {GIGABYTES: growth}, size_gb)
            notices.extended(conn, context, volume, size_gb)
            if volume.host is None:
                hosts.choose(conn, size_gb, project, self.settings, blank=True)
                rows.save(conn, replace(volume, size_gb=size_gb))
                return []
            with hosts.admitting(conn, volume.host, growth):
                rows.save(conn, replace(volume, status=VolumeStatus.EXTENDING, growth_gb=growth, fault=None))
            return _begin(conn, context, volume, "volume-extend")

        self._announce(context, self._grow(context, "volume-extend", write))

    def upload(self, context: RequestContext, volume_id: str, image_id: str, disk_format: str) -> None:
        """Start copying a volume into an image that has no data yet."""

        def write(conn: Connection) -> Queued:
            volume = visible(conn, context, volume_id)
            require_uploadable(conn, volume)
            rows.save(conn, replace(volume, status=VolumeStatus.UPLOADING, fault=None))
            update = storing(image_id=image_id, changes={"disk_format": disk_format})
            return _begin(conn, context, volume, "volume-upload", update)

        self._announce(context, self.database.write(write))

    def delete(self, context: RequestContext | None, volume_id: str) -> None:
        if self.find(volume_id) is not None:
            self.remove(context, volume_id)

    def remove(
        self,
        context: RequestContext | None,
        key: str,
        *,
        snapshot: bool = False,
        cascade: bool = False,
        force: bool = False,
    ) -> None:
        """Start deleting a volume or snapshot. With ``cascade``, a volume's snapshots are deleted too.

        With ``force``, one whose host or folder is unavailable is forgotten at once, and its file stays.
        """

        def write(conn: Connection) -> Queued:
            volume = visible(conn, context, key, snapshot=snapshot)
            _require_may_delete(context, volume)
            ignored = rows.orphaned_attachments(conn, id=key) if force else ()
            if attachments := [each for each in rows.attachments(conn, volume_id=key) if each not in ignored]:
                server = attachments[0].server_uuid
                raise Invalid(f"{volume} is attached to server {server}. {_how_to_detach(conn, server, key)}")
            snapshots = [rows.find(conn, each.id) for each in rows.listing(conn, snapshot_of=key)]
            live_snapshots = [each for each in snapshots if each and each.status != DELETING]
            if live_snapshots and not cascade:
                raise Invalid(f"{volume} has {len(live_snapshots)} snapshots. Delete them first, or add --cascade.")
            return [
                queued
                for each in (*live_snapshots, volume)
                for queued in _delete(conn, context, each, lost=force and self._is_unavailable(conn, each))
            ]

        self._announce(context or _service_context(), self.database.write(write))

    def _is_unavailable(self, conn: Connection, volume: LocalVolume) -> bool:
        up = services.live_hosts(conn, utcnow(), self.settings.service_down_time)
        return volume.host not in up or volume_space.folder(conn, str(volume.host)).problem is not None

    def reserve(
        self, context: RequestContext | None, volume_id: str, server_uuid: str, connector: Connector | None = None
    ) -> Attachment:
        attachment = Attachment(str(uuid4()), volume_id, server_uuid)

        def write(conn: Connection) -> None:
            volume = visible(conn, context, volume_id)
            holders = {each.server_uuid for each in rows.attachments(conn, volume_id=volume_id)}
            if others := holders - {server_uuid}:
                raise Invalid(f"{volume} is attached to server {min(others)}. Detach it there first.")
            if not holders:
                _require_idle(conn, volume, server_uuid)  # a recovery books the volume's move before it attaches it
            rows.save_attachment(conn, attachment)

        self.database.write(write)
        return attachment

    def connect(
        self, context: RequestContext | None, attachment_id: str, connector: Connector, *, renew: bool = False
    ) -> VolumeConnection:
        def write(conn: Connection) -> VolumeConnection:
            volume, attachment = _lock_attachment(conn, attachment_id)
            if volume.host is None:
                with hosts.admitting(conn, connector.host, volume.size_gb, attachment.server_uuid):
                    rows.save(conn, replace(volume, host=connector.host))
            if attachment.status == AttachmentStatus.RESERVED:
                attachment = replace(attachment, status=AttachmentStatus.ATTACHING)
            rows.save_attachment(conn, replace(attachment, host=connector.host, device=connector.device))
            return VolumeConnection(LOCAL, volume.id)

        return self._grow(context or _service_context(), "attach-volume", write)

    def complete(self, context: RequestContext | None, attachment_id: str) -> None:
        def write(conn: Connection) -> None:
            _, attachment = _lock_attachment(conn, attachment_id)
            since = attachment.attached_at or utcnow()
            rows.save_attachment(conn, replace(attachment, status=AttachmentStatus.ATTACHED, attached_at=since))

        self.database.write(write)

    def release(self, context: RequestContext | None, attachment_id: str) -> None:
        def write(conn: Connection) -> None:
            for each in rows.attachments(conn, id=attachment_id):
                rows.find(conn, each.volume_id)
                rows.delete_attachment(conn, attachment_id)

        self.database.write(write)

    def attachments(self, server_uuid: str) -> Sequence[Attachment]:
        with self.database.read() as conn:
            return rows.attachments(conn, instance_uuid=server_uuid)

    def _grow(self, context: RequestContext, kind: str, write: Callable[[Connection], T]) -> T:
        return gate.write(self.database, self.bus, context, kind, write, "volume")

    def _announce(self, context: RequestContext, queued: Queued) -> None:
        for operation in queued:
            workflows.announce(self.bus, context, operation, "volume")


def visible(conn: Connection, context: RequestContext | None, key: str, *, snapshot: bool = False) -> LocalVolume:
    """Return a volume, or a snapshot. Raises ``NotFound``, also for one of another project."""
    found = rows.find(conn, key)
    if found is None or snapshot != bool(found.snapshot_of) or (context and not context.sees(found.project_id)):
        raise NotFound(noun="Snapshot" if snapshot else "Volume", key=key)
    return found


def _require_may_delete(context: RequestContext | None, volume: LocalVolume) -> None:
    if context is None:
        return
    rule = "volume:delete_snapshot" if volume.snapshot_of else "volume:delete"
    try:
        require(context, rule, volume.project_id, volume.user_id)
    except Forbidden as error:
        raise Forbidden(f"{volume} is not yours to delete. {error.message}") from None


def require_uploadable(conn: Connection, volume: LocalVolume) -> None:
    """Raises ``Invalid``. As in Cinder by default, no ``force`` permits the upload of an attached volume."""
    if attachments := rows.attachments(conn, volume_id=volume.id):
        raise Invalid(
            f"{volume} is attached to server {attachments[0].server_uuid}. Detach it, or upload a copy:"
            f" openstack volume create --source {volume.id} NAME"
        )
    _require_idle(conn, volume)
    if volume.host is None:
        raise Invalid(f"{volume} is empty, because it has never been attached. There is nothing to upload.")


def _lock_attachment(conn: Connection, attachment_id: str) -> tuple[LocalVolume, Attachment]:
    for seen in rows.attachments(conn, id=attachment_id):
        volume = visible(conn, None, seen.volume_id)
        for attachment in rows.attachments(conn, id=attachment_id):
            return volume, attachment
    raise NotFound(noun="Attachment", key=attachment_id)


def _require_size(size_gb: int) -> None:
    if not 1 <= size_gb <= limits.VOLUME_GB.maximum:
        raise Invalid(f"A volume's size is {size_gb}. Give 1 to {limits.VOLUME_GB.maximum} GiB.")


def _require_available(volume: LocalVolume) -> None:
    if volume.status != AVAILABLE:
        fix = "Delete it and create another" if volume.status == VolumeStatus.ERROR else "Wait until that has ended"
        raise Invalid(f"{volume} has the status {volume.status}. {fix}.")


def _require_not_being_copied(conn: Connection, volume: LocalVolume) -> None:
    if copies := rows.listing(conn, source_id=volume.id, status=CREATING):
        raise Invalid(f"{volume} is being copied. Wait until {str(copies[0]).lower()} is available.")


def _require_not_moving(conn: Connection, volume: LocalVolume, unless_with: str | None = None) -> None:
    if arriving := volume_copies.arriving(conn, volume.id, unless_with=unless_with):
        raise Invalid(f"{volume} is being moved to another host ({arriving.progress}%). Wait until that has ended.")


def _require_idle(conn: Connection, volume: LocalVolume, for_server: str | None = None) -> None:
    _require_available(volume)
    _require_not_moving(conn, volume, for_server)
    _require_not_being_copied(conn, volume)


def _as_copy_of(conn: Connection, new: LocalVolume, source: LocalVolume) -> LocalVolume:
    _require_available(source)
    _require_not_moving(conn, source)
    return replace(
        new,
        source_id=source.id,
        host=source.host,
        bootable=new.bootable or source.bootable,
        image_metadata=source.image_metadata,
        has_new_efi_loader=source.has_new_efi_loader,
    )


def _how_to_detach(conn: Connection, server_uuid: str, volume_id: str) -> str:
    """Return the advice for an attached volume. The server is not locked, because its lock comes before a volume's."""
    devices = block_devices.of_servers(conn, [server_uuid]).get(server_uuid, ())
    if any(each.boots and each.volume_id == volume_id for each in devices):
        return "The server boots from it, so delete the server first."
    if servers.awaiting_claim(conn, [server_uuid]):
        return "Detach it when the server is built, or delete the server."
    return f"Run `openstack server remove volume {server_uuid} {volume_id}` first."


def _delete(conn: Connection, context: RequestContext | None, volume: LocalVolume, *, lost: bool) -> Queued:
    """Without a context, the service cleans up after a server, which has its own notice."""
    _require_may_delete(context, volume)  # a cascade may reach a colleague's snapshot
    if context and volume.status != DELETING:
        notices.deleted(conn, context, volume)
    if lost or volume.host is None:
        for each in operations.unfinished(conn, instance_uuid=volume.id):
            operations.save(conn, replace(each, state="failed", reason="The volume was deleted."))
        volume_copies.forget(conn, volume_id=volume.id)
        rows.delete(conn, volume.id)
        return []
    if volume.status == DELETING:
        return []
    if volume.status != VolumeStatus.ERROR:  # a move notices the delete, and ends
        _require_available(volume)
        _require_not_being_copied(conn, volume)
        if waiting := needed.volume_source(conn, volume.id):
            raise Invalid(
                f"{volume} is to be copied into a volume of these servers: {some(waiting)}. Wait until they are built,"
                " or delete them."
            )
    deleting = rows.save(conn, replace(volume, status=DELETING, fault=None))
    return _begin(conn, context or _service_context(), deleting, "volume-delete")


def _begin(
    conn: Connection, context: RequestContext, volume: LocalVolume, kind: str, update: Update = UNCHANGED
) -> Queued:
    return [workflows.begin_on_host(conn, context, volume.id, kind, volume.host, update)] if volume.host else []


def _service_context() -> RequestContext:
    return RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), f"req-{uuid4()}")
