"""Record which servers and hosts have yet to be compared with a restored database."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0059"
down_revision = "0058"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table("unreported_hosts", sa.Column("compute_node_id", sa.Integer, primary_key=True, autoincrement=False))
    op.create_table(
        "restored_servers",
        sa.Column("instance_uuid", short_text(36), primary_key=True),
        sa.Column("guest", short_text(16), nullable=False),
        sa.Column("has_shelved_image", sa.Boolean, nullable=False),
    )
