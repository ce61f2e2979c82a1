"""An object of Nova on its way into Jetbridge."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True)
class Item:
    """``fields`` go to the service. With ``refusals``, the object must not be created."""

    kind: str
    name: str
    fields: dict[str, Any]
    refusals: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
