"""Tables for credentials and quotas."""

from sqlalchemy import BigInteger, Boolean, Column, Integer, Table, UniqueConstraint

from jetbridge.db.tables.base import metadata, timestamps
from jetbridge.db.types import long_text, moment, short_text

auth_tokens = Table(
    "auth_tokens",
    metadata,
    Column("digest", short_text(64), primary_key=True),
    Column("user_name", long_text(), nullable=False),
    Column("credential", short_text(64), nullable=False),
    Column("parent", short_text(64)),
    Column("expires", BigInteger, nullable=False, index=True),
)

users = Table(
    "users",
    metadata,
    Column("name", short_text(255), primary_key=True),
    Column("password_hash", short_text(64)),
    Column("project", short_text(255)),
    Column("roles", long_text()),
    Column("removed", Boolean, nullable=False),
    Column("file_password", short_text(64)),
    Column("file_access", short_text(64)),
    Column("invitation", short_text(64)),
    Column("invitation_expires", BigInteger),
)

# Each user's password and project as last seen.
logins = Table(
    "logins",
    metadata,
    Column("user_id", short_text(64), primary_key=True),
    Column("password", short_text(64), nullable=False),  # SHA-256 of the bcrypt hash
    Column("project_id", short_text(64), nullable=False),
    Column("serial", short_text(32), nullable=False),
)

# Present and former users and projects. `project_id` is a user's last. Key pairs from before `keys_since` are never
# preselected.
known_names = Table(
    "known_names",
    metadata,
    Column("kind", short_text(16), primary_key=True),  # user or project
    Column("id", short_text(64), primary_key=True),
    Column("name", long_text(), nullable=False),
    Column("project_id", short_text(64)),
    Column("left_at", moment()),
    Column("keys_since", moment()),
)

application_credentials = Table(
    "application_credentials",
    metadata,
    Column("id", short_text(32), primary_key=True),
    Column("user_id", short_text(64), nullable=False, index=True),
    Column("project_id", short_text(64), nullable=False),
    Column("name", short_text(255), nullable=False),
    Column("description", long_text()),
    Column("secret_hash", short_text(64), nullable=False),
    Column("roles", long_text(), nullable=False),  # separated by commas
    Column("expires_at", moment()),
)

# The secrets that a restore must not revive. `secret` is the SHA-256 of the hash, and `replacement` the current hash, or
# null after a removal. A row is `pending` if a restore has carried it over, and it has yet to be applied.
# `jetbridge restore` also creates this table in backups of earlier schemas, before any migration runs on them.
ended_access = Table(
    "ended_access",
    metadata,
    Column("kind", short_text(32), primary_key=True),
    Column("subject", short_text(64), primary_key=True),
    Column("secret", short_text(64), primary_key=True),
    Column("replacement", short_text(64)),
    Column("ended_at", moment(), nullable=False),
    Column("pending", Boolean, nullable=False),
)

console_tickets = Table(
    "console_tickets",
    metadata,
    Column("token_hash", short_text(64), primary_key=True),
    Column("instance_uuid", short_text(36), nullable=False),
    Column("kind", short_text(16), nullable=False),
    Column("user_id", short_text(255), nullable=False),
    Column("expires_at", moment(), nullable=False),
    Column("credential", long_text()),  # the login that asked for it, encrypted with the ticket
    Column("port", Integer),  # the guest's TCP port, for a tunnel
)

# The number of SSH sessions that each API process relays.
ssh_sessions = Table(
    "ssh_sessions",
    metadata,
    Column("process", short_text(36), primary_key=True),
    Column("sessions", Integer, nullable=False),
    Column("expires_at", moment(), nullable=False),
)

key_pairs = Table(
    "key_pairs",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("name", short_text(255), nullable=False),
    Column("user_id", short_text(255), nullable=False),
    Column("type", short_text(16), nullable=False, default="ssh"),
    Column("fingerprint", short_text(255), nullable=False),
    Column("public_key", long_text(), nullable=False),
    *timestamps(),
    UniqueConstraint("user_id", "name"),
)

quotas = Table(
    "quotas",
    metadata,
    Column("project_id", short_text(255), primary_key=True),
    Column("user_id", short_text(255), primary_key=True),  # empty: the whole project
    Column("resource", short_text(255), primary_key=True),
    Column("hard_limit", Integer, nullable=False),  # -1: unlimited
)

quota_classes = Table(
    "quota_classes",
    metadata,
    Column("class_name", short_text(255), primary_key=True),
    Column("resource", short_text(255), primary_key=True),
    Column("hard_limit", Integer, nullable=False),
)

# Quota that is held until an action ends.
quota_reservations = Table(
    "quota_reservations",
    metadata,
    Column("instance_uuid", short_text(36), primary_key=True),
    Column("request_id", short_text(64), primary_key=True),
    Column("project_id", short_text(255), nullable=False, index=True),
    Column("amounts", long_text(), nullable=False),  # JSON: the server's totals after the operation
)

host_credentials = Table(
    "host_credentials",
    metadata,
    Column("host", short_text(255), primary_key=True),
    Column("token", short_text(64)),  # SHA-256, as is the credential
    Column("token_expires_at", moment()),
    Column("credential", short_text(64), index=True),
    Column("joined_at", moment()),
    Column("agent_version", short_text(128)),
    Column("problem", long_text()),  # why the last session was refused, or why the sessions keep ending
    Column("session", short_text(255)),  # the owner name of the last session
    Column("address", short_text(64)),  # the IP address from which that session was opened
    Column("duplicate_address", short_text(64)),  # that of a second machine with the credential
    Column("duplicate_seen_at", moment()),
)

link_certificates = Table(
    "link_certificates",
    metadata,
    Column("id", Integer, primary_key=True, autoincrement=False),
    Column("certificate", long_text(), nullable=False),
    Column("private_key", long_text(), nullable=False),
)
"""One row: the certificate that all controllers present to joined hosts."""
