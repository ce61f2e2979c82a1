"""Stores the health of PCI functions of every device kind. Writers hold the host's lock."""

from __future__ import annotations

from collections.abc import Mapping

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.tables import accelerators, attach_handles, compute_nodes, device_health, pci_devices
from jetbridge.model.accelerator import AcceleratorCondition, AttachType
from jetbridge.pci.device import Condition
from jetbridge.pci.health import HealthRecord
from jetbridge.pci.problem import Problem, held_by_other_guest, problem_from_text

_OF_NODE = sa.select(device_health).where(device_health.c.compute_node_id == sa.bindparam("node"))


def of_node(conn: Connection, node_id: int) -> dict[str, HealthRecord]:
    return {
        row.address: HealthRecord(
            row.ids, row.serial, row.fatal_errors, problem_from_text(row.hold), problem_from_text(row.problem)
        )
        for row in conn.execute(_OF_NODE, {"node": node_id})
    }


def problems(conn: Connection, node_id: int) -> dict[str, Problem]:
    return {address: record.problem for address, record in of_node(conn, node_id).items() if record.problem}


def listing(conn: Connection, node_id: int | None = None) -> list[tuple[str, str, Problem]]:
    """Return host, address and problem of the devices that are held back."""
    host, columns = compute_nodes.c.host, device_health.c
    query = (
        sa.select(host, columns.address, columns.problem)
        .join_from(device_health, compute_nodes, compute_nodes.c.id == columns.compute_node_id)
        .where(columns.problem.is_not(None))
        .order_by(host, columns.address)
    )
    rows = conn.execute(query if node_id is None else query.where(columns.compute_node_id == node_id))
    return [(row.host, row.address, problem) for row in rows if (problem := problem_from_text(row.problem))]


def held(conn: Connection, node_id: int | None = None) -> list[tuple[str, str, Problem]]:
    """Return host, address and problem of the PCI devices and whole accelerators that another guest holds."""
    node, device, handle, health = compute_nodes.c, pci_devices.c, attach_handles.c, device_health.c
    # An unhealthy accelerator has the same condition, and ``listing`` gives its cause.
    unhealthy = sa.exists().where(
        health.compute_node_id == accelerators.c.compute_node_id,
        health.address == handle.address,
        health.problem.is_not(None),
    )
    functions = sa.union(
        sa.select(device.compute_node_id, device.address).where(
            device.condition == Condition.HELD.value, device.deleted == 0
        ),
        sa.select(accelerators.c.compute_node_id, handle.address)
        .join_from(attach_handles, accelerators, accelerators.c.id == handle.accelerator_id)
        .where(
            handle.condition == AcceleratorCondition.HELD.value, handle.attach_type == AttachType.PCI.value, ~unhealthy
        ),
    ).subquery()
    query = (
        sa.select(node.host, functions.c.address)
        .join_from(functions, compute_nodes, node.id == functions.c.compute_node_id)
        .where(node.deleted == 0)
        .order_by(node.host, functions.c.address)
    )
    rows = conn.execute(query if node_id is None else query.where(node.id == node_id))
    return [(row.host, row.address, held_by_other_guest(row.address)) for row in rows]


def replace(conn: Connection, node_id: int, records: Mapping[str, HealthRecord]) -> None:
    """Replace all records of the host."""
    before = of_node(conn, node_id)
    if outdated := [address for address, record in before.items() if records.get(address) != record]:
        columns = device_health.c
        conn.execute(device_health.delete().where(columns.compute_node_id == node_id, columns.address.in_(outdated)))
    rows = [
        {
            **vars(record),
            "compute_node_id": node_id,
            "address": address,
            "hold": record.hold and record.hold.to_text(),
            "problem": record.problem and record.problem.to_text(),
        }
        for address, record in records.items()
        if before.get(address) != record
    ]
    if rows:
        conn.execute(device_health.insert(), rows)
