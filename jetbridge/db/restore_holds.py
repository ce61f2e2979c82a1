"""Stores what the hosts and the image store have found out about the servers of a restored database."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

import sqlalchemy as sa

from jetbridge.db import lost_disks, services
from jetbridge.db.batches import LookupQuery
from jetbridge.db.connection import Connection
from jetbridge.db.tables import (
    adoption_goals,
    claims,
    compute_nodes,
    instances,
    restored_servers,
    restores,
    unreported_hosts,
)
from jetbridge.model.disk import UnusedDisk
from jetbridge.model.restore_hold import Evidence, GuestReport, Hold, hold_of
from jetbridge.model.server import Server

_t, _i, _n = restored_servers.c, instances.c, compute_nodes.c
_OF_SERVER = sa.select(restored_servers).where(_t.instance_uuid == sa.bindparam("uuid"))
_OF_SERVERS = LookupQuery(sa.select(restored_servers), _t.instance_uuid)
_UNREPORTED = (
    sa.select(_n.host)
    .join_from(unreported_hosts, compute_nodes, _n.id == unreported_hosts.c.compute_node_id)
    .where(_n.deleted == 0)
)


def begin(conn: Connection) -> None:
    """Put every server on hold until its host has reported."""
    conn.execute(adoption_goals.delete())  # the guests may have changed since that adoption
    conn.execute(unreported_hosts.delete())
    conn.execute(unreported_hosts.insert().from_select(["compute_node_id"], sa.select(_n.id).where(_n.deleted == 0)))
    conn.execute(restored_servers.delete())
    may_be_undeleted = _i.uuid.in_(sa.select(claims.c.instance_uuid).where(claims.c.kept_until.is_not(None)))
    rows = sa.select(_i.uuid, sa.literal(GuestReport.UNCHANGED.value), sa.false())
    rows = rows.where(sa.or_(_i.deleted == 0, may_be_undeleted))
    conn.execute(restored_servers.insert().from_select(["instance_uuid", "guest", "has_shelved_image"], rows))


def of_server(conn: Connection, server: Server) -> Hold | None:
    if (row := conn.execute(_OF_SERVER, {"uuid": server.uuid}).first()) is None:
        return None
    return _holds(conn, [(server, row)], lost_disks.of_server(conn, server.uuid)).get(server.uuid)


def of_servers(conn: Connection, servers: Sequence[Server]) -> dict[str, Hold]:
    """Like ``of_server`` for a list, by UUID."""
    by_uuid = {server.uuid: server for server in servers}
    restored = [(by_uuid[row.instance_uuid], row) for row in _OF_SERVERS.among(conn, list(by_uuid))]
    return _holds(conn, restored, lost_disks.listing(conn)) if restored else {}


def _holds(
    conn: Connection, restored: Sequence[tuple[Server, sa.Row[Any]]], disks: Sequence[UnusedDisk]
) -> dict[str, Hold]:
    unreported = set(conn.execute(_UNREPORTED).scalars())
    hosts = (*(server.host for server, _ in restored), *(disk.host for disk in disks))
    forced_down, holds = _forced_down(conn, unreported.union(filter(None, hosts))), {}
    for server, row in restored:
        own = [disk for disk in disks if disk.server == server.uuid]
        evidence = Evidence(GuestReport(row.guest), row.has_shelved_image, own, unreported - forced_down, forced_down)
        if hold := hold_of(server, evidence):
            holds[server.uuid] = hold
    return holds


def is_from_backup(conn: Connection, server_uuid: str) -> bool:
    """Return whether the server, deleted or not, may have a newer disk than its record names."""
    return conn.execute(_OF_SERVER, {"uuid": server_uuid}).first() is not None


def deleted_in_backup(conn: Connection, server_uuids: Collection[str]) -> frozenset[str]:
    """Return those of the servers that the restored backup has as deleted, but that may have been undeleted since."""
    last_restore = sa.select(sa.func.max(restores.c.created_at)).scalar_subquery()
    query = sa.select(_i.uuid).where(_t.instance_uuid == _i.uuid, _i.deleted != 0, _i.deleted_at < last_restore)
    return frozenset(conn.scalars(query)).intersection(server_uuids)


def awaited_hosts(conn: Connection) -> list[str]:
    """Return the hosts that have yet to report, and are not forced down."""
    unreported = set(conn.execute(_UNREPORTED).scalars())
    return sorted(unreported - _forced_down(conn, unreported))


def _forced_down(conn: Connection, hosts: Collection[str]) -> set[str]:
    return {host for host, agent in services.computes(conn, hosts).items() if agent.forced_down}


def is_unreported(conn: Connection, host: str) -> bool:
    return conn.execute(_UNREPORTED.where(_n.host == host)).first() is not None


def reports_of_host(conn: Connection, host: str) -> dict[str, GuestReport]:
    query = (
        sa.select(_t.instance_uuid, _t.guest)
        .join_from(restored_servers, instances, _i.uuid == _t.instance_uuid)
        .where(_i.host == host, _i.deleted == 0)
    )
    return {row.instance_uuid: GuestReport(row.guest) for row in conn.execute(query)}


def store_reports(conn: Connection, node_id: int, reports: Mapping[str, GuestReport]) -> None:
    for uuid, report in reports.items():
        conn.execute(restored_servers.update().where(_t.instance_uuid == uuid).values(guest=report.value))
    conn.execute(unreported_hosts.delete().where(unreported_hosts.c.compute_node_id == node_id))


def store_shelved_images(conn: Connection, server_uuids: Collection[str]) -> None:
    """Record that exactly these servers have a shelved disk that their record does not name."""
    conn.execute(restored_servers.update().where(_t.has_shelved_image).values(has_shelved_image=False))
    for uuid in server_uuids:
        conn.execute(restored_servers.update().where(_t.instance_uuid == uuid).values(has_shelved_image=True))


def end(conn: Connection, server_uuid: str) -> None:
    """Record that an administrator has decided which data the server has. Its other disks no longer hold it."""
    conn.execute(restored_servers.delete().where(_t.instance_uuid == server_uuid))
