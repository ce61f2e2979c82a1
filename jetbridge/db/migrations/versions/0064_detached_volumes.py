"""Store the volumes that were detached while a server's host was down, until the host has taken them from the guest."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text

revision = "0064"
down_revision = "0063"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("detached_volumes", long_text()))
