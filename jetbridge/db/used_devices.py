"""Stores which functions need cleaning, and blocks the assignment of every device that gives access to them.

A ``Use`` records one PCI function that a guest has used. Writers hold the host's lock.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import asdict, fields
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db import cleanings, pci_devices
from jetbridge.db.clock import utcnow
from jetbridge.db.tables import (
    accelerators,
    attach_handles,
    compute_nodes,
    instances,
    restored_hosts,
    restores,
    used_devices,
)
from jetbridge.model.accelerator import AcceleratorCondition
from jetbridge.pci.problem import Problem
from jetbridge.pci.used import Clearance, Use, exposed_by, problem_of, with_conditions, with_projects

_t, _h, _n = used_devices.c, attach_handles.c, compute_nodes.c
_OF_NODE = sa.select(used_devices).where(_t.compute_node_id == sa.bindparam("node")).order_by(_t.address)
_AWAITS_CLEANING = _t.claim_uuid.is_(None) | _t.clearance.in_((Clearance.ADMIN.value, Clearance.BEFORE_START.value))
_OK, _CLEANING = AcceleratorCondition.OK.value, AcceleratorCondition.CLEANING.value


def of_node(conn: Connection, node_id: int) -> dict[str, Use]:
    return {row.address: _use(row) for row in conn.execute(_OF_NODE, {"node": node_id})}


def project_of(conn: Connection, server_uuid: str | None) -> str | None:
    """Return the project of a server, also of a deleted one. It takes no lock, so the host may be locked."""
    return conn.execute(sa.select(instances.c.project_id).where(instances.c.uuid == server_uuid)).scalar()


def has_drive(conn: Connection, node_id: int, server_uuid: str) -> bool:
    """Return whether a server holds a recorded drive of this host."""
    held = (_t.compute_node_id == node_id, _t.instance_uuid == server_uuid, _t.claim_uuid.is_not(None))
    return conn.execute(sa.select(_t.address).where(*held, _t.project_id.is_not(None))).first() is not None


def problems(conn: Connection, node_id: int | None = None) -> list[tuple[str, str, Problem]]:
    """Return host, address and problem of the functions whose cleaning needs an admin."""
    query = (
        sa.select(used_devices, _n.host)
        .join_from(used_devices, compute_nodes, _n.id == _t.compute_node_id)
        .where(_AWAITS_CLEANING, _n.deleted == 0)
        .order_by(_n.host, _t.address)
    )
    rows = conn.execute(query if node_id is None else query.where(_n.id == node_id)).all()
    last = cleanings.last(conn, {row.compute_node_id for row in rows})
    failures = {key: each.reason for key, each in last.items() if each.state == cleanings.FAILED}
    return [
        (row.host, row.address, problem)
        for row in rows
        if (problem := problem_of(_use(row), row.host, failures.get((row.compute_node_id, row.address))))
    ]


def kept_for_projects(conn: Connection) -> set[tuple[str, str]]:
    """Return host and address of the drives that only their last project gets."""
    is_kept = _t.clearance == Clearance.PROJECT.value, _t.project_id.is_not(None)
    query = sa.select(_n.host, _t.address).where(_n.id == _t.compute_node_id, *is_kept)
    return {(row.host, row.address) for row in conn.execute(query)}


def change(conn: Connection, node_id: int, *, save: Collection[Use] = (), drop: Collection[str] = ()) -> None:
    """Save records, drop those of clean functions, and update the conditions that follow from them."""
    if not (save or drop):
        return
    addresses = [*drop, *(use.address for use in save)]
    conn.execute(used_devices.delete().where(_t.compute_node_id == node_id, _t.address.in_(addresses)))
    if save:
        unique = {use.address: use for use in save}.values()
        rows = [{**asdict(use), "clearance": use.clearance.value, "compute_node_id": node_id} for use in unique]
        conn.execute(used_devices.insert(), rows)
    _apply(conn, node_id, of_node(conn, node_id))


def withhold(conn: Connection, node_id: int) -> None:
    """Set the condition of the devices that await cleaning.

    Call it in every transaction that makes a device available.
    """
    if uses := of_node(conn, node_id):
        _apply(conn, node_id, uses)


def _apply(conn: Connection, node_id: int, uses: Mapping[str, Use]) -> None:
    """Set or clear the condition ``cleaning`` on the host's PCI devices and free attach handles."""
    devices = {device.address: device for device in pci_devices.of_host(conn, node_id)}
    changed = {device.address: device for device in with_conditions(devices, uses.values())}
    changed |= {device.address: device for device in with_projects(devices | changed, uses.values())}
    pci_devices.save(conn, list(changed.values()), before=devices)
    handles = (
        sa.select(_h.id, _h.address, _h.condition, accelerators.c.address.label("card"))
        .join_from(attach_handles, accelerators, accelerators.c.id == _h.accelerator_id)
        .where(accelerators.c.compute_node_id == node_id, _h.arq_uuid.is_(None), _h.condition.in_((_OK, _CLEANING)))
    )
    for handle in conn.execute(handles).all():
        new_condition = _CLEANING if exposed_by(uses.values(), devices, handle.address, handle.card) else _OK
        if new_condition != handle.condition:
            conn.execute(attach_handles.update().where(_h.id == handle.id).values(condition=new_condition))


def inherit(conn: Connection, node_id: int, host: str) -> None:
    """Give a newly registered host the records of a removed host of the same name."""
    removed = sa.select(_n.id).where(_n.host == host, _n.deleted != 0)
    conn.execute(used_devices.update().where(_t.compute_node_id.in_(removed)).values(compute_node_id=node_id))


def record_restore(conn: Connection) -> None:
    """Record that guests may have used any device since this database was saved."""
    conn.execute(restores.insert().values(created_at=utcnow()))
    conn.execute(
        used_devices.update().where(_t.clearance == Clearance.UNUSED.value).values(clearance=Clearance.CLEANER.value)
    )
    conn.execute(restored_hosts.delete())
    nodes = [{"compute_node_id": each} for each in conn.execute(sa.select(_n.id).where(_n.deleted == 0)).scalars()]
    if nodes:
        conn.execute(restored_hosts.insert(), nodes)


def was_ever_restored(conn: Connection) -> bool:
    return conn.execute(restores.select().limit(1)).first() is not None


def is_restored(conn: Connection, node_id: int) -> bool:
    """Return whether the database was restored, and the host's agent has yet to call ``end_restore``."""
    return conn.execute(restored_hosts.select().where(restored_hosts.c.compute_node_id == node_id)).first() is not None


def end_restore(conn: Connection, node_id: int) -> None:
    conn.execute(restored_hosts.delete().where(restored_hosts.c.compute_node_id == node_id))


def _use(row: Row[Any]) -> Use:
    values = {field.name: getattr(row, field.name) for field in fields(Use)}
    return Use(**{**values, "clearance": Clearance(row.clearance)})
