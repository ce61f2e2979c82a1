"""Add the indexes and stored audit results that keep routine work from reading the whole fleet."""

from __future__ import annotations

import json

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0030"
down_revision = "0029"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "host_audits",
        sa.Column("compute_node_id", sa.Integer, primary_key=True, autoincrement=False),
        sa.Column("ended_at", moment(), nullable=False),
        sa.Column("findings", long_text(), nullable=False),
    )
    op.create_index("ix_services_owner", "services", ["owner"])
    op.create_index("ix_virtual_interfaces_task", "virtual_interfaces", ["task"])
    op.create_index("ix_instances_task", "instances", ["task_state", "deleted_at"])
    _index_device_classes()


def _index_device_classes() -> None:
    op.add_column("placement_providers", sa.Column("device_class", short_text(255)))
    op.create_index("ix_placement_providers_device_class", "placement_providers", ["device_class"])
    table = sa.table("placement_providers", sa.column("kind"), sa.column("inventories"), sa.column("device_class"))
    conn, of_device = op.get_bind(), table.c.kind.in_(("pci", "accelerator"))
    for text in conn.execute(sa.select(table.c.inventories).where(of_device).distinct()).scalars().all():
        name = min(json.loads(text), default=None)
        conn.execute(table.update().where(of_device, table.c.inventories == text).values(device_class=name))
