"""The 64-bit BARs of real cards. A host whose cards have none skips the scheduler's check of the guest's firmware."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

GIB = 1024
BARS_MB = {
    ("10de", "1eb8"): (256, 32),  # T4
    ("10de", "1db4"): (16 * GIB, 32),  # V100 with 16 GB
    ("10de", "1db6"): (32 * GIB, 32),  # V100 with 32 GB
    ("10de", "20b0"): (64 * GIB, 32),  # A100 with 40 GB
    ("10de", "20b5"): (128 * GIB, 32),  # A100 with 80 GB
    ("10de", "2204"): (256, 32),  # RTX 3090, without a resizable BAR
    ("10de", "2206"): (256, 32),  # RTX 3080, likewise
    ("10de", "2235"): (64 * GIB, 32),  # A40
    ("10de", "2236"): (32 * GIB, 32),  # A10
    ("10de", "2330"): (128 * GIB, 16, 32),  # H100
    ("10de", "2684"): (32 * GIB, 32),  # RTX 4090
    ("10de", "26b9"): (64 * GIB, 32),  # L40S
    ("10de", "27b8"): (32 * GIB, 32),  # L4
    ("1002", "744c"): (32 * GIB, 2),  # Radeon RX 7900
}


def with_bars(content: Mapping[str, Any]) -> dict[str, Any]:
    """Return a fleet file's content in which each GPU has its model's BARs, unless the test has given it others."""
    if "hosts" not in content:
        return dict(content)
    return {**content, "hosts": [_host_with_bars(host) for host in content["hosts"]]}


def _host_with_bars(host: Mapping[str, Any]) -> Mapping[str, Any]:
    return {**host, "devices": [_device_with_bars(each) for each in host["devices"]]} if "devices" in host else host


def _device_with_bars(device: Mapping[str, Any]) -> Mapping[str, Any]:
    bars = BARS_MB.get((device.get("vendor_id"), device.get("product_id")))
    if bars is None or "bar_mb" in device:
        return device
    return {**device, "bar_mb": bars[0], "other_bars_mb": list(bars[1:])}
