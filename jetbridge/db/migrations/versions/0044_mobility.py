"""Store what a start needs in order to decide whether to move a released server, and what the copy would cost."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0044"
down_revision = "0043"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("disk_bytes", "image_bytes", "volume_bytes"):
        op.add_column("claims", sa.Column(name, sa.BigInteger))
    op.add_column("claims", sa.Column("manual_edits", short_text(255)))
    op.add_column("compute_nodes", sa.Column("storage_id", short_text(64)))
    op.add_column("compute_nodes", sa.Column("copy_rate", sa.BigInteger))
