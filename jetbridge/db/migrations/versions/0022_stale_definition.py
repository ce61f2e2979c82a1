"""Record that a server's domain must be defined again before it starts."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0022"
down_revision = "0021"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("stale_definition", sa.Boolean))
