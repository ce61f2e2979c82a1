"""``Reason``: the structured cause of a refusal."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass


@dataclass(frozen=True)
class Reason:
    """Why a host or a fit refused a request.

    ``rule`` is a stable code, such as ``pci.numa``, ``ram`` or ``service.disabled``. ``text`` is the message; it has no
    host names, so that equal reasons can be grouped. ``before`` and ``after`` count the candidate devices around the
    rule that left too few. ``hint`` is the smallest change that would let the request pass.

    Every caller reads a built-in filter's ``text`` and ``hint`` unchanged. So if one has an administrator's command or
    quotes someone else, make it with ``sentences/message.py``.
    """

    rule: str
    text: str
    request: str | None = None  # alias name, or port id
    before: int | None = None
    after: int | None = None
    hint: str | None = None
    weigher: str | None = None  # of a chosen host: the weigher that ranked it above the next best host


OTHER_DEVICES = "pci.properties"
"""The rule that refuses hosts whose devices are of other kinds."""

LOST_CARD = "device.lost"
"""The rule that refuses hosts which have lost a card that the request needs."""

NOT_CHECKED_IN_PLACEMENT = Reason(
    "placement.unasked", "not checked in Placement, because a better host was chosen first"
)
"""The verdict on hosts that passed the filters, for a request that also depends on Placement."""


def some(names: Collection[str], most: int = 4) -> str:
    """Format names in sorted order, as ``a, b, c, d and 3 more``."""
    found = sorted(names)
    return ", ".join(found[:most]) + (f" and {len(found) - most} more" if len(found) > most else "")


def counted(number: int, noun: str) -> str:
    """Format ``1 device`` or ``2 devices``. The noun's plural must end in a plain s."""
    return f"{number} {noun}" if number == 1 else f"{number} {noun}s"
