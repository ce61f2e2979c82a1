"""Store the links to a sign-on provider, its admission rules, login keys, and the users' expiry dates."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0097"
down_revision = "0096"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "login_keys",
        sa.Column("id", short_text(32), primary_key=True),
        sa.Column("user_id", short_text(64), nullable=False, index=True),
        sa.Column("name", short_text(255), nullable=False),
        sa.Column("digest", short_text(64), nullable=False),
        sa.Column("password", short_text(64), nullable=False),
        sa.Column("created_at", moment(), nullable=False),
    )
    # `jetbridge restore` adds these three tables together to a backup of an earlier schema.
    if sa.inspect(op.get_bind()).has_table("user_links"):
        return
    op.create_table(
        "user_links",
        sa.Column("id", short_text(64), primary_key=True),
        sa.Column("issuer", long_text(), nullable=False),
        sa.Column("subject", long_text(), nullable=False),
        sa.Column("user_id", short_text(64), nullable=False, index=True),
        sa.Column("user_name", long_text(), nullable=False),
        sa.Column("blocked", sa.Boolean, nullable=False),
        sa.Column("signed_in_at", moment(), nullable=False),
        sa.Column("changed_at", moment(), nullable=False),
    )
    op.create_table(
        "user_terms",
        sa.Column("user_id", short_text(64), primary_key=True),
        sa.Column("expires_at", moment()),
        sa.Column("rule_id", short_text(32)),
        sa.Column("ended_at", moment()),
        sa.Column("changed_at", moment(), nullable=False),
    )
    op.create_table(
        "admission_rules",
        sa.Column("id", short_text(32), primary_key=True),
        sa.Column("claim", long_text(), nullable=False),
        sa.Column("value", long_text(), nullable=False),
        sa.Column("project", long_text()),
        sa.Column("expires_at", moment()),
        sa.Column("withdrawn", sa.Boolean, nullable=False),
        sa.Column("changed_at", moment(), nullable=False),
    )
