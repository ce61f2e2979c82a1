"""Index the providers of PCI devices and accelerators by their resource class."""

from __future__ import annotations

import json

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0030"
down_revision = "0029"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("placement_providers", sa.Column("device_class", short_text(255)))
    op.create_index("ix_placement_providers_device_class", "placement_providers", ["device_class"])
    table = sa.table("placement_providers", sa.column("kind"), sa.column("inventories"), sa.column("device_class"))
    conn, of_device = op.get_bind(), table.c.kind.in_(("pci", "accelerator"))
    for text in conn.execute(sa.select(table.c.inventories).where(of_device).distinct()).scalars().all():
        name = min(json.loads(text), default=None)
        conn.execute(table.update().where(of_device, table.c.inventories == text).values(device_class=name))
