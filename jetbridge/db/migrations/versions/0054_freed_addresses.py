"""Store the addresses of the routed network that were freed recently."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import moment, short_text

revision = "0054"
down_revision = "0053"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "freed_addresses",
        sa.Column("address", short_text(64), primary_key=True),
        sa.Column("project_id", short_text(255), nullable=False),
        sa.Column("freed_at", moment(), nullable=False, index=True),
    )
