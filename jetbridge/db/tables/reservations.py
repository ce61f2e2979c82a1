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
    Column("pinned", Boolean, nullable=False),  # made for the existing server that the spec names
    Column("missing", Integer, nullable=False),  # the servers for which no host has capacity
    Column("cancelled", Boolean, nullable=False),
    Column("start_at", moment(), nullable=False),
    Column("end_at", moment(), nullable=False, index=True),
    Column("created_at", moment(), nullable=False),
    Column("updated_at", moment(), nullable=False),
    Column("delay_seconds", Integer),  # the hand-over that it bears at its start
    Column("early_seconds", Integer),  # the hand-over that it bears at its end
    Column("closed_at", moment()),  # when it was seen to have ended. It stays ended if the clock goes back.
    Column("risk", long_text()),  # the scheduler's reason for the missing places
)

reservation_servers = Table(
    "reservation_servers",
    metadata,
    Column("instance_uuid", short_text(36), primary_key=True),
    Column("reservation_uuid", short_text(36), nullable=False),
    Column("successors", long_text()),  # JSON: the reservations that it carries on into, in order
    Column("since", moment()),  # the start of the first reservation of this run
)

unused_reservations = Table(
    "unused_reservations",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("reservation_uuid", short_text(36), nullable=False),
    Column("name", short_text(255), nullable=False),
    Column("project_id", short_text(255), nullable=False),
    Column("user_id", short_text(255), nullable=False),
    Column("devices", Integer, nullable=False),
    Column("started_at", moment(), nullable=False),
    Column("ended_at", moment(), index=True),  # None: still unused
    Column("category", short_text(16), nullable=False, server_default="gpu"),  # a model.device_category.Category
    Column("counted_devices", Integer, nullable=False, server_default="0"),  # those of the category
)
"""The periods in which reserved devices were not used. Rows outlive their reservation."""
