"""Store the hosts on which a server failed to start before it started elsewhere."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0061"
down_revision = "0060"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "host_failures",
        sa.Column("id", sa.Integer, primary_key=True),
        sa.Column("host", short_text(255), nullable=False),
        sa.Column("failed_at", moment(), nullable=False),
        sa.Column("instance_uuid", short_text(36), nullable=False),
        sa.Column("error", long_text(), nullable=False),
    )
