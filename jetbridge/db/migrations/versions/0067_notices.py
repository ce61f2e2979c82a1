"""Store the notices for owners and admins."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0067"
down_revision = "0066"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "notices",
        sa.Column("id", sa.Integer, primary_key=True),
        sa.Column("event", short_text(64), nullable=False),
        sa.Column("kind", short_text(32), nullable=False),
        sa.Column("subject", long_text(), nullable=False),
        sa.Column("name", long_text(), nullable=False),
        sa.Column("project_id", short_text(255)),
        sa.Column("user_id", short_text(255)),
        sa.Column("code", short_text(64), nullable=False),
        sa.Column("fields", long_text(), nullable=False),
        sa.Column("created_at", moment(), nullable=False),
        sa.Column("due_at", moment()),
        sa.Column("seen_at", moment()),
        sa.Column("ended_at", moment()),
        sa.Column("dismissed", sa.Boolean, nullable=False),
        sa.Column("dispatched", sa.Boolean, nullable=False),
        sa.UniqueConstraint("event", name="uq_notices_event"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_notices_dispatched", "notices", ["dispatched"])
    op.create_index("ix_notices_project_id_user_id", "notices", ["project_id", "user_id"])
