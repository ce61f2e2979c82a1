"""Store what the nightly backup has reported of its repository: damage, and the last check and retention."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text

revision = "0063"
down_revision = "0062"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("backups", sa.Column("repository", long_text()))
