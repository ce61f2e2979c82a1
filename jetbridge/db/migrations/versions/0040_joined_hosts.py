"""Store the credentials of joined hosts, and the certificate that they trust."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0040"
down_revision = "0039"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "host_credentials",
        sa.Column("host", short_text(255), nullable=False),
        sa.Column("token", short_text(64)),
        sa.Column("token_expires_at", moment()),
        sa.Column("credential", short_text(64)),
        sa.Column("joined_at", moment()),
        sa.Column("agent_version", short_text(128)),
        sa.Column("problem", long_text()),
        sa.PrimaryKeyConstraint("host", name=op.f("pk_host_credentials")),
    )
    op.create_index(op.f("ix_host_credentials_credential"), "host_credentials", ["credential"])
    op.create_table(
        "link_certificates",
        sa.Column("id", sa.Integer, nullable=False, autoincrement=False),
        sa.Column("certificate", long_text(), nullable=False),
        sa.Column("private_key", long_text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_link_certificates")),
    )
