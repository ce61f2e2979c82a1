"""Builds the SQL conditions of a server list."""

from __future__ import annotations

import os
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db import aggregates, block_devices, images, interfaces, server_labels
from jetbridge.db.batches import one_of
from jetbridge.db.tables import NOT_DELETED, instances
from jetbridge.errors import Invalid
from jetbridge.model.aggregate import DEFAULT_ZONE
from jetbridge.model.server import PowerState, TaskState, VmState

_t = instances.c

_HOST_ZONE = sa.func.coalesce(aggregates.zone_of(_t.host), DEFAULT_ZONE)
_ZONE = sa.case((_t.host.is_(None), _t.availability_zone), else_=_HOST_ZONE)

States = tuple[Collection[VmState], Collection[TaskState | None]]

COLUMNS: dict[str, sa.ColumnElement[Any]] = {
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
    **{name: _t[name] for name in ("access_ip_v4", "access_ip_v6", "locked_by", "reservation_id", "flavorid")},
    **{name: sa.case((_t[name], 1), else_=0) for name in ("auto_disk_config", "config_drive", "locked")},
    "progress": sa.func.coalesce(_t.progress, 0),
}


@dataclass(frozen=True)
class ServerFilter:
    """The filters of a server list. A field that is None does not filter.

    ``name`` is a substring of the display name and ``name_pattern`` a regular expression searched in it. Both ignore
    case. ``deleted`` selects deleted servers (True), existing ones (False) or both (None). ``statuses`` are
    alternatives. ``patterns`` are regular expressions by the key of ``COLUMNS``, or by kernel_id, ramdisk_id or
    root_device_name.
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
    statuses: Sequence[States] | None = None
    patterns: Mapping[str, str] = field(default_factory=dict)

    @property
    def has_patterns(self) -> bool:
        return bool(self.name_pattern or self.address_pattern or self.patterns)


def conditions(wanted: ServerFilter) -> list[sa.ColumnElement[bool]]:
    """Return the conditions on ``instances``. The caller applies the patterns through ``matching``."""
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
        clauses.append(_ZONE.in_([wanted.availability_zone]))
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
    if wanted.statuses is not None:
        alternatives = (
            sa.and_(_t.vm_state.in_(sorted(map(str, vm_states))), in_task_states(tasks))
            for vm_states, tasks in wanted.statuses
        )
        clauses.append(sa.or_(sa.false(), *alternatives))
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


def pattern_columns(wanted: ServerFilter) -> list[sa.ColumnElement[Any]]:
    """Return the columns that ``matching`` needs."""
    names = sorted({"display_name", "image_ref", *wanted.patterns} & COLUMNS.keys() - {"uuid"})
    return [_t.uuid, *((_ZONE if name == "availability_zone" else COLUMNS[name]).label(name) for name in names)]


def matching(conn: Connection, wanted: ServerFilter, rows: Sequence[Row[Any]]) -> Iterator[str]:
    """Yield the UUID of each row that matches the filter's patterns. Raises ``Invalid``."""
    patterns = {"display_name": wanted.name_pattern, "ip": wanted.address_pattern, **wanted.patterns}
    tests = [(name_matcher(pattern), _texts(conn, name, rows)) for name, pattern in patterns.items() if pattern]
    return (row.uuid for row in rows if all(any(map(matches, texts(row))) for matches, texts in tests))


def _texts(conn: Connection, name: str, rows: Sequence[Row[Any]]) -> Callable[[Row[Any]], Sequence[str]]:
    """Return a function that gives a row's values of one field."""
    if name == "ip":
        nics = interfaces.of_servers(conn, [row.uuid for row in rows])
        return lambda row: [ip for nic in nics.get(row.uuid, ()) for ip in nic.fixed_ips]
    if name == "root_device_name":
        devices = block_devices.of_servers(conn, [row.uuid for row in rows])
        return lambda row: [str(each.device) for each in devices.get(row.uuid, ()) if each.boots] or ["/dev/vda"]
    if name not in COLUMNS:
        properties = images.properties(conn, {row.image_ref for row in rows if row.image_ref})
        return lambda row: [properties.get(row.image_ref, {}).get(name, "")]
    return lambda row: [] if (value := getattr(row, name)) is None else [str(value)]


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
            f"Invalid regular expression {pattern!r} in a name or other filter: {os.fsdecode(error.args[0])!r}."
            " Use RE2 syntax, which has no back-references or look-around."
        ) from None
    return lambda name: compiled.search(name) is not None


def in_task_states(states: Collection[TaskState | None]) -> sa.ColumnElement[bool]:
    named = one_of(_t.task_state, sorted(state for state in states if state is not None))
    return sa.or_(_t.task_state.is_(None), named) if None in states else named
