"""Add the queue of requests that wait for devices, and the notice of a preemption."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0034"
down_revision = "0033"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("preempted_at", moment()))
    op.create_table(
        "queue_entries",
        sa.Column("instance_uuid", short_text(36), primary_key=True),
        sa.Column("operation_id", sa.Integer, nullable=False),
        sa.Column("project_id", short_text(255), nullable=False),
        sa.Column("shape", short_text(64), nullable=False),
        sa.Column("request", long_text(), nullable=False),
        sa.Column("since", moment()),
        sa.Column("expires_at", moment()),
        sa.Column("compute_node_id", sa.Integer),
        sa.Column("granted_at", moment()),
        sa.Column("claim_uuid", short_text(36)),
        sa.Column("protected_at", moment()),
    )
