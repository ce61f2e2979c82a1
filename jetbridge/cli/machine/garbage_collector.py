"""Tunes the garbage collector after a service has started."""

from __future__ import annotations

import gc

YOUNG_THRESHOLD = 10_000
"""The collector's threshold for young objects.

Each request exceeds Python's default of 700 several times, without creating any cycles.
"""


def tune_gc() -> None:
    """Exempt the objects from start-up from garbage collection.

    They live as long as the service, and grow with the fleet.
    """
    gc.collect()
    gc.freeze()
    gc.set_threshold(YOUNG_THRESHOLD, 20, 20)
