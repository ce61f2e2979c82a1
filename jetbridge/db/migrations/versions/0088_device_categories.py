"""Store what each held or reserved device counts as, and find that out for the stored holdings.

A device that can no longer be identified becomes ``other``, so its hours are still reported.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text
from jetbridge.formats.pci_ids import product_name
from jetbridge.pci.names import PRODUCTS

revision = "0088"
down_revision = "0087"
branch_labels = None
depends_on = None

_DEVICE = "kind", "host", "address", "model", "resource_class"
_holdings = sa.table("device_holdings", *map(sa.column, (*_DEVICE, "category")))
_unused = sa.table("unused_reservations", *map(sa.column, ("devices", "counted_devices", "category")))

_FUNCTIONS = (
    "SELECT n.host, d.address, d.vendor_id, d.product_id, d.extra_info, d.wiring"
    " FROM pci_devices d LEFT JOIN compute_nodes n ON n.id = d.compute_node_id ORDER BY d.id"
)
_NVIDIA, _AMD = "10de", "1002"
_CLASSES = {"0x03": "gpu", "0x01": "drive", "0x02": "port", "0x0c06": "port"}
_CARD_CLASSES = ("0x04", "0x0c03", "0x0c80", "0x0680")  # audio, USB, its Type-C controller, and NVSwitches
_ACCELERATOR_TYPES = {"GPU": "gpu", "SSD": "drive", "NIC": "port"}
_ACCELERATOR_CLASSES = {"PGPU": "gpu", "VGPU": "gpu", "CUSTOM_SSD": "drive", "CUSTOM_NIC": "port"}


def upgrade() -> None:
    conn = op.get_bind()
    categories = categorise_holdings(conn)
    op.add_column("unused_reservations", sa.Column("category", short_text(16), nullable=False, server_default="gpu"))
    op.add_column("unused_reservations", sa.Column("counted_devices", sa.Integer, nullable=False, server_default="0"))
    reserved = "other" if "other" in categories and "gpu" not in categories else "gpu"  # these rows name no device
    conn.execute(_unused.update().values(counted_devices=_unused.c.devices, category=reserved))


def categorise_holdings(conn: sa.Connection) -> set[str]:
    """Add and fill the column. Return the categories that occur."""
    op.add_column("device_holdings", sa.Column("category", short_text(16), nullable=False, server_default="gpu"))
    known = dict(_known_devices(conn))
    devices = conn.execute(sa.select(*(_holdings.c[name] for name in _DEVICE)).distinct())
    categories = {device: _category(device, known) for device in devices}
    changes = [
        {"new_category": category, **{f"old_{name}": value for name, value in zip(_DEVICE, device, strict=True)}}
        for device, category in categories.items()
        if category != "gpu"
    ]
    if changes:
        is_device = (_holdings.c[name] == sa.bindparam(f"old_{name}") for name in _DEVICE)
        conn.execute(_holdings.update().where(*is_device).values(category=sa.bindparam("new_category")), changes)
    return set(categories.values())


def _category(device: Any, known: dict[tuple[str, ...], str]) -> str:
    kind, host, address, model, resource_class = device
    if kind in ("vgpu", "port"):
        return "gpu" if kind == "vgpu" else "port"
    # The name comes last, because some audio functions have the name of their GPU.
    keys = (kind, host, address, model), (kind, resource_class), (model,)
    return next((known[key] for key in keys if key in known), "other")


def _known_devices(conn: sa.Connection) -> Iterator[tuple[tuple[str, ...], str]]:
    """Yield the category for each key of ``_category``. A later one replaces an earlier one."""
    for (vendor, product), (_, pci_class) in PRODUCTS.items():
        yield from _model_keys(vendor, product, _of_function(vendor, pci_class))
    for host, address, vendor, product, extra_info, wiring in conn.execute(sa.text(_FUNCTIONS)).all():
        has_primary = wiring and json.loads(wiring).get("primary")
        category = "companion" if has_primary else _of_function(vendor, json.loads(extra_info).get("class") or "")
        yield from _model_keys(vendor, product, category)
        yield ("pci", host, address, product_name(vendor, product)), category
    for resource_class, category in _ACCELERATOR_CLASSES.items():
        yield ("accelerator", resource_class), category
    query = sa.text("SELECT resource_class, device_type FROM accelerators ORDER BY id")
    for resource_class, device_type in conn.execute(query).all():
        yield ("accelerator", resource_class), _ACCELERATOR_TYPES.get(device_type, "other")


def _model_keys(vendor: str, product: str, category: str) -> Iterator[tuple[tuple[str, ...], str]]:
    yield ("pci", f"CUSTOM_PCI_{vendor}_{product}".upper()), category
    yield (product_name(vendor, product),), category
    yield (f"{vendor}:{product}",), category


def _of_function(vendor: str, pci_class: str) -> str:
    if vendor in (_NVIDIA, _AMD) and pci_class.startswith(_CARD_CLASSES):
        return "companion"
    if vendor == _AMD and pci_class.startswith("0x12"):
        return "gpu"
    return next((category for prefix, category in _CLASSES.items() if pci_class.startswith(prefix)), "other")
