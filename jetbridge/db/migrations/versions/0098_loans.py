"""Record that a server's turn is borrowed, and with which devices the server has finished a boot."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import moment, short_text

revision = "0098"
down_revision = "0097"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("loan_asked_at", moment()))
    op.add_column("instances", sa.Column("loan_protected_at", moment()))
    op.add_column("instances", sa.Column("booted_with", short_text(16)))
