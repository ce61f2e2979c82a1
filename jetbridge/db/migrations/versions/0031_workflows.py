"""Turn unfinished builds, deletes, power tasks and NIC changes into workflows.

A build is rolled back and scheduled again. A delete or a power task runs again. An attach or detach fails, and
reconciliation removes its NIC.
"""

from __future__ import annotations

import json
from datetime import UTC, datetime
from typing import Any
from uuid import uuid4

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import moment

revision = "0031"
down_revision = "0030"
branch_labels = None
depends_on = None

INTERRUPTED = "The operation was interrupted by an upgrade."
TASKS = {  # kind, step, action
    "deleting": ("delete", "stop", "delete"),
    "powering-on": ("start", "power-on", "start"),
    "powering-off": ("stop", "power-off", "stop"),
    "rebooting": ("reboot", "reboot", "reboot"),
    "rebooting_hard": ("hard-reboot", "power-cycle", "reboot"),
    "pausing": ("pause", "pause", "pause"),
    "unpausing": ("unpause", "unpause", "unpause"),
}


def _table(name: str, columns: str, moments: str = "") -> sa.TableClause:
    return sa.table(name, *map(sa.column, columns.split()), *(sa.column(each, moment()) for each in moments.split()))


servers = _table("instances", "uuid project_id user_id vm_state task_state host deleted")
builds = _table(
    "builds",
    "instance_uuid kind host step state owner attempts tried_hosts alternates reason details",
    "heartbeat created_at",
)
actions = _table("instance_actions", "id instance_uuid action request_id message", "finish_time")
events = _table("instance_actions_events", "action_id result details", "finish_time")


def upgrade() -> None:
    conn, now = op.get_bind(), datetime.now(UTC).replace(tzinfo=None)
    old = sa.and_(builds.c.state == "running", builds.c.kind.in_(("build", "delete", "attach", "detach")))
    building = {row.instance_uuid for row in conn.execute(sa.select(builds).where(old, builds.c.kind == "build"))}
    conn.execute(builds.update().where(old).values(state="failed", reason=INTERRUPTED))
    unfinished = sa.or_(servers.c.vm_state == "building", servers.c.task_state.in_(TASKS), servers.c.uuid.in_(building))
    for server in conn.execute(sa.select(servers).where(servers.c.deleted == 0, unfinished)).all():
        if server.task_state in TASKS:
            kind, step, action = TASKS[server.task_state]
            _queue(conn, now, server, kind, step if server.host else "forget", action, source_host=server.host)
        else:
            step = "roll-back" if server.host else "select-host"
            retry = {"target_host": server.host, "failure": "claim_lost", "error": INTERRUPTED} if server.host else {}
            _queue(conn, now, server, "build", step, "create", binds_arqs=True, may_run=True, **retry)
    # No operation will finish the other open actions.
    in_progress = conn.scalars(sa.select(builds.c.details).where(builds.c.state.in_(("running", "queued"))))
    continued = {json.loads(details)["context"]["request_id"] for details in in_progress}
    lost = sa.and_(actions.c.finish_time.is_(None), actions.c.request_id.not_in(continued))
    of_lost = sa.and_(events.c.finish_time.is_(None), events.c.action_id.in_(sa.select(actions.c.id).where(lost)))
    conn.execute(events.update().where(of_lost).values(finish_time=now, result="Error", details=INTERRUPTED))
    conn.execute(actions.update().where(lost).values(finish_time=now, message="Error"))


def _queue(conn: sa.Connection, now: datetime, server: Any, kind: str, step: str, action: str, **details: Any) -> None:
    """Queue an operation that continues the server's open action."""
    of_action = (actions.c.instance_uuid == server.uuid, actions.c.action == action, actions.c.finish_time.is_(None))
    request_id = conn.scalar(sa.select(actions.c.request_id).where(*of_action).order_by(actions.c.id.desc()).limit(1))
    user = {"user": server.user_id, "project": server.project_id, "roles": ["admin"]}
    details |= {
        "uuid": str(uuid4()),
        "context": {**user, "request_id": request_id or f"req-{uuid4()}"},
        "action": action,
        "start_guest": True,
        "project_id": server.project_id,
        "old_flavor_id": 0,
    }
    row = {"instance_uuid": server.uuid, "kind": kind, "host": server.host, "step": step, "state": "queued"}
    empty = {"owner": "", "attempts": 0, "tried_hosts": "[]", "alternates": "[]"}
    conn.execute(builds.insert().values(**row, **empty, details=json.dumps(details), heartbeat=now, created_at=now))
