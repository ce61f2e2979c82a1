"""The tables of reservations, and of the servers that run in them."""

from sqlalchemy import Boolean, Column, Integer, Table

from jetbridge.db.tables.base import metadata
from jetbridge.db.types import long_text, moment, short_text

reservations = Table(
    "reservations",
    metadata,
    Column("uuid", short_text(36), primary_key=True),
    Column("name", short_text(255), nullable=False),
    Column("project_id", short_text(255), nullable=False, index=True),
    Column("user_id", short_text(255), nullable=False),
    Column("spec", long_text(), nullable=False),  # JSON: the request spec of one server
    Column("amounts", long_text(), nullable=False),  # JSON: what one server counts in quotas
    Column("nodes", long_text(), nullable=False),  # JSON: the compute node ID for each server
    Column("pinned", Boolean, nullable=False),  # made for an existing server, so it cannot change hosts
    Column("missing", Integer, nullable=False),  # the servers for which no host has capacity
    Column("cancelled", Boolean, nullable=False),
    Column("start_at", moment(), nullable=False),
    Column("end_at", moment(), nullable=False, index=True),
    Column("created_at", moment(), nullable=False),
    Column("updated_at", moment(), nullable=False),
)

reservation_servers = Table(
    "reservation_servers",
    metadata,
    Column("instance_uuid", short_text(36), primary_key=True),
    Column("reservation_uuid", short_text(36), nullable=False),
)
