"""Stores and reads the facts for ``model/mobility.py``, so that no decision about a start has to call a host."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import asdict, fields

import sqlalchemy as sa

from jetbridge.db import compute_nodes, pci_devices, request_specs, shares, tables, used_devices
from jetbridge.db.batches import LookupQuery
from jetbridge.db.connection import Connection
from jetbridge.model import mobility
from jetbridge.model.capacity import disk_gb
from jetbridge.model.claim import Role
from jetbridge.model.footprint import keeps_drive
from jetbridge.model.mobility import HostStorage, Measurement
from jetbridge.model.server import Server
from jetbridge.model.share import requested_shares, usable
from jetbridge.model.space import GIB
from jetbridge.pci.used import is_drive

_c, _n, _i = tables.claims.c, tables.compute_nodes.c, tables.instances.c

_MEASUREMENT = sa.select(*(_c[each.name] for each in fields(Measurement))).where(
    _c.instance_uuid == sa.bindparam("server"), _c.role == Role.CURRENT.value, _c.disk_bytes.is_not(None)
)
_MANUAL_EDITS = sa.select(_c.manual_edits).where(
    _c.instance_uuid == sa.bindparam("server"), _c.role == Role.CURRENT.value
)
_STORAGE = LookupQuery(sa.select(_n.host, _n.storage_id, _n.copy_rate).where(_n.deleted == 0), _n.host)
_HOSTS_WITH_IMAGE = sa.select(_i.host).where(_i.image_ref == sa.bindparam("image"), tables.NOT_DELETED).distinct()


def why_stay(conn: Connection, server: Server, *, enabled: bool) -> str | None:
    """Return why a start cannot move a server that is on a host, or None. ``enabled`` is ``[jetbridge]move_on_start``."""
    return host_data(conn, server, last_known=True) or mobility.why_stay(server, enabled=enabled)


def host_data(conn: Connection, server: Server, *, last_known: bool = False) -> str | None:
    """Name the data that the server would leave behind on its host, or return None.

    What was added by hand is kept up to date only for a released server. ``last_known`` counts it for any.
    """
    if server.compute_node_id is None:
        return None
    names = requested_shares(request_specs.get(conn, server.uuid).hints)
    offered = usable(compute_nodes.get(conn, server.compute_node_id).shares, server.project_id) if names else {}
    writable = {name for name in names if name in offered and offered[name].writable}
    counts_edits = last_known or server.is_released
    return mobility.host_data(
        has_drive=has_drive(conn, server),
        writable_shares=writable - shares.same_on_all_hosts(conn) if writable else (),
        manual_edits=conn.scalar(_MANUAL_EDITS, {"server": server.uuid}) if counts_edits else None,
    )


def has_drive(conn: Connection, server: Server) -> bool:
    """Return whether the server has a passed drive."""
    if server.is_released:
        return keeps_drive(request_specs.get(conn, server.uuid))
    if server.compute_node_id and used_devices.has_drive(conn, server.compute_node_id, server.uuid):
        return True  # also through a device profile
    return any(is_drive(each.extra_info.get("class")) for each in pci_devices.of_instance(conn, server.uuid))


def copy_seconds(conn: Connection, server: Server, hosts: Collection[str]) -> dict[str, float]:
    """Estimate the time to copy a server to each of these hosts. It is 0 for its own host.

    A server that has not been measured counts with its flavor's disks. A host has an image if a server there uses it.
    """
    size = measurement(conn, server.uuid) or Measurement(disk_gb(server.flavor) * GIB)
    rows = _STORAGE.among(conn, sorted({*hosts, str(server.host)}))
    storage = {row.host: HostStorage(row.storage_id, row.copy_rate) for row in rows}
    with_image = set(conn.scalars(_HOSTS_WITH_IMAGE, {"image": server.image_ref})) if size.image_bytes else set()
    source = storage.get(str(server.host), HostStorage())
    return {
        host: mobility.copy_seconds(size, source, storage.get(host, HostStorage()), has_image=host in with_image)
        if host != server.host
        else 0.0
        for host in hosts
    }


def measurement(conn: Connection, server_uuid: str) -> Measurement | None:
    """Return the last measurement of the server's current claim."""
    row = conn.execute(_MEASUREMENT, {"server": server_uuid}).first()
    return None if row is None else Measurement(*row)


def settled_claims(conn: Connection, compute_node_id: int) -> frozenset[str]:
    """Return the host's claims that have been measured and had no manual edits."""
    query = sa.select(_c.uuid).where(
        _c.compute_node_id == compute_node_id, _c.disk_bytes.is_not(None), _c.manual_edits.is_(None)
    )
    return frozenset(conn.scalars(query))


def save_measurement(conn: Connection, claim_uuid: str, measured: Measurement) -> None:
    conn.execute(tables.claims.update().where(_c.uuid == claim_uuid).values(asdict(measured)))


def save_manual_edits(conn: Connection, claim_uuid: str, edits: str | None) -> None:
    conn.execute(tables.claims.update().where(_c.uuid == claim_uuid).values(manual_edits=edits))


def storage_of(conn: Connection, host: str) -> HostStorage:
    return next((HostStorage(row.storage_id, row.copy_rate) for row in _STORAGE.among(conn, [host])), HostStorage())


def save_storage_id(conn: Connection, compute_node_id: int, storage_id: str) -> None:
    conn.execute(tables.compute_nodes.update().where(_n.id == compute_node_id).values(storage_id=storage_id))


def save_copy_rate(conn: Connection, compute_node_id: int, bytes_per_second: int) -> None:
    conn.execute(tables.compute_nodes.update().where(_n.id == compute_node_id).values(copy_rate=bytes_per_second))
