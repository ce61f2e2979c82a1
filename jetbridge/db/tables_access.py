"""Tables for tokens and for the ids of deleted images."""

from __future__ import annotations

from sqlalchemy import BigInteger, Column, Table

from jetbridge.db.tables import metadata
from jetbridge.db.types import long_text, short_text

auth_tokens = Table(
    "auth_tokens",
    metadata,
    Column("digest", short_text(64), primary_key=True),
    Column("user_name", long_text(), nullable=False),
    Column("credential", short_text(64), nullable=False),
    Column("parent", short_text(64)),
    Column("expires", BigInteger, nullable=False, index=True),
)

deleted_images = Table("deleted_images", metadata, Column("id", short_text(36), primary_key=True))
