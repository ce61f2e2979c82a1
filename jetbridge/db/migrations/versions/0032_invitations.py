"""Add the users that the API manages, with their invitations."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, short_text

revision = "0032"
down_revision = "0031"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "users",
        sa.Column("name", short_text(255), primary_key=True),
        sa.Column("password_hash", short_text(64)),
        sa.Column("project", short_text(255)),
        sa.Column("roles", long_text()),
        sa.Column("removed", sa.Boolean, nullable=False),
        sa.Column("file_password", short_text(64)),
        sa.Column("file_access", short_text(64)),
        sa.Column("invitation", short_text(64)),
        sa.Column("invitation_expires", sa.BigInteger),
    )
