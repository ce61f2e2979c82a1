"""Add console tickets, automatic IP addresses, and the access fields of servers."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0019"
down_revision = "0018"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("access_ip_v4", short_text(64)))
    op.add_column("instances", sa.Column("access_ip_v6", short_text(64)))
    op.add_column("instances", sa.Column("auto_disk_config", sa.Boolean()))
    op.add_column("instances", sa.Column("admin_password", long_text()))
    op.add_column("virtual_interfaces", sa.Column("automatic_ips", sa.Boolean()))
    op.create_table(
        "console_tickets",
        sa.Column("token_hash", short_text(64), nullable=False),
        sa.Column("instance_uuid", short_text(36), nullable=False),
        sa.Column("kind", short_text(16), nullable=False),
        sa.Column("user_id", short_text(255), nullable=False),
        sa.Column("expires_at", moment(), nullable=False),
        sa.PrimaryKeyConstraint("token_hash", name=op.f("pk_console_tickets")),
    )
