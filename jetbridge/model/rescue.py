"""A request to boot a rescue system beside a server's disks."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class RescueRequest:
    """``properties`` are those that the rescue system boots with. ``size_gb`` is the size of its disk."""

    image_id: str
    properties: dict[str, str]
    size_gb: int
    key: dict[str, str] | None
