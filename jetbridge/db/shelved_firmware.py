"""Stores a shelved server's firmware files beside the ID of the image that holds its disk.

The server's UUID replaces the image ID as the key in two cases: a shelved server that boots from a volume, and an
imported server that is not built yet.
"""

from __future__ import annotations

import base64
import zlib
from collections.abc import Mapping

import sqlalchemy as sa

from jetbridge.db.connection import Connection
from jetbridge.db.tables import instances, shelved_firmware

_t = shelved_firmware.c


def save(conn: Connection, image_id: str, server_uuid: str, files: Mapping[str, bytes]) -> None:
    delete(conn, image_id)
    for name, content in files.items():
        text = base64.b64encode(zlib.compress(content)).decode()
        conn.execute(
            shelved_firmware.insert(),
            {"image_id": image_id, "name": name, "instance_uuid": server_uuid, "content": text},
        )


def load(conn: Connection, image_id: str) -> dict[str, bytes]:
    rows = conn.execute(sa.select(_t.name, _t.content).where(_t.image_id == image_id))
    return {name: zlib.decompress(base64.b64decode(text)) for name, text in rows}


def delete(conn: Connection, image_id: str) -> None:
    conn.execute(shelved_firmware.delete().where(_t.image_id == image_id))


def unneeded(conn: Connection) -> list[str]:
    """Return the keys of deleted servers' files."""
    query = sa.select(_t.image_id).join(instances, instances.c.uuid == _t.instance_uuid)
    return list(conn.scalars(query.where(instances.c.deleted != 0).distinct()))
