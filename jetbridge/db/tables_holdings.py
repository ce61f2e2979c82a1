"""The history of device ownership. Rows outlive their server, device and host."""

from __future__ import annotations

from sqlalchemy import Column, Index, Integer, Table

from jetbridge.db.tables import metadata
from jetbridge.db.types import moment, short_text

device_holdings = Table(
    "device_holdings",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("instance_uuid", short_text(36), nullable=False, index=True),
    Column("server_name", short_text(255), nullable=False),
    Column("project_id", short_text(255), nullable=False),
    Column("user_id", short_text(255), nullable=False),
    Column("host", short_text(255), nullable=False),
    Column("kind", short_text(16), nullable=False),  # pci, port, vgpu, accelerator
    Column("address", short_text(255), nullable=False),  # for a vGPU, the address of its card
    Column("device_key", short_text(36), nullable=False),  # the address, or the UUID of a vGPU
    Column("model", short_text(255), nullable=False),
    Column("resource_class", short_text(255), nullable=False),
    Column("started_at", moment(), nullable=False),
    Column("ended_at", moment(), index=True),  # None: still held
    Index("ix_device_holdings_host", "host", "ended_at"),
)
