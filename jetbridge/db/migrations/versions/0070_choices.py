"""Store what an admin has allowed members."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0070"
down_revision = "0069"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "choices",
        sa.Column("name", short_text(32), primary_key=True),
        sa.Column("amount", sa.Integer),
    )
