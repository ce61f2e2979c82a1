"""Tunes the garbage collector after a service has started."""

from __future__ import annotations

import gc

YOUNG = 10_000
"""Objects made before the collector looks for cycles among them. Python's own number, 700, is met several times by each request, which
leaves no cycles behind."""


def settle() -> None:
    """What is there now stays as long as the service: it isn't looked through again and again, which is the more work the more hosts there
    are."""
    gc.collect()
    gc.freeze()
    gc.set_threshold(YOUNG, 20, 20)
