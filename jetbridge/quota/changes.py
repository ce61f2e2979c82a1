"""Changes the limits of a project or of one of its users, and tells them."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from jetbridge.db import notices, quotas
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model.causes import caused_by
from jetbridge.model.context import RequestContext
from jetbridge.model.notice import Kind, Notice, event_of
from jetbridge.reasons import some
from jetbridge.sentences import Sentence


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
    if changed := {resource for resource, _ in before.items() ^ quotas.limits(conn, project_id, user_id).items()}:
        now, kind = utcnow(), Kind.QUOTA_CHANGED
        said = caused_by(
            caller, Sentence.of("changed.quota", resources=some(sorted(changed)), own=bool(user_id), at=now)
        )
        event = event_of(kind, project_id, caller.request_id)
        notices.add(
            conn, Notice(event, kind, project_id, "quota", said.code, said.fields, now, project_id, user_id or None)
        )
