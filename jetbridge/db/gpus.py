"""Tells the fleet's GPUs, vGPUs and accelerators from its other devices, such as drives and NICs."""

from __future__ import annotations

from collections.abc import Collection

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import pci_devices
from jetbridge.db.holdings import ACCELERATOR, PCI, VGPU
from jetbridge.db.tables import accelerators, device_holdings
from jetbridge.formats.pci_ids import product_name
from jetbridge.model.device_category import Category, of_accelerator
from jetbridge.model.guests.gpu_state import is_gpu
from jetbridge.pci.assessment import is_for_compute

_h = device_holdings.c
_KEY = _h.instance_uuid, _h.kind, _h.model
_HELD = sa.select(*_KEY, sa.func.count()).where(_h.ended_at.is_(None)).group_by(*_KEY)
_HELD_OTHERS = sa.select(_h.model).where(_h.ended_at.is_(None), _h.category != Category.GPU.value).distinct()
_a = accelerators.c
_ACCELERATORS = sa.select(_a.vendor_id, _a.product_id, _a.device_type, _a.resource_class).distinct()


def gpu_models(conn: Connection) -> set[tuple[str, str]]:
    """Return the vendor and product ID of the fleet's GPUs and accelerators."""
    return {
        (vendor, product)
        for vendor, product, pci_class in pci_devices.models(conn)
        if is_for_compute({"vendor_id": vendor, "product_id": product, "class": pci_class})
    }


def other_models(conn: Connection) -> set[str]:
    """Return the names of the models that are no GPUs, such as FPGAs. Only holdings name those of an external Cyborg."""
    ids = {
        (vendor, product) for vendor, product, pci_class in pci_devices.models(conn) if not is_gpu(vendor, pci_class)
    }
    for vendor, product, device_type, resource_class in conn.execute(_ACCELERATORS):
        if of_accelerator(device_type, resource_class) is not Category.GPU:
            ids.add((vendor, product))
    return {product_name(*each) for each in ids}.union(conn.scalars(_HELD_OTHERS))


class Gpus:
    """``ids`` is the result of ``gpu_models``."""

    def __init__(self, ids: Collection[tuple[str, str]]) -> None:
        self.ids = ids
        self._names = {product_name(*each) for each in ids}

    def include(self, kind: str, model: str) -> bool:
        return kind in (VGPU, ACCELERATOR) or (kind == PCI and model in self._names)

    def held(self, conn: Connection) -> list[tuple[str, str, int]]:
        """Return each server that holds GPUs, with their model and number."""
        rows = conn.execute(_HELD)
        return [(server, model, count) for server, kind, model, count in rows if self.include(kind, model)]
