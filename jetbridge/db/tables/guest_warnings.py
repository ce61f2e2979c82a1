"""The table for warnings about guests."""

from sqlalchemy import Boolean, Column, Integer, Table

from jetbridge.db.tables.base import metadata
from jetbridge.db.types import long_text, short_text

guest_warnings = Table(
    "guest_warnings",
    metadata,
    Column("claim_uuid", short_text(36), primary_key=True),
    Column("topic", short_text(64), primary_key=True),  # the check that found it, and that replaces it
    Column("position", Integer, primary_key=True, autoincrement=False),
    Column("code", short_text(64), nullable=False),
    Column("message", long_text(), nullable=False),
    Column("while_held", Boolean, nullable=False),
    Column("form", long_text()),  # of the message; None if an earlier release stored it
)
