"""Add the tables of the embedded Block Storage service."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0036"
down_revision = "0035"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "volumes",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("snapshot_of", short_text(36), index=True),
        sa.Column("project_id", short_text(255), nullable=False, index=True),
        sa.Column("user_id", short_text(255), nullable=False),
        sa.Column("name", short_text(255)),
        sa.Column("description", short_text(255)),
        sa.Column("size_gb", sa.Integer, nullable=False),
        sa.Column("growth_gb", sa.Integer, nullable=False),
        sa.Column("status", short_text(32), nullable=False),
        sa.Column("host", short_text(255), index=True),
        sa.Column("folder_id", short_text(36)),
        sa.Column("bootable", sa.Boolean, nullable=False),
        sa.Column("metadata", long_text(), nullable=False),
        sa.Column("image_metadata", long_text(), nullable=False),
        sa.Column("image_id", short_text(255)),
        sa.Column("source_id", short_text(36), index=True),
        sa.Column("from_snapshot", sa.Boolean, nullable=False),
        sa.Column("fault", long_text()),
        sa.Column("created_at", moment()),
        sa.Column("updated_at", moment()),
    )
    op.create_table(
        "volume_attachments",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("volume_id", short_text(36), nullable=False, index=True),
        sa.Column("instance_uuid", short_text(36), nullable=False, index=True),
        sa.Column("status", short_text(32), nullable=False),
        sa.Column("host", short_text(255)),
        sa.Column("device", short_text(255)),
        sa.Column("attached_at", moment()),
    )
    op.create_table(
        "volume_folders",
        sa.Column("host", short_text(255), primary_key=True),
        sa.Column("separate_gb", sa.Integer),
        sa.Column("problem", long_text()),
    )
