"""Store the copies of local volumes that move between hosts, and the agents that are too old for that."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0046"
down_revision = "0045"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "volume_copies",
        sa.Column("uuid", short_text(36), primary_key=True),
        sa.Column("host", short_text(255), primary_key=True, index=True),
        sa.Column("volume_id", short_text(36), nullable=False, index=True),
        sa.Column("role", short_text(16), nullable=False),
        sa.Column("operation_id", sa.Integer),
        sa.Column("size_gb", sa.Integer, nullable=False),
        sa.Column("version", short_text(64)),
        sa.Column("progress", sa.Integer, nullable=False),
    )
    op.add_column("volume_folders", sa.Column("old_agent", sa.Boolean, nullable=False, server_default=sa.false()))
