"""The quotas of the embedded Network service. Neutron has its own."""

from __future__ import annotations

from collections.abc import Iterable

from jetbridge.db import object_counts, quotas
from jetbridge.db.connection import Connection
from jetbridge.quota.resources import NETWORK_RESOURCES, UNLIMITED, Allowance, Amounts, require


def limits(conn: Connection, project_id: str) -> dict[str, int]:
    return quotas.defaults(conn) | quotas.limits(conn, project_id)


def used(conn: Connection, project_id: str, resources: Iterable[str] = NETWORK_RESOURCES) -> dict[str, int]:
    return {name: object_counts.count(conn, name, project_id) for name in resources}


def require_room(conn: Connection, project_id: str, added: Amounts) -> None:
    """Raise ``OverQuota``. Call it in the transaction that stores the objects: it locks the project if it has a limit."""
    finite = {name: limit for name, limit in limits(conn, project_id).items() if name in added and limit != UNLIMITED}
    if finite:
        quotas.lock(conn, project_id)
    require((Allowance(name, finite[name], count) for name, count in used(conn, project_id, finite).items()), added)
