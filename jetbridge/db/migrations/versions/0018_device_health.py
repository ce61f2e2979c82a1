"""Store IOMMU and NVLink constraints, device health and activated NVLink partitions."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, short_text

revision = "0018"
down_revision = "0017"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("pci_devices", sa.Column("wiring", long_text(), nullable=True))
    op.add_column("pci_devices", sa.Column("problem", long_text(), nullable=True))
    op.create_table(
        "device_health",
        sa.Column("compute_node_id", sa.Integer(), primary_key=True, autoincrement=False),
        sa.Column("address", short_text(16), primary_key=True),
        sa.Column("ids", short_text(9), nullable=False),
        sa.Column("serial", short_text(255)),
        sa.Column("fatal_errors", sa.Integer(), nullable=False),
        sa.Column("hold", long_text()),
        sa.Column("problem", long_text()),
    )
    op.create_table(
        "nvlink_activations",
        sa.Column("compute_node_id", sa.Integer(), primary_key=True, autoincrement=False),
        sa.Column("partition_id", short_text(16), primary_key=True),
        sa.Column("instance_uuid", short_text(36), nullable=False),
    )
