"""Store the unused periods of reservations, and the servers whose GPUs another person waits for."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import moment, short_text

revision = "0075"
down_revision = "0074"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "unused_reservations",
        sa.Column("id", sa.Integer, primary_key=True),
        sa.Column("reservation_uuid", short_text(36), nullable=False),
        sa.Column("name", short_text(255), nullable=False),
        sa.Column("project_id", short_text(255), nullable=False),
        sa.Column("user_id", short_text(255), nullable=False),
        sa.Column("devices", sa.Integer, nullable=False),
        sa.Column("started_at", moment(), nullable=False),
        sa.Column("ended_at", moment()),
    )
    op.create_index("ix_unused_reservations_ended_at", "unused_reservations", ["ended_at"])
    op.create_table(
        "wanted_servers",
        sa.Column("instance_uuid", short_text(36), primary_key=True),
        sa.Column("event", short_text(64), nullable=False),
        sa.Column("operation_id", sa.Integer),
    )
