"""Tunes the garbage collector and the allocator after a service has started."""

from __future__ import annotations

import ctypes
import gc
from contextlib import suppress

YOUNG_THRESHOLD = 10_000
"""The collector's threshold for young objects.

Each request exceeds Python's default of 700 several times, without creating any cycles.
"""
LARGE_BYTES = 2 << 20
"""A larger block goes back to the system when it is freed. Streams use smaller ones."""
_M_TRIM_THRESHOLD, _M_MMAP_THRESHOLD = -1, -3  # from malloc.h


def tune_gc() -> None:
    """Exempt the objects from start-up from garbage collection.

    They live as long as the service, and grow with the fleet.
    """
    gc.collect()
    gc.freeze()
    gc.set_threshold(YOUNG_THRESHOLD, 20, 20)
    _return_large_blocks()


def _return_large_blocks() -> None:
    """Once glibc has seen a large block, such as a job's folder, it would keep tens of megabytes for each thread."""
    with suppress(AttributeError):  # another C library
        mallopt = ctypes.CDLL(None).mallopt
        mallopt(_M_MMAP_THRESHOLD, LARGE_BYTES)
        mallopt(_M_TRIM_THRESHOLD, 2 * LARGE_BYTES)
