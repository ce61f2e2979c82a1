"""The table of nightly backups. The backups themselves are in a restic repository."""

from sqlalchemy import Column, Table

from jetbridge.db.tables.base import metadata
from jetbridge.db.types import long_text, moment, short_text

backups = Table(
    "backups",
    metadata,
    Column(
        "id", short_text(36), primary_key=True
    ),  # of the server or volume; the control plane's is the installation's
    Column("kind", short_text(16), nullable=False),
    Column("created_at", moment(), nullable=False),
    Column("saved_at", moment()),
    Column("error", long_text()),  # of the last attempt
    Column("ended_at", moment()),  # when its subject was found deleted, or the nightly backup was disabled
    Column("repository", long_text()),  # JSON, only for the control plane
)
