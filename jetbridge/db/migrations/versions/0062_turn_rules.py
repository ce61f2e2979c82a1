"""Store the rules for turns that a server gets at its next start."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text

revision = "0062"
down_revision = "0061"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instance_extra", sa.Column("pending_rules", long_text()))
