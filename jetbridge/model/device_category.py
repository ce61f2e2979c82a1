"""What a held device counts as, in usage reports and in the order of the queue."""

from __future__ import annotations

from collections.abc import Collection
from enum import StrEnum

from jetbridge.model.guests.gpu_state import is_gpu
from jetbridge.pci.gpu_models import is_nvswitch
from jetbridge.pci.used import is_drive
from jetbridge.pci.wiring import Wiring


class Category(StrEnum):
    """A request for devices of several categories waits by the hours of the first in this order."""

    GPU = "gpu"  # also a vGPU
    OTHER = "other"  # such as an FPGA
    DRIVE = "drive"
    PORT = "port"  # any network device
    COMPANION = "companion"  # an audio or USB function, or an NVSwitch. It comes with its GPU, and has no hours


COUNTED = tuple(category for category in Category if category is not Category.COMPANION)

_NETWORK_CLASSES = ("0x02", "0x0c06")
_ACCELERATOR_TYPES = {"GPU": Category.GPU, "SSD": Category.DRIVE, "NIC": Category.PORT}
_ACCELERATOR_CLASSES = {
    "PGPU": Category.GPU,
    "VGPU": Category.GPU,
    "CUSTOM_SSD": Category.DRIVE,
    "CUSTOM_NIC": Category.PORT,
}


def leading(categories: Collection[Category]) -> Category:
    """Return the category by whose hours a request for these waits. One without devices waits by GPU-hours."""
    return next((category for category in COUNTED if category in categories), Category.GPU)


def of_function(vendor_id: str, pci_class: str, wiring: Wiring | None) -> Category:
    if (wiring is not None and wiring.primary is not None) or is_nvswitch({"vendor_id": vendor_id, "class": pci_class}):
        return Category.COMPANION
    if is_gpu(vendor_id, pci_class):
        return Category.GPU
    if is_drive(pci_class):
        return Category.DRIVE
    return Category.PORT if pci_class.startswith(_NETWORK_CLASSES) else Category.OTHER


def of_accelerator(device_type: str | None, resource_class: str) -> Category:
    """``device_type`` is None for a device of an external Cyborg."""
    if device_type is None:
        return _ACCELERATOR_CLASSES.get(resource_class, Category.OTHER)
    return _ACCELERATOR_TYPES.get(device_type, Category.OTHER)
