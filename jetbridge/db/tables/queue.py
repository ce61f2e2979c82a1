"""The tables of requests that wait for devices or were promised some, and of the servers that they wait for."""

from sqlalchemy import Column, Integer, Table

from jetbridge.db.tables.base import metadata
from jetbridge.db.types import long_text, moment, short_text

queue_entries = Table(
    "queue_entries",
    metadata,
    Column("instance_uuid", short_text(36), primary_key=True),
    Column("operation_id", Integer, nullable=False),  # the entry counts until this operation ends
    Column("project_id", short_text(255), nullable=False),
    Column("shape", short_text(64), nullable=False),  # equal for requests that fit the same hosts
    Column("request", long_text(), nullable=False),  # JSON: the request spec and the excluded hosts
    Column("since", moment()),  # None: the request was admitted without waiting
    Column("expires_at", moment()),
    Column("compute_node_id", Integer),  # the host that is promised to it
    Column("granted_at", moment()),
    Column("claim_uuid", short_text(36)),  # the claim that a move or start will create there
    Column("protected_at", moment()),  # when a smaller request first overtook it
)

# The servers without a time limit whose owner was told that another person waits.
wanted_servers = Table(
    "wanted_servers",
    metadata,
    Column("instance_uuid", short_text(36), primary_key=True),
    Column("event", short_text(64), nullable=False),  # of the notice for its latest turn, which may have been purged
    Column("operation_id", Integer),  # one request of another person that waits for its GPUs
)
