"""Cinder's JSON for volumes and snapshots, and its list parameters."""

from __future__ import annotations

import ast
import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import islice
from typing import Any, Literal

from fastapi import Request

from jetbridge.api.paging import MAX_LIMIT
from jetbridge.api.readers import reader_of
from jetbridge.db import volume_lists
from jetbridge.db.engine import Database
from jetbridge.db.paging import Direction, Page
from jetbridge.db.volume_lists import VolumeFilter
from jetbridge.errors import Invalid
from jetbridge.model.context import RequestContext
from jetbridge.model.local_volume import VOLUME_TYPE, VOLUME_TYPE_ID
from jetbridge.model.volume import Attachment, AttachmentStatus, Volume, VolumeSnapshot, VolumeStatus
from jetbridge.policy import engine as policy_engine

ZONE = "nova"
HOST_RULE = "volume_extension:volume_host_attribute"
View = dict[str, Any]

STRICT_SINCE, SUBSTRINGS_SINCE = 31, 34
"""Before the first, a member's unknown filters are ignored. From the second, ``name~`` finds part of a name."""

_FILTERS = ("id", "name", "status", "size", "bootable", "volume_id", "description", "user_id")
_CONSTANTS = {"availability_zone": ZONE, "group_id": None, "migration_status": None, "volume_type_id": VOLUME_TYPE_ID}
"""Filters on fields that are the same for every volume."""
_SORT_KEYS = ("id", "name", "description", "status", "size", "bootable", "volume_id", "created_at", "updated_at")
_ALIASES = {"display_name": "name", "display_description": "description", "volume_size": "size"}
_SINCE = {"group_id": 13, "group_snapshot_id": 14, "provider_id": 21}
_OTHER_PARAMETERS = (
    "all_tenants",
    "project_id",
    "limit",
    "marker",
    "offset",
    "sort",
    "sort_key",
    "sort_dir",
    "with_count",
)


def at_least(request: Request, minor: int) -> bool:
    return bool(request.state.volume_minor >= minor)


def _unset(request: Request, *names: str) -> View:
    """Return those fields of unsupported features that the request's microversion has."""
    return {name: None for name in names if at_least(request, _SINCE.get(name, 0))}


def _time(moment: datetime | None) -> str | None:
    return moment.isoformat(timespec="microseconds") if moment else None


def _worded(request: Request, fault: str) -> str:
    """Word a fault for the caller. It may name any host, such as the source of a copy."""
    context: RequestContext = request.state.context
    with request.app.state.services.database.read() as conn:
        reader = replace(reader_of(conn, context), sees_hosts=policy_engine.allowed(context, HOST_RULE))
        return reader.read(fault)


def _common(request: Request, item: Volume | VolumeSnapshot) -> View:
    return {
        "id": item.id,
        "name": item.name,
        "description": item.description,
        "status": item.status,
        "size": item.size_gb,
        "metadata": dict(item.metadata),
        "created_at": _time(item.created_at),
        "updated_at": _time(item.updated_at),
        **({"fault": _worded(request, item.fault)} if item.fault else {}),
    }


def volume_view(request: Request, volume: Volume) -> View:
    sees_hosts = policy_engine.allowed(request.state.context, HOST_RULE)
    attachments = [
        {
            "id": volume.id,
            "attachment_id": each.id,
            "volume_id": volume.id,
            "server_id": each.server_uuid,
            "host_name": each.host if sees_hosts else None,
            "device": each.device,
            "attached_at": _time(each.attached_at),
        }
        for each in volume.attachments
        if each.status == AttachmentStatus.ATTACHED
    ]
    return {
        **_common(request, volume),
        "attachments": attachments,
        "availability_zone": ZONE,
        "bootable": "true" if volume.bootable else "false",
        "consistencygroup_id": None,
        "encrypted": False,
        "multiattach": False,
        **_unset(
            request, "replication_status", "group_id", *(("migration_status", "provider_id") if sees_hosts else ())
        ),
        "snapshot_id": volume.snapshot_id,
        "source_volid": volume.source_volume_id,
        "user_id": volume.user_id,
        "volume_type": VOLUME_TYPE,
        "links": [{"rel": "self", "href": f"{str(request.base_url).rstrip('/')}/volume/v3/volumes/{volume.id}"}],
        "os-vol-tenant-attr:tenant_id": volume.project_id,
        **({"volume_image_metadata": dict(volume.image_metadata)} if volume.image_metadata else {}),
        **({"os-vol-host-attr:host": volume.host} if sees_hosts else {}),
    }


def snapshot_view(request: Request, snapshot: VolumeSnapshot) -> View:
    return {
        **_common(request, snapshot),
        "volume_id": snapshot.volume_id,
        **_unset(request, "group_snapshot_id"),
        **({"user_id": snapshot.user_id} if at_least(request, 41) else {}),
        "os-extended-snapshot-attributes:project_id": snapshot.project_id,
        "os-extended-snapshot-attributes:progress": "0%" if snapshot.status == VolumeStatus.CREATING else "100%",
    }


def attachment_view(attachment: Attachment) -> View:
    return {
        "id": attachment.id,
        "status": attachment.status,
        "instance": attachment.server_uuid,
        "volume_id": attachment.volume_id,
        "attached_at": _time(attachment.attached_at) or "",
        "detached_at": "",
        "attach_mode": "rw",
        "connection_info": None,
    }


def without_extensions(view: View) -> View:
    """Return the response to a change. Cinder leaves its extensions' fields out of it."""
    return {key: value for key, value in view.items() if not key.startswith(("os-", "volume_image_metadata"))}


def type_view() -> View:
    return {
        "id": VOLUME_TYPE_ID,
        "name": VOLUME_TYPE,
        "description": "A file on one compute host",
        "is_public": True,
        "os-volume-type-access:is_public": True,
        "extra_specs": {},
        "qos_specs_id": None,
    }


def is_true(text: str | None) -> bool:
    return (text or "").lower() in ("1", "t", "true", "y", "yes", "on")


def scope(request: Request) -> dict[str, str]:
    """Return the column values that select the listed projects. Only an admin can list others."""
    context, query = request.state.context, request.query_params
    if not context.is_admin or not (is_true(query.get("all_tenants")) or "project_id" in query):
        return {"project_id": context.project}
    return {"project_id": query["project_id"]} if "project_id" in query else {}


def page(
    database: Database, request: Request, collection: Literal["volumes", "snapshots"], fields: Sequence[str] = ()
) -> View:
    """Return one page of a list. Keep only ``fields``, if given. Raises ``Invalid``."""
    query, wanted = request.query_params, _filter(request, snapshots=collection == "snapshots")
    offset, limit = window(query)
    order = Page(limit + 1, query.get("marker"), _order(query))
    with database.read() as conn:
        found = list(islice(volume_lists.matching(conn, wanted, order), offset, offset + limit + 1))
        attachments = volume_lists.attachments(conn, [each.id for each in found])
        body: View = {"count": volume_lists.count(conn, wanted)} if is_true(query.get("with_count")) else {}
    if len(found) > limit:
        body[f"{collection}_links"] = next_link(request, found[limit - 1].id)
    views = (
        snapshot_view(request, each.as_snapshot())
        if wanted.snapshots
        else volume_view(request, each.as_volume(attachments[each.id]))
        for each in found[:limit]
    )
    return {collection: [{key: view[key] for key in fields or view} for view in views], **body}


def next_link(request: Request, marker: str) -> list[View]:
    return [{"rel": "next", "href": str(request.url.remove_query_params("offset").include_query_params(marker=marker))}]


def window(query: Mapping[str, str]) -> tuple[int, int]:
    """Return the offset and the limit. Raises ``Invalid``."""
    return _number(query, "offset", 0), min(_number(query, "limit", 0) or MAX_LIMIT, MAX_LIMIT)


def check_filters(request: Request, known: Sequence[str]) -> None:
    """Raise ``Invalid`` for an unknown filter, unless Cinder ignores it. For an admin, Cinder would list nothing."""
    unknown = {_ALIASES.get(key, key) for key in request.query_params} - {*known, *_OTHER_PARAMETERS}
    if unknown and (at_least(request, STRICT_SINCE) or request.state.context.is_admin):
        raise Invalid(f"Invalid filter {min(unknown)!r}: use one of {', '.join(known)}.")


def _filter(request: Request, *, snapshots: bool) -> VolumeFilter:
    """Parse the filters. A value that no volume can have matches nothing. Raises ``Invalid``."""
    columns = (*_FILTERS, "host") if policy_engine.allowed(request.state.context, HOST_RULE) else _FILTERS
    substrings = ("name~", "description~", "status~") if at_least(request, SUBSTRINGS_SINCE) else ()
    check_filters(request, (*columns, *substrings, *_CONSTANTS, "metadata", "glance_metadata"))
    given = {_ALIASES.get(key, key): value for key, value in request.query_params.items()}
    equal: dict[str, str | int] = {key: value for key, value in given.items() if key in columns}
    if "size" in given:
        equal["size"] = int(given["size"]) if re.fullmatch("[0-9]{1,9}", given["size"]) else -1
    if "bootable" in given:
        equal["bootable"] = int(is_true(given["bootable"]))
        if not equal["bootable"] and given["bootable"].lower() not in ("0", "f", "false", "n", "no", "off"):
            raise Invalid(f"Invalid bootable={given['bootable'][:100]!r}: write true or false.")
    if any(given[key] != str(value) for key, value in _CONSTANTS.items() if key in given):
        equal["id"] = ""
    metadata, image_metadata = (_items(name, given.get(name, "{}")) for name in ("metadata", "glance_metadata"))
    containing = {key.removesuffix("~"): given[key] for key in substrings if key in given}
    return VolumeFilter(snapshots, equal | scope(request), metadata, image_metadata, containing)


def _items(name: str, text: str) -> dict[str, str]:
    """Parse a metadata filter, which Cinder's clients send as a Python literal."""
    try:
        if isinstance(value := ast.literal_eval(text), dict):
            return value
    except (ValueError, TypeError, SyntaxError, MemoryError, RecursionError):
        pass
    raise Invalid(f"Invalid {name}={text[:100]!r}: write an object such as {{'key': 'value'}}.")


def _order(query: Mapping[str, str]) -> tuple[tuple[str, Direction], ...]:
    text = query.get("sort") or f"{query.get('sort_key', 'created_at')}:{query.get('sort_dir', 'desc')}"
    order: list[tuple[str, Direction]] = []
    for part in text.split(",")[: len(_SORT_KEYS)]:
        key, _, direction = part.strip().partition(":")
        if key in _CONSTANTS:
            continue
        if _ALIASES.get(key, key) not in _SORT_KEYS or direction not in ("", "asc", "desc"):
            raise Invalid(f"Invalid sort={part!r}: use one of {', '.join(_SORT_KEYS)}, with :asc or :desc.")
        order.append((_ALIASES.get(key, key), "asc" if direction == "asc" else "desc"))
    return tuple(order)


def _number(query: Mapping[str, str], name: str, default: int) -> int:
    text = query.get(name, str(default))
    if not (text.isascii() and text.isdigit() and len(text) < 10):
        raise Invalid(f"Invalid {name}={text!r}: write a whole number.")
    return int(text)
