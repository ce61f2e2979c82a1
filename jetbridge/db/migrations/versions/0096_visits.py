"""Record that a stopped server's guest runs for a fetch of its files."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0096"
down_revision = "0095"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("visit", short_text(16)))
