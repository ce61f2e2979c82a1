"""Tells the owner of a local volume or snapshot what another user has done to it."""

from __future__ import annotations

from jetbridge.db import notices
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model.context import RequestContext
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.notice import Kind, Notice, event_of
from jetbridge.model.server_changes import caused_by
from jetbridge.sentences import Sentence


def deleted(conn: Connection, caller: RequestContext, volume: LocalVolume) -> None:
    _add(conn, caller, volume, Kind.VOLUME_DELETED, Sentence.of("volume.deleted", snapshot=bool(volume.snapshot_of)))


def extended(conn: Connection, caller: RequestContext, volume: LocalVolume, size_gb: int) -> None:
    _add(conn, caller, volume, Kind.VOLUME_CHANGED, Sentence.of("volume.extended", size_gb=size_gb), size_gb)


def _add(
    conn: Connection, caller: RequestContext, volume: LocalVolume, kind: Kind, sentence: Sentence, *occasion: object
) -> None:
    now, name, event = utcnow(), volume.name or volume.id, event_of(kind, volume.id, *occasion)
    fields = caused_by(caller, sentence.with_fields(volume=name, at=now)).fields
    notices.add(
        conn, Notice(event, kind, volume.id, name, sentence.code, fields, now, volume.project_id, volume.user_id)
    )
