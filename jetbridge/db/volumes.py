"""Stores the volumes, snapshots and attachments of the embedded Block Storage service."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Row

from jetbridge.db import needed
from jetbridge.db.batches import LookupQuery
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, from_row, to_row
from jetbridge.db.connection import Connection, is_writer
from jetbridge.db.tables import instances, volume_attachments, volumes
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.volume import Attachment, VolumeStatus
from jetbridge.sentences.message import form_of, from_form

_t, _a = volumes.c, volume_attachments.c
_PLACED = LookupQuery(sa.select(_t.id).where(_t.host.is_not(None)), _t.id)


def find(conn: Connection, volume_id: str) -> LocalVolume | None:
    """Return a volume or snapshot. A writer holds its row lock, which also guards its attachments."""
    query = sa.select(volumes).where(_t.id == volume_id)
    row = conn.execute(query.with_for_update() if is_writer(conn) else query).first()
    return None if row is None else volume_of(row)


def peek(conn: Connection, volume_id: str) -> LocalVolume | None:
    """Return a volume or snapshot with empty metadata, and without locking it. Never save it."""
    return next(iter(_without_metadata(conn, _t.id == volume_id)), None)


def is_being_copied(conn: Connection, volume_id: str) -> bool:
    query = sa.select(_t.id).where(_t.source_id == volume_id, _t.status == VolumeStatus.CREATING.value)
    return conn.execute(query).first() is not None


def listing(conn: Connection, **equal: str) -> list[LocalVolume]:
    """Return the volumes and snapshots that have these column values, newest first."""
    query = sa.select(volumes).filter_by(**equal).order_by(_t.created_at.desc(), _t.id)
    return [volume_of(row) for row in conn.execute(query)]


def without_metadata(conn: Connection, host: str) -> list[LocalVolume]:
    """Return a host's volumes and snapshots with empty metadata, which can take megabytes each. Never save them."""
    return _without_metadata(conn, _t.host == host)


def all_without_metadata(conn: Connection, project_id: str | None = None) -> list[LocalVolume]:
    """Like ``without_metadata``, for all hosts, and for one project or all."""
    return _without_metadata(conn, sa.true() if project_id is None else _t.project_id == project_id)


def _without_metadata(conn: Connection, condition: sa.ColumnElement[bool]) -> list[LocalVolume]:
    columns = [each for each in _t if each.name not in ("metadata", "image_metadata")]
    rows = conn.execute(sa.select(*columns).where(condition))
    return [from_row(LocalVolume, row, metadata={}, image_metadata={}, fault=_fault(row)) for row in rows]


def unattached_on(conn: Connection, host: str) -> set[str]:
    """Return the host's volumes that no server has."""
    is_attached = sa.exists().where(_a.volume_id == _t.id)
    return set(conn.scalars(sa.select(_t.id).where(_t.host == host, _t.snapshot_of.is_(None), ~is_attached)))


def placed_among(conn: Connection, volume_ids: Sequence[str]) -> set[str]:
    """Return those of the IDs that have a row with a host."""
    return {row.id for row in _PLACED.among(conn, volume_ids)}


def create(conn: Connection, volume: LocalVolume) -> LocalVolume:
    volume = replace(volume, created_at=volume.created_at or utcnow())
    conn.execute(volumes.insert().values(_columns(volume)))
    return volume


def save(conn: Connection, volume: LocalVolume) -> LocalVolume:
    """Store a volume that this transaction has read with ``find``."""
    volume = replace(volume, updated_at=utcnow())
    conn.execute(volumes.update().where(_t.id == volume.id).values(_columns(volume)))
    return volume


def delete(conn: Connection, volume_id: str) -> None:
    conn.execute(volume_attachments.delete().where(_a.volume_id == volume_id))
    conn.execute(volumes.delete().where(_t.id == volume_id))


def counts_by_host(conn: Connection) -> dict[str, int]:
    """Count the volumes and snapshots of each host that has any."""
    return dict(conn.execute(sa.select(_t.host, sa.func.count()).where(_t.host.is_not(None)).group_by(_t.host)).all())


def folder_ids(conn: Connection, host: str) -> set[str]:
    """Return the volume folders in which the host has files."""
    return set(conn.scalars(sa.select(_t.folder_id).where(_t.host == host, _t.folder_id.is_not(None)).distinct()))


def usage(conn: Connection, project_id: str) -> tuple[int, int, int]:
    """Return a project's volumes, its snapshots, and the GiB of both. Those that its builds will create count too."""
    pending = needed.new_volumes(conn, project_id).values()
    size = sa.func.sum(_t.size_gb + _t.growth_gb)
    query = sa.select(sa.func.count(), sa.func.count(_t.snapshot_of), size).where(_t.project_id == project_id)
    both, snapshots, gigabytes = conn.execute(query).one()
    return both - snapshots + len(pending), snapshots, int(gigabytes or 0) + sum(each.size_gb for each in pending)


def attachments(conn: Connection, **equal: str) -> list[Attachment]:
    """Return the attachments that have these column values."""
    return [
        attachment_of(row) for row in conn.execute(sa.select(volume_attachments).filter_by(**equal).order_by(_a.id))
    ]


def orphaned_attachments(conn: Connection, **equal: str) -> list[Attachment]:
    """Return the attachments whose server is deleted, of the volumes that have these column values."""
    server_exists = sa.exists().where(instances.c.uuid == _a.instance_uuid, instances.c.deleted == 0)
    query = sa.select(volume_attachments).where(_a.volume_id.in_(sa.select(_t.id).filter_by(**equal)), ~server_exists)
    return [attachment_of(row) for row in conn.execute(query)]


def save_attachment(conn: Connection, attachment: Attachment) -> None:
    """Insert or replace an attachment. Lock its volume first."""
    delete_attachment(conn, attachment.id)
    row = to_row(volume_attachments, attachment, instance_uuid=attachment.server_uuid, status=str(attachment.status))
    conn.execute(volume_attachments.insert().values(row))


def delete_attachment(conn: Connection, attachment_id: str) -> None:
    conn.execute(volume_attachments.delete().where(_a.id == attachment_id))


def _columns(volume: LocalVolume) -> dict[str, Any]:
    metadata, image = canonical(dict(volume.metadata)), canonical(dict(volume.image_metadata))
    form = canonical(form_of(volume.fault)) if volume.fault else None
    return to_row(volumes, volume, status=str(volume.status), metadata=metadata, image_metadata=image, fault_form=form)


def volume_of(row: Row[Any]) -> LocalVolume:
    metadata, image = decoded(row.metadata), decoded(row.image_metadata)
    return from_row(LocalVolume, row, metadata=metadata, image_metadata=image, fault=_fault(row))


def _fault(row: Row[Any]) -> str | None:
    return row.fault if row.fault_form is None else from_form(decoded(row.fault_form))


def attachment_of(row: Row[Any]) -> Attachment:
    return from_row(Attachment, row, server_uuid=row.instance_uuid)
