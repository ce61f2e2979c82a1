"""Stores server actions and their events."""

from __future__ import annotations

import textwrap
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cache
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db.batches import LookupQuery, one_of
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, from_row
from jetbridge.db.history import newest_of_servers
from jetbridge.db.paging import Page, scan
from jetbridge.db.tables import instance_actions, instance_actions_events
from jetbridge.errors import Invalid, NotFound
from jetbridge.model.failure import OTHER_FAILURE
from jetbridge.model.workflow import DELETE_EVENT
from jetbridge.sentences.message import form_of, from_form, own, worded

_a = instance_actions.c
_e = instance_actions_events.c

_AT: sa.BindParameter[Any] = sa.bindparam("at", type_=sa.DateTime())
_ACTION_ID = sa.select(sa.func.max(_a.id)).where(
    _a.instance_uuid == sa.bindparam("server"), _a.request_id == sa.bindparam("request")
)
_START = instance_actions.insert()
_END_ALL = instance_actions.update().where(_a.instance_uuid == sa.bindparam("server"), _a.finish_time.is_(None))
_END = _END_ALL.where(_a.request_id == sa.bindparam("request"))
_END_EVENTS = instance_actions_events.update().where(
    _e.action_id.in_(sa.select(_a.id).where(_a.instance_uuid == sa.bindparam("server"))), _e.finish_time.is_(None)
)
_END_EVENTS_BY_DELETE = _END_EVENTS.values(result=sa.case((_e.event == DELETE_EVENT, "Success"), else_="Error"))
_END_EVENTS_OF_REQUEST = instance_actions_events.update().where(
    _e.action_id == _ACTION_ID.scalar_subquery(), _e.finish_time.is_(None)
)
_START_EVENT = instance_actions_events.insert().from_select(
    ["action_id", "event", "start_time", "host"],
    sa.select(sa.func.max(_a.id), sa.bindparam("of", type_=sa.String()), _AT, sa.bindparam("on", type_=sa.String()))
    .where(_a.instance_uuid == sa.bindparam("server"), _a.request_id == sa.bindparam("request"))
    .having(sa.func.max(_a.id).is_not(None)),
)
# An action's update time is derived from its newest event. Storing it would double the cost of writing an event.
_LAST_EVENT_TIME = (
    sa.select(sa.func.max(sa.func.coalesce(_e.finish_time, _e.start_time), type_=_e.start_time.type))
    .where(_e.action_id == _a.id)
    .scalar_subquery()
)
_ERROR = {"message": "Error", "form": canonical(own("Error").form)}
_RECENT_ACTIONS = 10_000
_ACTIONS = sa.select(instance_actions, _LAST_EVENT_TIME.label("last_event_at")).order_by(_a.id.desc())


@dataclass(frozen=True)
class Action:
    """``failure`` is the code of its sentence if it has failed. ``message`` then begins with "Error", and else is a note.
    ``cause`` is a failure's message without that word.

    ``updated_at`` is when it or one of its events last changed.
    """

    id: int
    instance_uuid: str
    action: str
    request_id: str
    user_id: str | None
    project_id: str | None
    start_time: datetime
    finish_time: datetime | None
    message: str | None
    cause: str
    updated_at: datetime | None
    failure: str | None = None
    by_admin: bool | None = None


@dataclass(frozen=True)
class ActionEvent:
    """``result``: Success, Error, or None while it runs. ``details``: why it failed."""

    event: str
    start_time: datetime
    finish_time: datetime | None
    result: str | None
    details: str | None
    host: str | None


def start(
    conn: Connection,
    instance_uuid: str,
    action: str,
    request_id: str,
    *,
    user_id: str | None = None,
    project_id: str | None = None,
    now: datetime | None = None,
    by_admin: bool | None = None,
) -> int:
    """Record the start of an action, such as create or reboot, and return its id."""
    at = now or utcnow()
    row = {
        "instance_uuid": instance_uuid,
        "action": action,
        "request_id": request_id,
        "user_id": user_id,
        "project_id": project_id,
        "by_admin": by_admin,
        "start_time": at,
        "created_at": at,
        "updated_at": at,
    }
    result = conn.execute(_START, row)
    key = result.inserted_primary_key
    assert key is not None
    return int(key[0])


def finish(
    conn: Connection,
    instance_uuid: str,
    request_id: str,
    *,
    error: str | None = None,
    now: datetime | None = None,
    failure: str = OTHER_FAILURE,
) -> None:
    """Finish the request's action on a server, with the code ``failure`` if ``error`` is given.

    A finished action is left unchanged.
    """
    at = now or utcnow()
    values: dict[str, Any] = {"finish_time": at, "updated_at": at}
    if error is not None:
        values |= {**_ERROR, "failure": failure}
    conn.execute(_END, {"server": instance_uuid, "request": request_id, **values})


def set_message(conn: Connection, instance_uuid: str, request_id: str, message: str) -> None:
    """Set the text that the server's owner sees in the list of actions."""
    query = instance_actions.update().where(_a.instance_uuid == instance_uuid, _a.request_id == request_id)
    conn.execute(query.values(message=shortened(message), form=canonical(form_of(message))))


def failure_note(cause: str) -> str:
    """Return the message of a failed action. It begins with the word that Nova's clients look for."""
    return worded("Error: {error}", error=cause)


def _cause(message: str) -> str:
    """Return the cause in a failed action's message. That of an earlier release has no fields, and stays whole."""
    form = form_of(message)
    if isinstance(form, dict) and "error" in form.get("fields", ()):
        return from_form(form["fields"]["error"])
    return "" if message == _ERROR["message"] else message


def shortened(message: str) -> str:
    return textwrap.shorten(message, 255, placeholder="...")


def finish_all(conn: Connection, instance_uuid: str, *, error: str | None = None, now: datetime | None = None) -> None:
    """Finish all open actions and events of a server: as failed with ``error``, or else because it is deleted."""
    at = now or utcnow()
    values: dict[str, Any] = {"finish_time": at, "updated_at": at}
    if error is None:
        conn.execute(_END_EVENTS_BY_DELETE, {"server": instance_uuid, "finish_time": at})
    else:
        conn.execute(_END_EVENTS, {"server": instance_uuid, "finish_time": at, "result": "Error", "details": error})
        values |= {**_ERROR, "failure": OTHER_FAILURE}
    conn.execute(_END_ALL, {"server": instance_uuid, **values})


def start_event(
    conn: Connection,
    instance_uuid: str,
    request_id: str,
    event: str,
    *,
    host: str | None = None,
    now: datetime | None = None,
) -> None:
    """Record the start of an event, such as ``compute_start_instance``. Does nothing if the request has no action."""
    parameters = {"server": instance_uuid, "request": request_id, "at": now or utcnow()}
    conn.execute(_START_EVENT, {**parameters, "of": event, "on": host})


def finish_events(
    conn: Connection,
    instance_uuid: str,
    request_id: str,
    *,
    only: str | None = None,
    failed: bool = False,
    details: str | None = None,
) -> None:
    """Finish the open events of the request's action, or those named ``only``."""
    query = _END_EVENTS_OF_REQUEST if only is None else _END_EVENTS_OF_REQUEST.where(_e.event == only)
    values = {"finish_time": utcnow(), "result": "Error" if failed else "Success", "details": details}
    conn.execute(query, {"server": instance_uuid, "request": request_id, **values})


def of_server(conn: Connection, instance_uuid: str, *, limit: int | None = None) -> tuple[Action, ...]:
    """Return the server's actions, newest first."""
    query = _ACTIONS.where(_a.instance_uuid == instance_uuid)
    return tuple(_action(row) for row in conn.execute(query if limit is None else query.limit(limit)))


def latest(conn: Connection, instance_uuids: Sequence[str], names: Collection[str]) -> dict[str, Action]:
    """Return each server's newest action with one of these names."""
    rows = _latest_named(frozenset(names)).among(conn, instance_uuids)
    return {row.instance_uuid: from_row(Action, row, cause="") for row in rows}


@cache
def _latest_named(names: frozenset[str]) -> LookupQuery:
    return newest_of_servers(instance_actions, one_of(_a.action, sorted(names)))


def after_marker(conn: Connection, instance_uuid: str, page: Page) -> Iterator[Action]:
    """Yield the server's actions, newest first. The page's marker is a request ID. Raises ``Invalid``."""
    marker = None
    if page.marker is not None:
        marker = conn.scalar(_ACTION_ID, {"server": instance_uuid, "request": page.marker})
        if marker is None:
            raise Invalid(f"marker [{page.marker}] not found: give the request id of an action of this server.")
    query, page = _ACTIONS.where(_a.instance_uuid == instance_uuid).order_by(None), replace(page, marker=marker)
    return map(_action, scan(conn, query, page, keys={"id": _a.id}, default=(("id", "desc"),), unique=_a.id))


def get(conn: Connection, instance_uuid: str, request_id: str) -> tuple[Action, tuple[ActionEvent, ...]]:
    """Return the request's action and its events, newest first. Raises ``NotFound``."""
    action_id = conn.scalar(_ACTION_ID, {"server": instance_uuid, "request": request_id})
    row = conn.execute(_ACTIONS.where(_a.id == action_id)).first()
    if row is None:
        raise NotFound(f"Action for request_id {request_id} on instance {instance_uuid} not found")
    return _action(row), events_of(conn, [row.id]).get(row.id, ())


def events_of(conn: Connection, action_ids: Sequence[int]) -> dict[int, tuple[ActionEvent, ...]]:
    """Return the events by action id, newest first."""
    if not action_ids:
        return {}
    query = sa.select(instance_actions_events).where(_e.action_id.in_(list(action_ids))).order_by(_e.id.desc())
    found: dict[int, list[ActionEvent]] = {}
    for row in conn.execute(query):
        event = ActionEvent(row.event, row.start_time, row.finish_time, row.result, row.details, row.host)
        found.setdefault(row.action_id, []).append(event)
    return {action_id: tuple(events) for action_id, events in found.items()}


def _action(row: Row[Any]) -> Action:
    updated_at = max((at for at in (row.updated_at, row.last_event_at) if at is not None), default=None)
    message = row.message if row.form is None else from_form(decoded(row.form))
    cause = _cause(message) if message and row.failure else ""
    return from_row(Action, row, message=message, cause=cause, updated_at=updated_at)


def note(conn: Connection, uuid: str, request_id: str, event: str, text: str, *, host: str, now: datetime) -> None:
    """Tell the owner about a side effect of an action, as a finished event and as the action's message."""
    start_event(conn, uuid, request_id, event, host=host, now=now)
    finish_events(conn, uuid, request_id, only=event, details=text)
    set_message(conn, uuid, request_id, text)


def recent_request(conn: Connection, user_id: str, prefix: str) -> tuple[str, str] | None:
    """Return the ID and the server of the user's request whose ID begins so. It has no index, so only the newest are read."""
    newest = conn.scalar(sa.select(sa.func.max(_a.id))) or 0
    matching = _a.id > newest - _RECENT_ACTIONS, _a.user_id == user_id, _a.request_id.startswith(prefix)
    row = conn.execute(sa.select(_a.request_id, _a.instance_uuid).where(*matching).order_by(_a.id).limit(1)).first()
    return (row.request_id, row.instance_uuid) if row else None
