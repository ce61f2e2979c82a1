"""Store application credentials, and whether an image is hidden from lists."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0053"
down_revision = "0052"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "application_credentials",
        sa.Column("id", short_text(32), primary_key=True),
        sa.Column("user_id", short_text(64), nullable=False, index=True),
        sa.Column("project_id", short_text(64), nullable=False),
        sa.Column("name", short_text(255), nullable=False),
        sa.Column("description", long_text()),
        sa.Column("secret_hash", short_text(64), nullable=False),
        sa.Column("roles", long_text(), nullable=False),
        sa.Column("expires_at", moment()),
    )
    op.add_column("images", sa.Column("os_hidden", sa.Boolean, nullable=False, server_default=sa.false()))
