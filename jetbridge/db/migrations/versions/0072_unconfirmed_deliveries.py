"""Count the attempts to send a notice whose outcome is unknown."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0072"
down_revision = "0071"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("deliveries", sa.Column("unconfirmed", sa.Integer, nullable=False, server_default="0"))
