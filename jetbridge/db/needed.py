"""Finds the servers that will need an object that they do not use yet: they are released, shelved or waiting.

Most functions return server UUIDs. A server whose build has failed needs nothing.
"""

from __future__ import annotations

from typing import NamedTuple

import sqlalchemy as sa

from jetbridge.db import request_specs, tables
from jetbridge.db.codec import canonical, decoded
from jetbridge.db.connection import Connection
from jetbridge.model.footprint import restored
from jetbridge.model.server import VmState

_i, _s, _n, _d = tables.instances.c, tables.request_specs.c, tables.virtual_interfaces.c, tables.block_devices.c
_MAY_RUN = sa.and_(_i.deleted == 0, sa.or_(_i.vm_state != VmState.ERROR.value, _i.host.is_not(None)))
IS_PENDING_VOLUME = sa.and_(
    _d.instance_uuid == _i.uuid,
    _i.deleted == 0,
    _i.vm_state == VmState.BUILDING.value,
    _d.volume_id.is_(None),
    _d.source.is_not(None),
    ~sa.exists().where(tables.volumes.c.id == _d.uuid),
)


def device_profile(conn: Connection, name: str) -> list[str]:
    """Return the servers whose flavor or port names the profile. Only one that holds the devices has ARQs."""
    mentions_name = _s.spec.contains(canonical(name), autoescape=True)
    rows = conn.scalars(sa.select(_s.spec).where(_s.instance_uuid == _i.uuid, _MAY_RUN, mentions_name))
    specs = (restored(request_specs.from_json(decoded(text))) for text in rows)
    return [
        spec.instance_uuid
        for spec in specs
        if name in (spec.flavor.extra_specs.get("accel:device_profile"), *spec.port_profiles.values())
    ]


def network(conn: Connection, network_id: str) -> list[str]:
    """Return the servers that have a NIC on the network. Its port is created only on the server's first host."""
    return list(
        conn.scalars(sa.select(_i.uuid).where(_n.instance_uuid == _i.uuid, _MAY_RUN, _n.network_id == network_id))
    )


def port(conn: Connection, port_id: str) -> list[str]:
    """Return the servers that have the port. It names its server only once a host has bound it."""
    return list(conn.scalars(sa.select(_i.uuid).where(_n.instance_uuid == _i.uuid, _MAY_RUN, _n.uuid == port_id)))


def security_group(conn: Connection, group_id: str) -> list[str]:
    """Return the servers with a port that is still to be created in this group."""
    is_pending = sa.and_(_n.uuid.is_(None), _n.security_groups.contains(canonical(group_id), autoescape=True))
    return list(conn.scalars(sa.select(_i.uuid).distinct().where(_n.instance_uuid == _i.uuid, _MAY_RUN, is_pending)))


def fixed_ips(conn: Connection, network_id: str) -> frozenset[str]:
    """Return the addresses that servers have requested on the network for ports that do not exist yet."""
    is_pending = sa.and_(_n.network_id == network_id, _n.uuid.is_(None))
    rows = conn.scalars(sa.select(_n.fixed_ips).where(_n.instance_uuid == _i.uuid, _MAY_RUN, is_pending))
    return frozenset(address for text in rows for address in decoded(text))


class PendingVolume(NamedTuple):
    server_uuid: str
    size_gb: int


def new_volumes(conn: Connection, project_id: str) -> dict[str, PendingVolume]:
    """Return the volumes that the project's builds have yet to create, by the IDs that they will get."""
    query = sa.select(_d.uuid, _d.instance_uuid, _d.source).where(IS_PENDING_VOLUME, _i.project_id == project_id)
    return {row.uuid: PendingVolume(row.instance_uuid, decoded(row.source)["size_gb"]) for row in conn.execute(query)}


def volume_source(conn: Connection, source_id: str) -> list[str]:
    """Return the servers with a volume that is still to be created from this image, snapshot or volume."""
    is_pending = sa.and_(_d.volume_id.is_(None), _d.source.contains(canonical(source_id), autoescape=True))
    rows = conn.execute(sa.select(_i.uuid, _d.source).where(_d.instance_uuid == _i.uuid, _MAY_RUN, is_pending))
    keys = ("image_id", "snapshot_id", "source_volume_id")
    return [row.uuid for row in rows if source_id in map(decoded(row.source).get, keys)]
