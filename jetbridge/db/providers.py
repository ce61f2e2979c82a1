"""Records the Placement providers that Jetbridge created and their last known state."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, from_row
from jetbridge.db.tables import compute_nodes, placement_providers, provider_reports

_p = placement_providers.c
_r = provider_reports.c

_OF_NODE = sa.select(placement_providers).where(_p.compute_node_id == sa.bindparam("node")).order_by(_p.name)
_REPORT = sa.select(provider_reports).where(_r.compute_node_id == sa.bindparam("node"))

ROOT = "root"
"""The kind of a host's root provider."""

VGPU_CARD = "mdev"
"""The kind of a vGPU card's provider."""

PCI, ACCELERATOR = _SINGLE_CLASS_KINDS = ("pci", "accelerator")
"""Kinds of the providers that have one resource class each."""

_KINDS_OF_CLASS = sa.select(_p.kind).where(_p.device_class == sa.bindparam("name")).distinct()


@dataclass(frozen=True)
class ProviderRecord:
    """A provider that Jetbridge created.

    ``generation`` is the last one read or written, or None if the provider may not exist in Placement yet.
    ``inventories`` and ``traits`` are those that Jetbridge wrote, to tell them from those of other writers.
    """

    uuid: str
    compute_node_id: int
    kind: str
    name: str
    generation: int | None = None
    inventories: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    traits: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Report:
    """The state of a host's reporting to Placement.

    ``digest`` identifies the last complete report. ``waiting`` means that work remains even if the host does not
    change, such as deleting a provider that is still in use. ``error`` says why the last pass failed.
    """

    digest: str | None = None
    waiting: bool = False
    error: str | None = None


def of_node(conn: Connection, compute_node_id: int) -> list[ProviderRecord]:
    return [_record(row) for row in conn.execute(_OF_NODE, {"node": compute_node_id})]


def kinds_of_class(conn: Connection, resource_class: str) -> set[str]:
    """Return which of ``PCI`` and ``ACCELERATOR`` have inventory of this class."""
    return set(conn.execute(_KINDS_OF_CLASS, {"name": resource_class}).scalars())


def orphans(conn: Connection) -> list[ProviderRecord]:
    """Return the providers of removed hosts."""
    removed = sa.select(compute_nodes.c.id).where(compute_nodes.c.deleted != 0)
    query = sa.select(placement_providers).where(_p.compute_node_id.in_(removed)).order_by(_p.compute_node_id, _p.name)
    return [_record(row) for row in conn.execute(query)]


def save(conn: Connection, records: Iterable[ProviderRecord], *, now: datetime | None = None) -> None:
    """Insert or update the records, by ``uuid``."""
    at = now or utcnow()
    for record in records:
        values = {
            "compute_node_id": record.compute_node_id,
            "kind": record.kind,
            "name": record.name,
            "generation": record.generation,
            "inventories": canonical({name: dict(each) for name, each in record.inventories.items()}),
            "traits": canonical(sorted(record.traits)),
            "device_class": min(record.inventories, default=None) if record.kind in _SINGLE_CLASS_KINDS else None,
            "updated_at": at,
        }
        changed = conn.execute(placement_providers.update().where(_p.uuid == record.uuid).values(**values))
        if changed.rowcount == 0:
            conn.execute(placement_providers.insert().values(uuid=record.uuid, created_at=at, **values))


def forget(conn: Connection, uuids: Collection[str]) -> None:
    if uuids:
        conn.execute(placement_providers.delete().where(_p.uuid.in_(list(uuids))))


def report(conn: Connection, compute_node_id: int) -> Report:
    row = conn.execute(_REPORT, {"node": compute_node_id}).first()
    return Report() if row is None else Report(row.digest, row.waiting, row.error)


def errors(conn: Connection) -> dict[int, str]:
    """Return the error of each host whose last report failed, by compute node id."""
    query = sa.select(_r.compute_node_id, _r.error).where(_r.error.is_not(None))
    return {row.compute_node_id: row.error for row in conn.execute(query)}


def save_report(conn: Connection, compute_node_id: int, report_state: Report, *, now: datetime | None = None) -> None:
    values = {
        "digest": report_state.digest,
        "waiting": report_state.waiting,
        "error": report_state.error,
        "updated_at": now or utcnow(),
    }
    changed = conn.execute(provider_reports.update().where(_r.compute_node_id == compute_node_id).values(**values))
    if changed.rowcount == 0:
        conn.execute(provider_reports.insert().values(compute_node_id=compute_node_id, **values))


def forget_report(conn: Connection, compute_node_id: int) -> None:
    conn.execute(provider_reports.delete().where(_r.compute_node_id == compute_node_id))


def _record(row: Row[Any]) -> ProviderRecord:
    return from_row(ProviderRecord, row, inventories=decoded(row.inventories), traits=frozenset(decoded(row.traits)))
