"""Record that a server holds less than its flavor."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0033"
down_revision = "0032"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("footprint", short_text(16)))
