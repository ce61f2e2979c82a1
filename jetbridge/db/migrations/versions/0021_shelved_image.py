"""Record the image that holds a shelved server's disk."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0021"
down_revision = "0020"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("shelved_image", short_text(36)))
    op.create_index("ix_instances_shelved_image", "instances", ["shelved_image"])
