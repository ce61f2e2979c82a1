"""Record ended access, each user's current login, and a problem with a host's privileged helper."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0041"
down_revision = "0040"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("compute_nodes", sa.Column("helper_problem", long_text()))
    op.create_table(
        "logins",
        sa.Column("user_id", short_text(64), primary_key=True),
        sa.Column("password", short_text(64), nullable=False),
        sa.Column("project_id", short_text(64), nullable=False),
        sa.Column("serial", short_text(32), nullable=False),
    )
    # `jetbridge restore` adds this table to a backup of an earlier schema.
    if not sa.inspect(op.get_bind()).has_table("ended_access"):
        op.create_table(
            "ended_access",
            sa.Column("kind", short_text(32), primary_key=True),
            sa.Column("subject", short_text(64), primary_key=True),
            sa.Column("secret", short_text(64), primary_key=True),
            sa.Column("replacement", short_text(64)),
            sa.Column("ended_at", moment(), nullable=False),
            sa.Column("pending", sa.Boolean, nullable=False),
        )
