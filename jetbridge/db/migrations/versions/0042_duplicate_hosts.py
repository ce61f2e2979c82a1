"""Store a joined host's session, and the second machine that has its credential."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import moment, short_text

revision = "0042"
down_revision = "0041"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("host_credentials", sa.Column("session", short_text(255)))
    op.add_column("host_credentials", sa.Column("address", short_text(64)))
    op.add_column("host_credentials", sa.Column("duplicate_address", short_text(64)))
    op.add_column("host_credentials", sa.Column("duplicate_seen_at", moment()))
