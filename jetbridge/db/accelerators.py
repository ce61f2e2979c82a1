"""Stores the embedded accelerator service's devices and attach handles."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row
from sqlalchemy.sql import Select

from jetbridge.db import pci_devices, used_devices
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, from_row
from jetbridge.db.tables import accelerators, attach_handles
from jetbridge.errors import NotFound
from jetbridge.model.accelerator import Accelerator, AcceleratorCondition, AttachHandle, AttachType
from jetbridge.pci.device import Condition, PciDevice

_t = accelerators.c
_h = attach_handles.c


def _queries(*conditions: sa.ColumnElement[bool]) -> tuple[Select[Any], Select[Any]]:
    """Build the queries for the matching accelerators and for their handles."""
    ids = sa.select(_t.id).where(*conditions)
    return (
        sa.select(accelerators).where(*conditions).order_by(_t.hostname, _t.address),
        sa.select(attach_handles).where(_h.accelerator_id.in_(ids)).order_by(_h.address, _h.position),
    )


_OF_HOST = _queries(_t.compute_node_id == sa.bindparam("node"))
_BY_UUID = _queries(sa.or_(_t.uuid == sa.bindparam("key"), _t.device_uuid == sa.bindparam("key")))
_BY_PROVIDER = _queries(_t.rp_uuid == sa.bindparam("key"))
_HANDLE = sa.select(attach_handles).where(_h.uuid == sa.bindparam("key"))
_HANDLE_OF_ARQ = sa.select(attach_handles).where(_h.arq_uuid == sa.bindparam("key"))
_NODE_OF_ACCELERATOR = sa.select(_t.compute_node_id).where(_t.id == sa.bindparam("key"))
_ASSIGNED_HANDLES = sa.select(_h.address, _t.address.label("card")).where(
    _t.id == _h.accelerator_id, _t.compute_node_id == sa.bindparam("node"), _h.arq_uuid.is_not(None)
)


def of_host(conn: Connection, compute_node_id: int) -> tuple[Accelerator, ...]:
    """Return the host's accelerators by address. The agent calls this on every periodic pass."""
    return _run_queries(conn, _OF_HOST, {"node": compute_node_id})


def listing(
    conn: Connection, *, hostname: str | None = None, device_type: str | None = None, vendor: str | None = None
) -> tuple[Accelerator, ...]:
    """Return the accelerators that match every given filter, by host and address."""
    filters = ((_t.hostname, hostname), (_t.device_type, device_type), (_t.vendor_id, vendor))
    return _run_queries(conn, _queries(*(column == value for column, value in filters if value is not None)), {})


def get(conn: Connection, uuid: str) -> Accelerator:
    """Return an accelerator by its device UUID or deployable UUID. Raises ``NotFound``."""
    found = _run_queries(conn, _BY_UUID, {"key": uuid})
    if not found:
        raise NotFound(noun="Device", key=uuid)
    return found[0]


def by_provider(conn: Connection, rp_uuid: str) -> Accelerator | None:
    """Return the accelerator that a resource provider represents."""
    found = _run_queries(conn, _BY_PROVIDER, {"key": rp_uuid})
    return found[0] if found else None


def node_of(conn: Connection, accelerator_id: int) -> int | None:
    """Return the compute node id of the accelerator's host."""
    return conn.execute(_NODE_OF_ACCELERATOR, {"key": accelerator_id}).scalar()


def handle_of(conn: Connection, arq_uuid: str) -> AttachHandle | None:
    """Return the handle that is assigned to an accelerator request."""
    row = conn.execute(_HANDLE_OF_ARQ, {"key": arq_uuid}).first()
    return None if row is None else _handle(row)


def handles_of(conn: Connection, arq_uuids: Collection[str]) -> Mapping[str, AttachHandle]:
    """Return the handles of these requests, by request UUID."""
    query = sa.select(attach_handles).where(_h.arq_uuid.in_(list(arq_uuids)))
    return {row.arq_uuid: _handle(row) for row in conn.execute(query)}


def handle(conn: Connection, uuid: str) -> AttachHandle | None:
    """Return a handle by its UUID. A mediated device's handle has the UUID of the device."""
    row = conn.execute(_HANDLE, {"key": uuid}).first()
    return None if row is None else _handle(row)


def assign_handle(conn: Connection, handle_id: int, arq_uuid: str, *, now: datetime | None = None) -> bool:
    """Assign a handle to a request. Return False if it is already assigned."""
    query = attach_handles.update().where(_h.id == handle_id, _h.arq_uuid.is_(None))
    return conn.execute(query.values(arq_uuid=arq_uuid, updated_at=now or utcnow())).rowcount == 1


def release_handle(conn: Connection, arq_uuid: str, *, now: datetime | None = None) -> None:
    """Release the request's handle, or delete it if its device is gone from the host."""
    lost = _h.condition == AcceleratorCondition.LOST.value
    conn.execute(attach_handles.delete().where(_h.arq_uuid == arq_uuid, lost))
    query = attach_handles.update().where(_h.arq_uuid == arq_uuid)
    conn.execute(query.values(arq_uuid=None, updated_at=now or utcnow()))


def set_enabled(conn: Connection, accelerator_id: int, enabled: bool, *, now: datetime | None = None) -> None:
    query = accelerators.update().where(_t.id == accelerator_id)
    conn.execute(query.values(enabled=enabled, updated_at=now or utcnow()))


def set_provider(conn: Connection, accelerator_id: int, rp_uuid: str | None, *, now: datetime | None = None) -> None:
    query = accelerators.update().where(_t.id == accelerator_id)
    conn.execute(query.values(rp_uuid=rp_uuid, updated_at=now or utcnow()))


def save(conn: Connection, changed: Iterable[Accelerator], *, now: datetime | None = None) -> None:
    """Insert accelerators and handles that have no id, and update the others.

    Never writes a handle's owner or an accelerator's provider. Lock the host first (``compute_nodes.lock``).
    """
    timestamp = now or utcnow()
    for accelerator in changed:
        values = {
            "device_uuid": accelerator.device_uuid,
            "compute_node_id": accelerator.compute_node_id,
            "hostname": accelerator.hostname,
            "name": accelerator.name,
            "address": accelerator.address,
            "vendor_id": accelerator.vendor_id,
            "product_id": accelerator.product_id,
            "device_type": accelerator.device_type,
            "resource_class": accelerator.resource_class,
            "traits": canonical(sorted(accelerator.traits)),
        }
        if accelerator.id:
            conn.execute(accelerators.update().where(_t.id == accelerator.id).values(updated_at=timestamp, **values))
            accelerator_id = accelerator.id
        else:
            inserted = conn.execute(
                accelerators.insert().values(uuid=accelerator.uuid, enabled=True, created_at=timestamp, **values)
            )
            assert inserted.inserted_primary_key is not None
            accelerator_id = int(inserted.inserted_primary_key[0])
        for each in accelerator.handles:
            _save_handle(conn, replace(each, accelerator_id=accelerator_id), timestamp)


def remove(conn: Connection, accelerator: Accelerator) -> None:
    """Delete an accelerator and its handles. None of the handles may be assigned."""
    conn.execute(attach_handles.delete().where(_h.accelerator_id == accelerator.id))
    conn.execute(accelerators.delete().where(_t.id == accelerator.id))


def remove_handles(conn: Connection, handles: Sequence[AttachHandle]) -> None:
    """Delete the handles, except any that is assigned to a request by now."""
    ids = [each.id for each in handles]
    if ids:
        conn.execute(attach_handles.delete().where(_h.id.in_(ids), _h.arq_uuid.is_(None)))


def has_ok_handle(conn: Connection, compute_node_id: int) -> bool:
    """Return whether the host has a handle in the condition ``ok``."""
    ids = sa.select(_t.id).where(_t.compute_node_id == compute_node_id)
    is_ok = _h.condition == AcceleratorCondition.OK.value
    return conn.execute(sa.select(_h.id).where(_h.accelerator_id.in_(ids), is_ok)).first() is not None


def mark_unknown(conn: Connection, compute_node_id: int) -> None:
    """Mark the host's ``ok`` handles as unknown, after discovery has failed."""
    ids = sa.select(_t.id).where(_t.compute_node_id == compute_node_id)
    query = attach_handles.update().where(_h.accelerator_id.in_(ids), _h.condition == AcceleratorCondition.OK.value)
    conn.execute(query.values(condition=AcceleratorCondition.UNKNOWN.value))


def remove_host(conn: Connection, compute_node_id: int) -> None:
    """Delete the accelerators and handles of a removed host."""
    ids = sa.select(_t.id).where(_t.compute_node_id == compute_node_id)
    conn.execute(attach_handles.delete().where(_h.accelerator_id.in_(ids)))
    conn.execute(accelerators.delete().where(_t.compute_node_id == compute_node_id))


def block_conflicting_devices(conn: Connection, compute_node_id: int) -> None:
    """Set or clear the condition ``accelerator`` on the host's ``pci_devices`` rows.

    A device cannot be assigned while an accelerator request holds a conflicting function of its card. Lock the host
    first (``compute_nodes.lock``).
    """
    devices = pci_devices.of_host(conn, compute_node_id)
    in_use = conn.execute(_ASSIGNED_HANDLES, {"node": compute_node_id}).all() if devices else ()
    changed = []
    for device in devices:
        blocked = any(_conflicts_with(device, address, card) for address, card in in_use)
        if blocked and device.condition in (Condition.OK, Condition.HELD, Condition.CLEANING):
            changed.append(replace(device, condition=Condition.ACCELERATOR))
        elif not blocked and device.condition is Condition.ACCELERATOR:
            changed.append(replace(device, condition=Condition.OK))
    if changed:
        pci_devices.save(conn, changed)
    used_devices.withhold(conn, compute_node_id)


def owned_relative(devices: Iterable[PciDevice], accelerator: Accelerator, address: str) -> PciDevice | None:
    """Return a device that a server owns and that blocks the accelerator's function at ``address``.

    That is the function itself, its card, or one of its virtual functions.
    """
    return next(
        (device for device in devices if device.owned and _conflicts_with(device, address, accelerator.address)), None
    )


def _conflicts_with(device: PciDevice, address: str, card: str) -> bool:
    """Return whether the device is the function at ``address``, its card, or one of its virtual functions."""
    return device.address in (address, card) or device.parent_addr == address


def _save_handle(conn: Connection, handle: AttachHandle, at: datetime) -> None:
    values = {
        "attach_type": handle.attach_type.value,
        "address": handle.address,
        "position": handle.position,
        "info": canonical(dict(handle.info)),
        "condition": handle.condition.value,
        "accelerator_id": handle.accelerator_id,
    }
    if handle.id:
        conn.execute(attach_handles.update().where(_h.id == handle.id).values(updated_at=at, **values))
    else:
        conn.execute(attach_handles.insert().values(uuid=handle.uuid, created_at=at, **values))


def _run_queries(
    conn: Connection, queries: tuple[Select[Any], Select[Any]], values: Mapping[str, object]
) -> tuple[Accelerator, ...]:
    """Run the queries of ``_queries``. The handle query is skipped if there are no accelerators, as on most hosts."""
    of_accelerators, of_handles = queries
    rows = conn.execute(of_accelerators, values).all()
    if not rows:
        return ()
    handles: dict[int, list[AttachHandle]] = {}
    for row in conn.execute(of_handles, values):
        handles.setdefault(row.accelerator_id, []).append(_handle(row))
    return tuple(_accelerator(row, tuple(handles.get(row.id, ()))) for row in rows)


def _accelerator(row: Row[Any], handles: tuple[AttachHandle, ...]) -> Accelerator:
    return from_row(Accelerator, row, traits=frozenset(decoded(row.traits)), handles=handles)


def _handle(row: Row[Any]) -> AttachHandle:
    return from_row(
        AttachHandle,
        row,
        attach_type=AttachType(row.attach_type),
        info=decoded(row.info),
        condition=AcceleratorCondition(row.condition),
    )
