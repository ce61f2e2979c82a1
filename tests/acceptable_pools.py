"""The pools that the fit considers for one request, for comparisons with Nova's."""

from jetbridge.pci.fit import Refusal
from jetbridge.pci.in_order import candidates_for


def acceptable(pools, request, cells=None):
    """Return the pools that could serve the request on its own, or None if it does not fit."""
    kept = candidates_for(pools, request, cells)
    return None if isinstance(kept, Refusal) else tuple(candidate.pool for candidate in kept)
