"""The table of notices for owners and admins."""

from sqlalchemy import Boolean, Column, Index, Integer, Table, false

from jetbridge.db.tables.base import metadata
from jetbridge.db.types import long_text, moment, short_text

notices = Table(
    "notices",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("event", short_text(64), nullable=False, unique=True),  # a digest, so that an event is recorded once
    Column("kind", short_text(32), nullable=False),
    Column("subject", long_text(), nullable=False),
    Column("name", long_text(), nullable=False),
    Column("project_id", short_text(255)),  # None: for admins
    Column("user_id", short_text(255)),
    Column("asker_id", short_text(255)),
    Column("code", short_text(64), nullable=False),
    Column("fields", long_text(), nullable=False),  # JSON: the values in its sentence
    Column("created_at", moment(), nullable=False),
    Column("due_at", moment()),
    Column("seen_at", moment()),
    Column("ended_at", moment()),
    Column("dismissed", Boolean, nullable=False),
    Column("dismissed_by_asker", Boolean, nullable=False, server_default=false()),
    Column("dispatched", Boolean, nullable=False, index=True),
    Index(None, "project_id", "user_id"),
    sqlite_autoincrement=True,  # deliveries and clients name a notice by its id, so an id is never reused
)
