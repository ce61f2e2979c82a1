"""Finds the waiting requests that a lowered limit does not stop, because they were admitted under the earlier one."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

from jetbridge.db import quota_usage
from jetbridge.db.connection import Connection
from jetbridge.db.queue import QueuedRequest
from jetbridge.model import states
from jetbridge.quota.resources import INSTANCES, UNLIMITED
from jetbridge.quota.usage import project_usage


def over_limit(
    conn: Connection, project_id: str, requests: Sequence[QueuedRequest], limits: Mapping[str, int]
) -> list[QueuedRequest]:
    """Return those of a project's requests that will take something of which it has more than its limit."""
    usage = project_usage(conn, project_id, quota_usage.device_kinds(conn))
    exceeded = {name for name, used in usage.total().items() if UNLIMITED < limits.get(name, UNLIMITED) < used}
    over = []
    for request in requests:
        taken = set(+usage.servers.get(request.spec.instance_uuid, Counter()))
        if request.action != states.CREATE.name:
            taken.discard(INSTANCES)
        if taken & exceeded:
            over.append(request)
    return over
