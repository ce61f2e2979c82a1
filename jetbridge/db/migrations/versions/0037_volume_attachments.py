"""Store the volumes that servers have."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, short_text

revision = "0037"
down_revision = "0036"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "block_devices",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("uuid", short_text(36), nullable=False),
        sa.Column("instance_uuid", short_text(36), nullable=False),
        sa.Column("volume_id", short_text(36)),
        sa.Column("device", short_text(255), nullable=False),
        sa.Column("slot", sa.Integer()),
        sa.Column("state", short_text(16), nullable=False),
        sa.Column("delete_on_termination", sa.Boolean(), nullable=False),
        sa.Column("tag", short_text(255)),
        sa.Column("source", long_text()),
        sa.Column("compute_node_id", sa.Integer()),
        sa.Column("attachments", long_text(), nullable=False),
        sa.Column("pending", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_block_devices")),
        sa.UniqueConstraint("uuid", name=op.f("uq_block_devices_uuid")),
        sa.UniqueConstraint("volume_id", name=op.f("uq_block_devices_volume_id")),
    )
    op.create_index(op.f("ix_block_devices_instance_uuid"), "block_devices", ["instance_uuid"])
