"""Add claims. Every placed server gets a current claim, which owns its devices."""

from __future__ import annotations

import uuid

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0017"
down_revision = "0016"
branch_labels = None
depends_on = None

_PLACED = """
    SELECT i.uuid AS instance_uuid, n.host, i.compute_node_id, i.vcpus, i.memory_mb, x.numa_topology,
           i.root_gb + i.ephemeral_gb AS disk_gb, i.swap_mb, i.created_at
    FROM instances i
    JOIN instance_extra x ON x.instance_uuid = i.uuid
    JOIN compute_nodes n ON n.id = i.compute_node_id
    WHERE i.deleted = 0 ORDER BY i.id
"""
_ON_SAME_HOST = {
    "pci_devices": "claims.compute_node_id = pci_devices.compute_node_id",
    "vgpus": "claims.compute_node_id = vgpus.compute_node_id",
    "server_arqs": "claims.host = server_arqs.hostname",
    "virtual_interfaces": "claims.host = virtual_interfaces.host",
}


def upgrade() -> None:
    claims = op.create_table(
        "claims",
        sa.Column("id", sa.Integer, nullable=False),
        sa.Column("uuid", short_text(36), nullable=False),
        sa.Column("instance_uuid", short_text(36), nullable=False),
        sa.Column("role", short_text(16), nullable=False),
        sa.Column("host", short_text(255), nullable=False),
        sa.Column("compute_node_id", sa.Integer, nullable=False),
        sa.Column("vcpus", sa.Integer, nullable=False),
        sa.Column("memory_mb", sa.Integer, nullable=False),
        sa.Column("disk_gb", sa.Integer, nullable=False),
        sa.Column("numa_topology", long_text()),
        sa.Column("request_spec", long_text()),
        sa.Column("folder", short_text(255)),
        sa.Column("keep_disk", sa.Boolean, nullable=False),
        sa.Column("created_at", moment()),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_claims")),
        sa.UniqueConstraint("uuid", name=op.f("uq_claims_uuid")),
    )
    op.create_index("ix_claims_instance", "claims", ["instance_uuid"])
    op.create_index("ix_claims_node", "claims", ["compute_node_id"])
    op.add_column("builds", sa.Column("details", long_text()))
    op.add_column("instances", sa.Column("folder", short_text(255)))
    op.add_column("instances", sa.Column("progress", sa.Integer))
    rows = [dict(row) for row in op.get_bind().execute(sa.text(_PLACED).columns(created_at=moment())).mappings()]
    for row in rows:
        row["disk_gb"] += (row.pop("swap_mb") + 1023) // 1024
        row.update(uuid=str(uuid.uuid4()), role="current", keep_disk=False)
    op.bulk_insert(claims, rows)
    for table, same_host in _ON_SAME_HOST.items():
        op.add_column(table, sa.Column("claim_uuid", short_text(36)))
        op.execute(
            f"UPDATE {table} SET claim_uuid ="
            f" (SELECT claims.uuid FROM claims WHERE claims.instance_uuid = {table}.instance_uuid AND {same_host})"
        )
