"""Finds everything that depends on an image: servers, claims, running operations and lost guest folders."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

import sqlalchemy as sa

from jetbridge.db import lost_disks, needed, operations, restore_holds
from jetbridge.db.codec import decoded
from jetbridge.db.connection import Connection
from jetbridge.db.tables import claims, instances, request_specs
from jetbridge.model.claim import Role
from jetbridge.model.image_use import ImageUser, Use, images_of
from jetbridge.model.server import VmState
from jetbridge.model.workflow import WORKFLOWS, ImageRole

_i, _c, _s = instances.c, claims.c, request_specs.c
_EXISTING_SERVERS = sa.select(_i.uuid, _i.display_name, _i.project_id).where(_i.deleted == 0).order_by(_i.id)


def find(conn: Connection, image_id: str) -> list[ImageUser]:
    finders = (disk_owners, _base_image_users, _rescued, _copiers, _lost_folders)
    return [user for finder in finders for user in finder(conn, image_id)]


def disk_owners(conn: Connection, image_id: str) -> list[ImageUser]:
    """Return the servers whose disk is in the image, or is being copied into it.

    A server that is back on a host no longer counts. The conductor may then delete its image through the Image API.
    """
    in_progress = [each for each in operations.unfinished(conn) if each.step != "finish"]
    off_host = sa.or_(_i.host.is_(None), _i.uuid.in_([each.instance_uuid for each in in_progress]))
    users = [
        _user(
            row,
            Use.SNAPSHOT if WORKFLOWS[each.kind].image is ImageRole.SNAPSHOT else Use.DISK,
            each.fields.source,
        )
        for each in in_progress
        if each.fields.image_id == image_id
        for row in conn.execute(_EXISTING_SERVERS.where(_i.uuid == each.instance_uuid))
    ]
    return users + [
        _user(row, Use.DISK) for row in conn.execute(_EXISTING_SERVERS.where(_i.shelved_image == image_id, off_host))
    ]


def unlinked_owners(conn: Connection, image_id: str, server_uuid: str) -> list[ImageUser]:
    """Return the server that was shelved into the image, if a restore has made its record name another disk."""
    if not restore_holds.is_from_backup(conn, server_uuid):
        return []
    query = _EXISTING_SERVERS.where(_i.uuid == server_uuid, _i.shelved_image.is_distinct_from(image_id))
    return [_user(row, Use.LOST_DISK) for row in conn.execute(query)]


def _base_image_users(conn: Connection, image_id: str) -> Iterator[ImageUser]:
    """Yield the servers whose disk, boot file or CD the image is."""
    with_specs = _EXISTING_SERVERS.outerjoin(request_specs, _s.instance_uuid == _i.uuid).add_columns(_s.spec)
    for row in conn.execute(with_specs.where(_i.image_ref == image_id)):
        if not (row.spec and (decoded(row.spec).get("cds") or {}).get("installer")):
            yield _user(row, Use.BASE)
    claim_has_disk = sa.or_(_c.role != Role.DISCARDED.value, _c.keep_disk)
    for query, spec in (
        (_EXISTING_SERVERS.join(request_specs, _s.instance_uuid == _i.uuid), _s.spec),
        (_EXISTING_SERVERS.join(claims, _c.instance_uuid == _i.uuid).where(claim_has_disk), _c.request_spec),
    ):
        for row in conn.execute(query.add_columns(spec.label("spec")).where(spec.contains(image_id, autoescape=True))):
            if use := _use_in_spec(decoded(row.spec), image_id):
                yield _user(row, use)
    for each in operations.unfinished(conn):
        if use := _use_in_spec(each.fields.spec or {"cds": each.fields.cds}, image_id):
            yield from (_user(row, use) for row in conn.execute(_EXISTING_SERVERS.where(_i.uuid == each.instance_uuid)))


def _rescued(conn: Connection, image_id: str) -> Iterator[ImageUser]:
    starting = [
        each.instance_uuid
        for each in operations.unfinished(conn)
        if (rescue := each.fields.rescue) and image_id in images_of(rescue["image_id"], rescue["properties"])
    ]
    for row in conn.execute(_EXISTING_SERVERS.where(sa.or_(_i.rescue_image == image_id, _i.uuid.in_(starting)))):
        yield _user(row, Use.RESCUE)


def _copiers(conn: Connection, image_id: str) -> Iterator[ImageUser]:
    """Yield the new servers that have yet to copy the image into a volume, or into an imported disk."""
    imports = (each for each in operations.unfinished(conn) if image_id in (each.fields.imported or {}).values())
    uuids = [*needed.volume_source(conn, image_id), *(each.instance_uuid for each in imports)]
    query = _EXISTING_SERVERS.where(_i.uuid.in_(uuids), _i.vm_state == VmState.BUILDING.value)
    if uuids:
        for row in conn.execute(query):
            yield _user(row, Use.SOURCE)


def _lost_folders(conn: Connection, image_id: str) -> Iterator[ImageUser]:
    for disk in lost_disks.listing(conn):
        if image_id in disk.images:
            name, project = (disk.note.name, disk.note.project_id) if disk.note else (disk.id, "")
            yield ImageUser(str(disk.server), name, project, Use.LOST_BASE)


def _use_in_spec(spec: Mapping[str, Any], image_id: str) -> Use | None:
    image, cds = spec.get("image") or {}, spec.get("cds") or {}
    if image_id in images_of(None if cds.get("installer") else image.get("id"), image.get("properties") or {}):
        return Use.BASE
    return Use.CD if image_id in cds.get("images", ()) else None


def _user(row: sa.Row[*tuple[Any, ...]], use: Use, claim: str | None = None) -> ImageUser:
    return ImageUser(row.uuid, row.display_name, row.project_id, use, claim)
