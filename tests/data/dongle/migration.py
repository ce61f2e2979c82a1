"""Add the table of dongles."""

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "9000"
down_revision = "HEAD"


def upgrade() -> None:
    op.create_table(
        "dongles",
        sa.Column("compute_node_id", sa.Integer, primary_key=True),
        sa.Column("address", short_text(12), primary_key=True),
        sa.Column("instance_uuid", short_text(36)),
        sa.Column("claim_uuid", short_text(36)),
    )
