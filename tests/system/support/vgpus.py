"""Simulated cards with vGPUs, and their configuration."""

from typing import Any

A40 = {"vendor_id": "10de", "product_id": "2235", "driver": "nvidia"}


def card(bus: int, **more: Any) -> dict[str, Any]:
    return {"address": f"0000:{bus:02x}:00.0", **A40, **more}


def available_mdevs(**available: int) -> dict[str, Any]:
    return {name.replace("_", "-"): {"available": str(number)} for name, number in available.items()}


def vgpu_config(*enabled: str, **sections: dict[str, Any]) -> dict[str, Any]:
    return {"devices": {"enabled_mdev_types": list(enabled)}} | {
        f"mdev_{name.replace('_', '-')}": options for name, options in sections.items()
    }
