"""Tells the fleet's GPUs, vGPUs and accelerators from its other devices, such as drives and NICs."""

from __future__ import annotations

from collections.abc import Collection

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import pci_devices
from jetbridge.db.holdings import ACCELERATOR, PCI, VGPU
from jetbridge.db.tables import device_holdings
from jetbridge.formats.pci_ids import product_name
from jetbridge.pci.assessment import is_for_compute

_h = device_holdings.c
_KEY = _h.instance_uuid, _h.kind, _h.model
_HELD = sa.select(*_KEY, sa.func.count()).where(_h.ended_at.is_(None)).group_by(*_KEY)


def gpu_models(conn: Connection) -> set[tuple[str, str]]:
    """Return the vendor and product ID of the fleet's GPUs and accelerators."""
    return {
        (vendor, product)
        for vendor, product, pci_class in pci_devices.models(conn)
        if is_for_compute({"vendor_id": vendor, "product_id": product, "class": pci_class})
    }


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
