"""The timeouts that grow with a guest's memory.

VFIO pins all of a guest's memory when it gets its first device, and unpins it when QEMU exits.
"""

from __future__ import annotations

SECONDS_PER_GIB = 4.0
DESTROY_SECONDS = 120.0


def pinning_seconds(memory_mb: int) -> float:
    """Return the time to allow for pinning or unpinning this much memory, on top of a call's usual timeout."""
    return SECONDS_PER_GIB * memory_mb / 1024
