"""Record that a drain was to empty a host. Of the hosts that are disabled now, only the default reason tells that."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0091"
down_revision = "0090"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("services", sa.Column("should_be_empty", sa.Boolean, nullable=False, server_default=sa.false()))
    op.execute("UPDATE services SET should_be_empty = disabled WHERE disabled_reason = 'drained'")
