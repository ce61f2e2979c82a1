"""Store a reservation's hand-overs, its end and its risk, and the reservations that a server carries on into."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment

revision = "0045"
down_revision = "0044"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("reservations", sa.Column("delay_seconds", sa.Integer()))
    op.add_column("reservations", sa.Column("early_seconds", sa.Integer()))
    op.add_column("reservations", sa.Column("closed_at", moment()))
    op.add_column("reservations", sa.Column("risk", long_text()))
    op.add_column("reservation_servers", sa.Column("successors", long_text()))
    op.add_column("reservation_servers", sa.Column("since", moment()))
