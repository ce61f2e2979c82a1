"""Reads the shares (dataset folders) that hosts offer. Each host's inventory stores them in its row of ``compute_nodes``."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict

import sqlalchemy as sa

from jetbridge.db.codec import canonical, decoded
from jetbridge.db.connection import Connection
from jetbridge.db.tables import compute_nodes
from jetbridge.model.share import Share, usable

_t = compute_nodes.c
_OFFERS = sa.select(_t.shares).distinct().where(_t.deleted == 0, _t.shares.is_not(None))


def of_project(conn: Connection, project_id: str) -> dict[str, Share]:
    """Return by name the shares that at least one host offers to the project."""
    return usable((share for text in conn.scalars(_OFFERS) for share in from_text(text)), project_id)


def to_text(shares: Sequence[Share]) -> str | None:
    return canonical([asdict(share) for share in shares]) if shares else None


def from_text(text: str | None) -> tuple[Share, ...]:
    return tuple(Share(**{**each, "projects": tuple(each["projects"])}) for each in decoded(text)) if text else ()
