"""Count the SSH sessions that each API process relays."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import moment, short_text

revision = "0073"
down_revision = "0072"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "ssh_sessions",
        sa.Column("process", short_text(36), primary_key=True),
        sa.Column("sessions", sa.Integer, nullable=False),
        sa.Column("expires_at", moment(), nullable=False),
    )
