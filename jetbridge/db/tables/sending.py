"""Tables for sending notices by mail and chat."""

from sqlalchemy import Boolean, Column, Index, Integer, Table

from jetbridge.db.tables.base import metadata
from jetbridge.db.types import long_text, moment, short_text

channels = Table(
    "channels",
    metadata,
    Column("name", short_text(64), primary_key=True),
    Column("service", short_text(64), nullable=False),
    Column("secret", long_text(), nullable=False),  # the server or URL, encrypted with the key in channel_keys
    Column("projects", long_text(), nullable=False),  # JSON: their ids
    Column("for_admins", Boolean, nullable=False),
    Column("sent_at", moment()),
    Column("error", long_text()),
    Column("failing_since", moment()),
    Column("retry_at", moment()),
    Column("sender", short_text(255)),  # the process that is sending a message
    Column("sender_until", moment()),
)

channel_keys = Table(
    "channel_keys",
    metadata,
    Column("id", Integer, primary_key=True, autoincrement=False),
    Column("secret", short_text(64), nullable=False),
)
"""One row. It is apart from the channels, so that a query of those shows no secret."""

mailboxes = Table(
    "mailboxes",
    metadata,
    Column("user_id", short_text(255), primary_key=True),
    Column("address", short_text(255)),  # confirmed
    Column("enabled", Boolean, nullable=False),
    Column("was_admin", Boolean, nullable=False),
    Column("unconfirmed", short_text(255)),
    Column("code", short_text(64)),  # SHA-256
    Column("code_expires_at", moment()),
    Column("wrong_codes", Integer, nullable=False),
    Column("codes_sent", Integer, nullable=False),
    Column("counted_since", moment()),
)

deliveries = Table(
    "deliveries",
    metadata,
    Column("channel", short_text(64), primary_key=True),
    Column("user_id", short_text(255), primary_key=True),  # empty in a chat channel
    Column("notice_id", Integer, primary_key=True, autoincrement=False),
    Column("is_warning", Boolean, nullable=False),
    Column("state", short_text(16), nullable=False),
    Column("created_at", moment(), nullable=False),
    Column("retry_at", moment()),
    Column("error", long_text()),
    Column("ended_at", moment()),
    Column("unconfirmed", Integer, nullable=False, server_default="0"),  # attempts that may have arrived
    Index(None, "state", "channel"),
)
