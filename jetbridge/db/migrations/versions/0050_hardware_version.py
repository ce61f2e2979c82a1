"""Store the version of each server's virtual hardware. Existing servers have the first."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0050"
down_revision = "0049"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("hardware_version", sa.Integer, nullable=False, server_default="1"))
