"""Give an earlier installation the network of a new one: no unrestricted way out, and the routed network."""

from __future__ import annotations

import logging

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text

revision = "0087"
down_revision = "0086"
branch_labels = None
depends_on = None

logger = logging.getLogger("jetbridge.db.migrations")


def upgrade() -> None:
    pending = op.create_table(
        "pending_adoption",
        sa.Column("id", sa.Integer, primary_key=True, autoincrement=False),
        sa.Column("obstacle", long_text()),
    )
    conn = op.get_bind()
    has_hosts = conn.execute(sa.text("SELECT 1 FROM compute_nodes WHERE deleted = 0")).first()
    if has_hosts and not conn.execute(sa.text("SELECT 1 FROM routed_network")).first():
        op.bulk_insert(pending, [{"id": 1}])
    # Only revision 0058 gives a row this ID, and no row can be edited. One that an admin has added has a UUID.
    if conn.execute(sa.text("DELETE FROM destinations WHERE id = 'everything'")).rowcount:
        logger.warning(
            "Guests no longer reach every network of their host, nor keep source ports below 1024. Allow what they need"
            " with `jetbridge network allow`. `jetbridge network allow everything --privileged-ports` restores it all"
        )
