"""Store each server's latest job."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, short_text

revision = "0074"
down_revision = "0073"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("job", long_text()))
    op.create_table(
        "job_texts",
        sa.Column("instance_uuid", short_text(36), primary_key=True),
        sa.Column("command", long_text(), nullable=False),
        sa.Column("log", long_text()),
    )
