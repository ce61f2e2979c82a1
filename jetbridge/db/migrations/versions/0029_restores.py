"""Record that the database was restored."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import moment

revision = "0029"
down_revision = "0028"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "restores", sa.Column("id", sa.Integer, primary_key=True), sa.Column("created_at", moment(), nullable=False)
    )
