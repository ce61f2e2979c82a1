"""Record who asked for a server's turn, and address notices to that user too."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0071"
down_revision = "0070"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("asker_id", short_text(255)))
    op.add_column("notices", sa.Column("asker_id", short_text(255)))
    op.add_column("notices", sa.Column("dismissed_by_asker", sa.Boolean, nullable=False, server_default=sa.false()))
