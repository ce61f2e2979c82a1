"""Builds the SQL conditions of a server list."""

from __future__ import annotations

import os
from collections.abc import Callable, Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any

import sqlalchemy as sa

from jetbridge.db import aggregates, server_labels
from jetbridge.db.batches import one_of
from jetbridge.db.tables import NOT_DELETED, instances
from jetbridge.errors import Invalid
from jetbridge.model.aggregate import DEFAULT_ZONE
from jetbridge.model.server import PowerState, TaskState, VmState

_t = instances.c

COLUMNS: dict[str, sa.Column[Any]] = {
    "created_at": _t.created_at,
    "updated_at": _t.updated_at,
    "launched_at": _t.launched_at,
    "terminated_at": _t.terminated_at,
    "display_name": _t.display_name,
    "display_description": _t.display_description,
    "uuid": _t.uuid,
    "host": _t.host,
    "node": _t.node,
    "hostname": _t.hostname,
    "vm_state": _t.vm_state,
    "task_state": _t.task_state,
    "power_state": _t.power_state,
    "image_ref": _t.image_ref,
    "key_name": _t.key_name,
    "availability_zone": _t.availability_zone,
    "project_id": _t.project_id,
    "user_id": _t.user_id,
    "launch_index": _t.launch_index,
}
SORT_KEYS = frozenset(COLUMNS)


@dataclass(frozen=True)
class ServerFilter:
    """The filters of a server list. A field that is None does not filter.

    ``name`` is a substring of the display name and ``name_pattern`` a regular expression searched in it. Both ignore
    case. ``deleted`` selects deleted servers (True), existing ones (False) or both (None).
    """

    project_id: str | None = None
    user_id: str | None = None
    name: str | None = None
    name_pattern: str | None = None
    uuids: frozenset[str] | None = None
    host: str | None = None
    node: str | None = None
    vm_states: frozenset[VmState] | None = None
    task_states: frozenset[TaskState | None] | None = None
    power_state: PowerState | None = None
    flavorid: str | None = None
    image_ref: str | None = None
    key_name: str | None = None
    hostname: str | None = None
    availability_zone: str | None = None
    reservation_id: str | None = None
    locked: bool | None = None
    changes_since: datetime | None = None
    changes_before: datetime | None = None
    tags: frozenset[str] | None = None  # has all of them
    tags_any: frozenset[str] | None = None
    not_tags: frozenset[str] | None = None
    not_tags_any: frozenset[str] | None = None
    deleted: bool | None = False
    address_pattern: str | None = None  # a regular expression, found in one of the fixed IPs
    existed_during: tuple[datetime, datetime] | None = None  # counted from its launch
    uuid_after: str | None = None


def conditions(wanted: ServerFilter) -> list[sa.ColumnElement[bool]]:
    """Return the conditions on ``instances``. The caller applies the patterns through ``name_matcher``."""
    equal: dict[sa.Column[Any], Any] = {
        _t.project_id: wanted.project_id,
        _t.user_id: wanted.user_id,
        _t.host: wanted.host,
        _t.node: wanted.node,
        _t.flavorid: wanted.flavorid,
        _t.image_ref: wanted.image_ref,
        _t.key_name: wanted.key_name,
        _t.hostname: wanted.hostname,
        _t.reservation_id: wanted.reservation_id,
        _t.locked: wanted.locked,
        _t.power_state: None if wanted.power_state is None else int(wanted.power_state),
    }
    clauses: list[sa.ColumnElement[bool]] = [column == value for column, value in equal.items() if value is not None]
    if wanted.availability_zone is not None:
        host_zone = sa.func.coalesce(aggregates.zone_of(_t.host), DEFAULT_ZONE)
        clauses.append(sa.case((_t.host.is_(None), _t.availability_zone), else_=host_zone) == wanted.availability_zone)
    if wanted.deleted is False and wanted.uuids is None and wanted.project_id is None:
        clauses.append(NOT_DELETED)
    elif wanted.deleted is not None:
        clauses.append(_t.deleted != 0 if wanted.deleted else _t.deleted == 0)
    if wanted.name is not None:
        clauses.append(sa.func.lower(_t.display_name).contains(wanted.name.lower(), autoescape=True))
    if wanted.uuids is not None:
        clauses.append(_t.uuid.in_(sorted(wanted.uuids)))
    if wanted.vm_states is not None:
        clauses.append(_t.vm_state.in_(sorted(state.value for state in wanted.vm_states)))
    if wanted.task_states is not None:
        clauses.append(in_task_states(wanted.task_states))
    if wanted.existed_during is not None:
        start, stop = wanted.existed_during
        ended_later = sa.and_(_t.terminated_at > start, _t.terminated_at > _t.launched_at)
        clauses += [_t.launched_at < stop, sa.or_(_t.terminated_at.is_(None), ended_later)]
    if wanted.uuid_after is not None:
        clauses.append(_t.uuid > wanted.uuid_after)
    last_changed = sa.func.coalesce(_t.updated_at, _t.created_at)
    if wanted.changes_since is not None:
        clauses.append(last_changed >= wanted.changes_since)
    if wanted.changes_before is not None:
        clauses.append(last_changed <= wanted.changes_before)
    clauses += server_labels.tag_conditions(_t.uuid, wanted.tags, wanted.tags_any, wanted.not_tags, wanted.not_tags_any)
    return clauses


def name_matcher(pattern: str) -> Callable[[str], bool]:
    """Compile a name filter with RE2, which matches in linear time. The databases' engines do not. Raises ``Invalid``."""
    import re2

    options = re2.Options()
    options.case_sensitive = options.log_errors = False
    options.never_capture = True
    options.max_mem = 256 * 1024
    try:
        compiled = re2.compile(pattern, options)
    except re2.error as error:
        raise Invalid(
            f"Invalid regular expression {pattern!r} in a name or ip filter: {os.fsdecode(error.args[0])!r}."
            " Use RE2 syntax, which has no back-references or look-around."
        ) from None
    return lambda name: compiled.search(name) is not None


def in_task_states(states: Collection[TaskState | None]) -> sa.ColumnElement[bool]:
    named = one_of(_t.task_state, sorted(state for state in states if state is not None))
    return sa.or_(_t.task_state.is_(None), named) if None in states else named
