"""Tables for operations and their history, and for named locks and commit tokens."""

from sqlalchemy import BigInteger, Boolean, Column, Double, Index, Integer, Table

from jetbridge.db.tables.base import metadata, timestamps
from jetbridge.db.types import long_text, moment, short_text

operations = Table(
    "builds",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("instance_uuid", short_text(36), nullable=False, index=True),
    Column("kind", short_text(32), nullable=False, default="build"),  # build, delete, ...
    Column("host", short_text(255)),
    Column("step", short_text(64)),
    Column("state", short_text(16), nullable=False),  # running, queued, waiting, done, failed
    Column("owner", short_text(255), nullable=False),
    Column("heartbeat", moment(), nullable=False),
    Column("attempts", Integer, nullable=False, default=0),  # the number of hosts that have failed
    Column("tried_hosts", long_text(), nullable=False, default="[]"),
    Column("reason", long_text()),
    Column("details", long_text()),
    *timestamps(),
    Index("ix_builds_state", "state", "host"),  # few operations are running, and finished ones accumulate
)

host_failures = Table(  # a server failed to start on the host, and then started elsewhere
    "host_failures",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("host", short_text(255), nullable=False),
    Column("failed_at", moment(), nullable=False),
    Column("instance_uuid", short_text(36), nullable=False),
    Column("error", long_text(), nullable=False),
)

instance_actions = Table(
    "instance_actions",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("instance_uuid", short_text(36), nullable=False),
    Column("action", short_text(255), nullable=False),
    Column("request_id", short_text(64), nullable=False),
    Column("user_id", short_text(255)),
    Column("project_id", short_text(255)),
    Column("start_time", moment(), nullable=False),
    Column("finish_time", moment()),
    Column("message", short_text(255)),
    *timestamps(),
    Column("failure", short_text(64)),  # the code of its sentence, if it has failed
    Column("by_admin", Boolean),  # None for an action that starts no workflow, or is of an earlier release
    Column("form", long_text()),  # JSON: the fields of the message, from which the API words it for each reader
    Index("ix_instance_actions_ended", "action", "finish_time"),
    # Actions stay for as long as their server, so no query may read all of a server's.
    Index("ix_instance_actions_newest", "instance_uuid", "id"),
    Index("ix_instance_actions_request", "instance_uuid", "request_id"),
    Index("ix_instance_actions_unfinished", "instance_uuid", "finish_time"),
)

instance_actions_events = Table(
    "instance_actions_events",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("action_id", Integer, nullable=False, index=True),
    Column("event", short_text(255), nullable=False),
    Column("start_time", moment(), nullable=False),
    Column("finish_time", moment()),
    Column("result", short_text(255)),
    Column("details", long_text()),
    Column("host", short_text(255)),
)

instance_faults = Table(
    "instance_faults",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("instance_uuid", short_text(36), nullable=False, index=True),
    Column("code", Integer, nullable=False),
    Column("message", short_text(255)),
    Column("details", long_text()),
    Column("host", short_text(255)),
    *timestamps(),
    Column("failure", short_text(64)),  # the code of its sentence
    Column("form", long_text()),  # JSON: the fields of the message, from which the API words it for each reader
)

# The results of the scheduler's filters. Hosts with the same result share a row.
verdicts = Table(
    "verdicts",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("instance_uuid", short_text(36), nullable=False, index=True),
    Column("request_id", short_text(64), nullable=False),
    Column("attempt", Integer, nullable=False, default=1),
    Column("filter", short_text(64)),  # None if the hosts passed all filters
    Column("rule", short_text(64)),
    Column("text", long_text()),
    Column("details", long_text(), nullable=False, default="{}"),
    Column("host_count", Integer, nullable=False),
    Column("hosts", long_text(), nullable=False),  # JSON list, truncated if long; host_count is the full number
    Column("created_at", moment()),
)

spans = Table(
    "spans",
    metadata,
    Column("id", BigInteger().with_variant(Integer, "sqlite"), primary_key=True),
    Column("trace_id", short_text(32), nullable=False),
    Column("span_id", short_text(16), nullable=False),
    Column("parent_id", short_text(16)),  # None for the root span
    Column("request_id", short_text(64), index=True),
    Column("server", short_text(36), index=True),
    Column("seam", short_text(16), nullable=False),  # the kind of call: REST, CAST, CALL, LIBRARY
    Column("source", short_text(255), nullable=False),
    Column("target", short_text(255), nullable=False),
    Column("what", short_text(255), nullable=False),  # the operation name
    Column("started_at", moment(), nullable=False, index=True),
    Column("duration", Double, nullable=False),  # seconds
    Column("essentials", long_text(), nullable=False, default="{}"),  # JSON: the span's attributes
    Column("error", long_text()),
)

locks = Table("locks", metadata, Column("name", short_text(300), primary_key=True))

# The transactions of the last hour on PostgreSQL or MariaDB, to detect a commit after a lost connection.
commits = Table(
    "commits",
    metadata,
    Column("token", short_text(32), primary_key=True),
    Column("created_at", moment(), nullable=False, index=True),
)
