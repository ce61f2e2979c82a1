"""Store the result of the last nightly backup of the control plane, and of each server and volume."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0051"
down_revision = "0050"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "backups",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("kind", short_text(16), nullable=False),
        sa.Column("created_at", moment(), nullable=False),
        sa.Column("saved_at", moment()),
        sa.Column("error", long_text()),
        sa.Column("ended_at", moment()),
    )
