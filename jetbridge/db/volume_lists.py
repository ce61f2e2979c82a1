"""Filters, sorts and pages the lists of local volumes and snapshots."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

import sqlalchemy as sa

from jetbridge.db.batches import batches
from jetbridge.db.connection import Connection
from jetbridge.db.paging import EVERYTHING, Page, scan
from jetbridge.db.tables import volume_attachments, volumes
from jetbridge.db.volumes import attachment_of, volume_of
from jetbridge.model.local_volume import STATUS_BY_ATTACHMENT, LocalVolume
from jetbridge.model.volume import Attachment, VolumeStatus

_t, _a = volumes.c, volume_attachments.c

_SHOWN_STATUS = sa.case(
    (_t.status != str(VolumeStatus.AVAILABLE), _t.status),
    *(
        (sa.exists().where(_a.volume_id == _t.id, _a.status == str(state)).correlate(volumes), str(status))
        for state, status in STATUS_BY_ATTACHMENT.items()
    ),
    else_=_t.status,
)
_FIELDS: dict[str, sa.ColumnElement[Any]] = {
    **{name: _t[name] for name in ("id", "name", "description", "project_id", "created_at", "updated_at")},
    **{name: _t[name] for name in ("user_id", "host")},
    "status": _SHOWN_STATUS,
    "size": _t.size_gb,
    "bootable": sa.case((_t.bootable, 1), else_=0),
    "volume_id": _t.snapshot_of,
}


@dataclass(frozen=True)
class VolumeFilter:
    """``equal`` has values by the API's field names. ``containing`` has parts of values. A volume must have
    the items of ``metadata`` and ``image_metadata``."""

    snapshots: bool
    equal: Mapping[str, str | int] = field(default_factory=dict)
    metadata: Mapping[str, str] = field(default_factory=dict)
    image_metadata: Mapping[str, str] = field(default_factory=dict)
    containing: Mapping[str, str] = field(default_factory=dict)

    def matches_metadata(self, volume: LocalVolume) -> bool:
        has_own = self.metadata.items() <= volume.metadata.items()
        return has_own and self.image_metadata.items() <= volume.image_metadata.items()


def matching(conn: Connection, wanted: VolumeFilter, page: Page = EVERYTHING) -> Iterator[LocalVolume]:
    """Yield the volumes or snapshots after the page's marker, newest first by default. Raises ``Invalid``."""
    query = sa.select(volumes).where(*_conditions(wanted))
    rows = scan(conn, query, page, keys=_FIELDS, default=(("created_at", "desc"),), unique=_t.id)
    return filter(wanted.matches_metadata, map(volume_of, rows))


def count(conn: Connection, wanted: VolumeFilter) -> int:
    if wanted.metadata or wanted.image_metadata:
        return sum(1 for _ in matching(conn, wanted))
    return conn.execute(sa.select(sa.func.count()).select_from(volumes).where(*_conditions(wanted))).scalar_one()


def attachments(conn: Connection, volume_ids: Sequence[str]) -> dict[str, list[Attachment]]:
    found = defaultdict(list)
    for batch in batches(volume_ids):
        for row in conn.execute(sa.select(volume_attachments).where(_a.volume_id.in_(batch)).order_by(_a.id)):
            found[row.volume_id].append(attachment_of(row))
    return found


def attachments_of(conn: Connection, **equal: str) -> list[Attachment]:
    """Return the attachments of the volumes that have these column values, in the order of their IDs."""
    query = sa.select(volume_attachments).where(_a.volume_id.in_(sa.select(_t.id).filter_by(**equal)))
    return [attachment_of(row) for row in conn.execute(query.order_by(_a.id))]


def _conditions(wanted: VolumeFilter) -> list[sa.ColumnElement[bool]]:
    kind = _t.snapshot_of.is_not(None) if wanted.snapshots else _t.snapshot_of.is_(None)
    parts = (
        sa.func.lower(_FIELDS[name]).contains(text.lower(), autoescape=True) for name, text in wanted.containing.items()
    )
    return [kind, *(_FIELDS[name] == value for name, value in wanted.equal.items()), *parts]
