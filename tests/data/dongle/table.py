"""The table of dongles."""

from sqlalchemy import Column, Integer, Table

from jetbridge.db.tables.base import metadata
from jetbridge.db.types import short_text

dongles = Table(
    "dongles",
    metadata,
    Column("compute_node_id", Integer, primary_key=True),
    Column("address", short_text(12), primary_key=True),
    Column("instance_uuid", short_text(36)),
    Column("claim_uuid", short_text(36)),
)
