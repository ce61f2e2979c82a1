"""Reads the shares (dataset folders) that hosts offer. Each host's inventory stores them in its row of ``compute_nodes``."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict

import sqlalchemy as sa

from jetbridge.db.codec import canonical, decoded
from jetbridge.db.connection import Connection
from jetbridge.db.tables import compute_nodes
from jetbridge.model.share import Share, same_everywhere, usable

_t = compute_nodes.c
_OFFERS = sa.select(_t.shares).distinct().where(_t.deleted == 0, _t.shares.is_not(None))
_HOST_COUNT = sa.select(sa.func.count()).where(_t.deleted == 0)


def of_project(conn: Connection, project_id: str) -> dict[str, Share]:
    """Return by name the shares that at least one host offers to the project."""
    return usable(_offers(conn), project_id)


def names_project(conn: Connection, project_id: str) -> bool:
    """Return whether a host lists this very project for a share."""
    return any(project_id in share.projects for share in _offers(conn))


def same_on_all_hosts(conn: Connection) -> set[str]:
    return same_everywhere(_offers(conn))


def tying(conn: Connection) -> set[str]:
    """Return the names of the shares that keep a server from starting on another host. With one host, none does."""
    if conn.execute(_HOST_COUNT).scalar_one() < 2:
        return set()
    offers = _offers(conn)
    return {share.name for share in offers if share.writable} - same_everywhere(offers)


def _offers(conn: Connection) -> list[Share]:
    return [share for text in conn.scalars(_OFFERS) for share in from_text(text)]


def to_text(shares: Sequence[Share]) -> str | None:
    return canonical([asdict(share) for share in shares]) if shares else None


def from_text(text: str | None) -> tuple[Share, ...]:
    return tuple(Share(**{**each, "projects": tuple(each["projects"])}) for each in decoded(text)) if text else ()
