"""Tables for device health, used devices and NVLink partitions."""

from __future__ import annotations

from sqlalchemy import Column, Integer, Table

from jetbridge.db.tables import metadata
from jetbridge.db.types import long_text, moment, short_text

device_health = Table(
    "device_health",
    metadata,
    Column("compute_node_id", Integer, primary_key=True, autoincrement=False),
    Column("address", short_text(16), primary_key=True),
    Column("ids", short_text(9), nullable=False),
    Column("serial", short_text(255)),
    Column("fatal_errors", Integer, nullable=False),
    Column("hold", long_text()),
    Column("problem", long_text()),
)

used_devices = Table(
    "used_devices",
    metadata,
    Column("compute_node_id", Integer, primary_key=True, autoincrement=False),
    Column("address", short_text(16), primary_key=True),
    Column("vendor_id", short_text(4), nullable=False),
    Column("product_id", short_text(4), nullable=False),
    Column("serial", short_text(255)),
    Column("parent_addr", short_text(16)),
    Column("clearance", short_text(16), nullable=False),
    Column("instance_uuid", short_text(36)),
    Column("claim_uuid", short_text(36)),
)

restores = Table(
    "restores", metadata, Column("id", Integer, primary_key=True), Column("created_at", moment(), nullable=False)
)

restored_hosts = Table(
    "restored_hosts",
    metadata,
    Column("compute_node_id", Integer, primary_key=True, autoincrement=False),
)

nvlink_activations = Table(
    "nvlink_activations",
    metadata,
    Column("compute_node_id", Integer, primary_key=True, autoincrement=False),
    Column("partition_id", short_text(16), primary_key=True),
    Column("instance_uuid", short_text(36), nullable=False),
)
