"""Let a claim keep the disk of a deleted server for an undelete."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment

revision = "0086"
down_revision = "0085"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("claims", sa.Column("kept_until", moment()))
    op.add_column("claims", sa.Column("remains", long_text()))
    op.create_index("ix_claims_kept", "claims", ["kept_until"])
