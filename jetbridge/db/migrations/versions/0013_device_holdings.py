"""Add the history of device ownership, starting with the devices that servers hold at the time of the upgrade."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

import sqlalchemy as sa
from alembic import op

from jetbridge.db.clock import utcnow
from jetbridge.db.types import moment, short_text
from jetbridge.formats.pci_ids import product_name
from jetbridge.mdev.values import address_of
from jetbridge.pci.resource_class import resource_class_name

revision = "0013"
down_revision = "0012"
branch_labels = None
depends_on = None

_NODE = "JOIN compute_nodes n ON n.id = d.compute_node_id"


def upgrade() -> None:
    table = op.create_table(
        "device_holdings",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("instance_uuid", short_text(36), nullable=False),
        sa.Column("server_name", short_text(255), nullable=False),
        sa.Column("project_id", short_text(255), nullable=False),
        sa.Column("user_id", short_text(255), nullable=False),
        sa.Column("host", short_text(255), nullable=False),
        sa.Column("kind", short_text(16), nullable=False),
        sa.Column("address", short_text(255), nullable=False),
        sa.Column("device_key", short_text(36), nullable=False),
        sa.Column("model", short_text(255), nullable=False),
        sa.Column("resource_class", short_text(255), nullable=False),
        sa.Column("started_at", moment(), nullable=False),
        sa.Column("ended_at", moment(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_device_holdings")),
    )
    op.create_index(op.f("ix_device_holdings_instance_uuid"), "device_holdings", ["instance_uuid"])
    op.create_index(op.f("ix_device_holdings_ended_at"), "device_holdings", ["ended_at"])
    op.create_index("ix_device_holdings_host", "device_holdings", ["host", "ended_at"])
    op.bulk_insert(table, [*_pci(), *_vgpus(), *_accelerators()])


def _owned(table: str, columns: str, rest: str) -> list[Any]:
    query = sa.text(
        "SELECT d.instance_uuid, i.display_name, i.project_id, i.user_id,"
        f" COALESCE(i.launched_at, i.created_at) AS since, {columns}"
        f" FROM {table} d JOIN instances i ON i.uuid = d.instance_uuid {rest}"
    )
    return list(op.get_bind().execute(query.columns(since=moment(), attached=moment())))


def _holding(row: Any, kind: str, address: str, key: str, model: str, resource_class: str) -> dict[str, Any]:
    return {
        "instance_uuid": row.instance_uuid,
        "server_name": row.display_name,
        "project_id": row.project_id,
        "user_id": row.user_id,
        "host": row.host,
        "kind": kind,
        "address": address,
        "device_key": key,
        "model": model,
        "resource_class": resource_class,
        "started_at": getattr(row, "attached", None) or row.since or utcnow(),
    }


def _pci() -> Iterator[dict[str, Any]]:
    columns = "n.host, d.address, d.vendor_id, d.product_id, d.resource_class, v.id AS nic, v.created_at AS attached"
    nics = "LEFT JOIN virtual_interfaces v ON v.instance_uuid = d.instance_uuid AND v.request_id = d.request_id"
    for row in _owned("pci_devices", columns, f"{_NODE} {nics} WHERE d.deleted = 0"):
        ids = row.vendor_id, row.product_id
        resource_class = resource_class_name(row.resource_class, *ids)
        yield _holding(row, "port" if row.nic else "pci", row.address, row.address, product_name(*ids), resource_class)


def _vgpus() -> Iterator[dict[str, Any]]:
    cards = "LEFT JOIN vgpu_cards c ON c.compute_node_id = d.compute_node_id AND c.name = d.card"
    for row in _owned("vgpus", "n.host, d.uuid, d.card, d.type, d.resource_class, c.types", f"{_NODE} {cards}"):
        names = {kind["type"]: kind["name"] for kind in json.loads(row.types or "[]")}
        model = names.get(row.type) or row.type
        yield _holding(row, "vgpu", address_of(row.card) or row.card, row.uuid, model, row.resource_class)


def _accelerators() -> Iterator[dict[str, Any]]:
    columns = (
        "d.hostname AS host, d.identity, d.handle_uuid, d.arq_uuid, d.attach_info, d.requester_id, d.profile,"
        " h.address, r.spec"
    )
    rest = (
        "LEFT JOIN attach_handles h ON h.uuid = d.handle_uuid"
        " LEFT JOIN request_specs r ON r.instance_uuid = d.instance_uuid"
        " WHERE d.attach_type IS NOT NULL AND d.hostname IS NOT NULL"
    )
    for row in _owned("server_arqs", columns, rest):
        key = (row.identity or "")[:12] or row.handle_uuid or row.arq_uuid
        ids = re.search(r"\[(\w{4}):(\w{4})\]", row.identity or "")
        model = product_name(ids[1], ids[2]) if ids else json.loads(row.attach_info).get("asked_type") or row.profile
        groups = json.loads(row.spec or "{}").get("requested_resources", ())
        classes = (name for group in groups if group["requester_id"] == row.requester_id for name in group["resources"])
        yield _holding(row, "accelerator", row.address or key, key, model, next(classes, ""))
