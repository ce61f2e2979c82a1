"""Add reservations, and the servers that run in them."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0035"
down_revision = "0034"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "reservations",
        sa.Column("uuid", short_text(36), primary_key=True),
        sa.Column("name", short_text(255), nullable=False),
        sa.Column("project_id", short_text(255), nullable=False),
        sa.Column("user_id", short_text(255), nullable=False),
        sa.Column("spec", long_text(), nullable=False),
        sa.Column("amounts", long_text(), nullable=False),
        sa.Column("nodes", long_text(), nullable=False),
        sa.Column("pinned", sa.Boolean, nullable=False),
        sa.Column("missing", sa.Integer, nullable=False),
        sa.Column("cancelled", sa.Boolean, nullable=False),
        sa.Column("start_at", moment(), nullable=False),
        sa.Column("end_at", moment(), nullable=False),
        sa.Column("created_at", moment(), nullable=False),
        sa.Column("updated_at", moment(), nullable=False),
    )
    op.create_index("ix_reservations_project_id", "reservations", ["project_id"])
    op.create_index("ix_reservations_end_at", "reservations", ["end_at"])
    op.create_table(
        "reservation_servers",
        sa.Column("instance_uuid", short_text(36), primary_key=True),
        sa.Column("reservation_uuid", short_text(36), nullable=False),
    )
