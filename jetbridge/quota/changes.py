"""Changes the limits of a project or of one of its users, and tells them."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta

from jetbridge.db import notices, quotas
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model.context import RequestContext
from jetbridge.model.notice import Kind, Notice, event_of
from jetbridge.model.server_changes import caused_by
from jetbridge.reasons import some
from jetbridge.sentences import Sentence

_ONE_CHANGE_WITHIN = timedelta(minutes=1)


def change_limits(
    conn: Connection, caller: RequestContext, project_id: str, changes: quotas.Changes, user_id: str | None = None
) -> None:
    with _reported(conn, caller, project_id, user_id):
        quotas.set_limits(conn, project_id, changes, user_id)


def reset_limits(
    conn: Connection, caller: RequestContext, project_id: str, resources: tuple[str, ...], user_id: str | None = None
) -> None:
    with _reported(conn, caller, project_id, user_id):
        quotas.reset(conn, project_id, resources, user_id)


@contextmanager
def _reported(conn: Connection, caller: RequestContext, project_id: str, user_id: str | None) -> Iterator[None]:
    quotas.lock(conn, project_id)
    before = quotas.limits(conn, project_id, user_id)
    yield
    after = quotas.limits(conn, project_id, user_id)
    if changed := {resource for resource, _ in before.items() ^ after.items()}:
        _report(conn, caller, project_id, user_id or None, {each: after.get(each) for each in changed})


def _report(
    conn: Connection, caller: RequestContext, project_id: str, user_id: str | None, changes: dict[str, int | None]
) -> None:
    """``openstack quota set`` sends a request to each API, so a notice takes in the caller's last one of other resources."""
    now, kind = utcnow(), Kind.QUOTA_CHANGED
    event = event_of(kind, project_id, caller.request_id)
    notice = Notice(event, kind, project_id, "quota", "changed.quota", {}, now, project_id, user_id)
    for earlier in notices.unread_like(conn, notice, now - _ONE_CHANGE_WITHIN)[:1]:
        others = json.loads(earlier.fields.get("changes", "{}"))
        if others and earlier.fields["by_id"] == caller.user and changes.keys().isdisjoint(others):
            notices.remove(conn, earlier)
            changes = others | changes
    limits = ", ".join(f"{resource} to {_worded(resource, limit)}" for resource, limit in sorted(changes.items()))
    said = Sentence.of(
        notice.code, resources=some(changes), limits=limits, changes=json.dumps(changes), own=bool(user_id), at=now
    )
    notices.add(conn, replace(notice, fields=caused_by(caller, said).fields))


def _worded(resource: str, limit: int | None) -> str:
    if limit is None:
        return "the default"
    if limit < 0:
        return "unlimited"
    return f"{limit} MiB" if resource == "ram" else str(limit)
