"""Store each host's public WireGuard key and endpoint."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0052"
down_revision = "0051"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "wireguard_peers",
        sa.Column("host", short_text(255), primary_key=True),
        sa.Column("public_key", short_text(64), nullable=False),
        sa.Column("address", short_text(64)),
        sa.Column("port", sa.Integer, nullable=False),
    )
