"""Converts rows and JSON columns to and from values. The JSON is canonical, so SQL can compare and group it as text."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping
from dataclasses import fields
from functools import cache, lru_cache
from typing import Any, TypeVar

from sqlalchemy import Table
from sqlalchemy.engine import Row

from jetbridge.model.flavor import Flavor
from jetbridge.numa.serial import guest_topology_from_json, host_topology_from_json, topology_to_json
from jetbridge.numa.topology import GuestTopology, HostTopology
from jetbridge.pci.request import PciRequest, requests_from_json, requests_to_json

T = TypeVar("T")

_CANONICAL = json.JSONEncoder(sort_keys=True, separators=(",", ":"))


def from_row(kind: Callable[..., T], row: Row[*tuple[Any, ...]], /, **given: object) -> T:
    """Build a dataclass. Each field that is not given takes the column of its name, which must exist."""
    columns = row._mapping  # public in SQLAlchemy; the underscore avoids clashes with column names
    return kind(*[given.pop(name) if name in given else columns[name] for name in _field_names(kind)], **given)


def to_row(table: Table, value: Any, /, **given: object) -> dict[str, Any]:
    """Return the columns of a dataclass: those given, and each field that has a column of its name."""
    return {name: getattr(value, name) for name in _field_names(value.__class__) if name in table.c} | given


@cache
def _field_names(kind: Any) -> tuple[str, ...]:
    return tuple(field.name for field in fields(kind))


def canonical(value: object) -> str:
    """Return JSON with sorted keys, no spaces and only ASCII."""
    return _CANONICAL.encode(value)


def decoded(text: str | None) -> Any:
    return None if text is None else json.loads(text)


def flavor_to_json(flavor: Flavor) -> dict[str, Any]:
    stored = {**vars(flavor), "extra_specs": dict(flavor.extra_specs)}
    for name in ("image_gb", "volume_backed", "grown_gb"):
        if not stored[name]:
            del stored[name]
    return stored


def flavor_from_json(value: Mapping[str, Any]) -> Flavor:
    return Flavor(**value)


@lru_cache(maxsize=256)
def flavor_from_text(text: str) -> Flavor:
    """Parse a stored flavor. Cached, because there are few flavors and every read of a server parses one."""
    return flavor_from_json(json.loads(text))


def topology_to_text(topology: HostTopology | GuestTopology | None) -> str | None:
    return None if topology is None else canonical(topology_to_json(topology))


@lru_cache(maxsize=256)
def host_topology_from_text(text: str | None) -> HostTopology | None:
    """Parse a stored topology. Cached, because a fleet has few topologies and every read of a host parses one."""
    return None if text is None else host_topology_from_json(json.loads(text))


def guest_topology_from_text(text: str | None) -> GuestTopology | None:
    return None if text is None else guest_topology_from_json(json.loads(text))


def requests_to_text(requests: Iterable[PciRequest]) -> str:
    return canonical(requests_to_json(requests))


def requests_from_text(text: str | None) -> tuple[PciRequest, ...]:
    return () if text is None else requests_from_json(json.loads(text))
