"""Store mail and chat channels, users' e-mail addresses, and the notices that wait to be sent."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0065"
down_revision = "0064"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "channels",
        sa.Column("name", short_text(64), nullable=False),
        sa.Column("service", short_text(64), nullable=False),
        sa.Column("secret", long_text(), nullable=False),
        sa.Column("projects", long_text(), nullable=False),
        sa.Column("for_admins", sa.Boolean, nullable=False),
        sa.Column("sent_at", moment()),
        sa.Column("error", long_text()),
        sa.Column("failing_since", moment()),
        sa.Column("retry_at", moment()),
        sa.Column("sender", short_text(255)),
        sa.Column("sender_until", moment()),
        sa.PrimaryKeyConstraint("name", name="pk_channels"),
    )
    op.create_table(
        "channel_keys",
        sa.Column("id", sa.Integer, nullable=False, autoincrement=False),
        sa.Column("secret", short_text(64), nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_channel_keys"),
    )
    op.create_table(
        "mailboxes",
        sa.Column("user_id", short_text(255), nullable=False),
        sa.Column("address", short_text(255)),
        sa.Column("enabled", sa.Boolean, nullable=False),
        sa.Column("was_admin", sa.Boolean, nullable=False),
        sa.Column("unconfirmed", short_text(255)),
        sa.Column("code", short_text(64)),
        sa.Column("code_expires_at", moment()),
        sa.Column("wrong_codes", sa.Integer, nullable=False),
        sa.Column("codes_sent", sa.Integer, nullable=False),
        sa.Column("counted_since", moment()),
        sa.PrimaryKeyConstraint("user_id", name="pk_mailboxes"),
    )
    op.create_table(
        "deliveries",
        sa.Column("channel", short_text(64), nullable=False),
        sa.Column("user_id", short_text(255), nullable=False),
        sa.Column("notice_id", sa.Integer, nullable=False, autoincrement=False),
        sa.Column("is_warning", sa.Boolean, nullable=False),
        sa.Column("state", short_text(16), nullable=False),
        sa.Column("created_at", moment(), nullable=False),
        sa.Column("retry_at", moment()),
        sa.Column("error", long_text()),
        sa.Column("ended_at", moment()),
        sa.PrimaryKeyConstraint("channel", "user_id", "notice_id", name="pk_deliveries"),
    )
    op.create_index("ix_deliveries_state_channel", "deliveries", ["state", "channel"])
