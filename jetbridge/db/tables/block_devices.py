"""The table of the volumes that are attached to servers."""

from sqlalchemy import Boolean, Column, Integer, Table

from jetbridge.db.tables.base import metadata
from jetbridge.db.types import long_text, short_text

block_devices = Table(
    "block_devices",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("uuid", short_text(36), nullable=False, unique=True),
    Column("instance_uuid", short_text(36), nullable=False, index=True),
    Column("volume_id", short_text(36), unique=True),  # so that two servers never have one volume
    Column("device", short_text(255), nullable=False),
    Column("slot", Integer),
    Column("state", short_text(16), nullable=False),
    Column("delete_on_termination", Boolean, nullable=False),
    Column("tag", short_text(255)),
    Column("source", long_text()),
    Column("compute_node_id", Integer),
    Column("attachments", long_text(), nullable=False),
    Column("pending", Boolean, nullable=False),
)
