"""The table of what an admin has allowed members."""

from sqlalchemy import Column, Integer, Table

from jetbridge.db.tables.base import metadata
from jetbridge.db.types import short_text

choices = Table(
    "choices",
    metadata,
    Column("name", short_text(32), primary_key=True),  # a db.choices.Choice
    Column("amount", Integer),  # the seconds of an extension
)
