"""Store the load of servers: the latest sample with its idle state, the history, and the busy time of devices."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import moment, short_text

revision = "0047"
down_revision = "0046"
branch_labels = None
depends_on = None

_FIGURES = ("gpu", "gpu_peak", "cpu", "disk", "network")


def upgrade() -> None:
    op.create_table(
        "server_load",
        sa.Column("instance_uuid", short_text(36), primary_key=True),
        sa.Column("sampled_at", moment(), nullable=False),
        sa.Column("valid_until", moment(), nullable=False),
        *(sa.Column(name, sa.Double) for name in _FIGURES),
        sa.Column("idle_since", moment()),
        sa.Column("idle_until", moment()),
        sa.Column("release_at", moment(), index=True),
        sa.Column("postponed_until", moment()),
    )
    op.create_table(
        "load_history",
        sa.Column("instance_uuid", short_text(36), primary_key=True),
        sa.Column("start_at", moment(), primary_key=True, index=True),
        sa.Column("seconds", sa.Double, nullable=False),
        *(sa.Column(name, sa.Double) for name in _FIGURES),
    )
    op.create_table(
        "holding_load",
        sa.Column("holding_id", sa.Integer, primary_key=True, autoincrement=False),
        sa.Column("day", moment(), primary_key=True, index=True),
        sa.Column("measured_seconds", sa.Double, nullable=False),
        sa.Column("busy_seconds", sa.Double, nullable=False),
    )
