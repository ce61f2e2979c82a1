"""Host aggregates, and the settings that a host inherits from its aggregates."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property

DEFAULT_ZONE = "nova"
INTERNAL_ZONE = "internal"
ZONE_KEY = "availability_zone"
TENANT_KEY = "filter_tenant_id"
"""Prefix of the metadata keys that list project ids."""


def _finite(text: str) -> float:
    if not math.isfinite(value := float(text)):
        raise ValueError(f"{text} is not a finite number")
    return value


OVERRIDES: Mapping[str, Callable[[str], float]] = {
    "max_instances_per_host": int,
    "max_io_ops_per_host": int,
    "ram_weight_multiplier": _finite,
    "cpu_weight_multiplier": _finite,
    "disk_weight_multiplier": _finite,
}
"""Metadata keys that override the ``[filter_scheduler]`` option of the same name, with their parsers."""


@dataclass(frozen=True)
class Aggregate:
    id: int
    uuid: str
    name: str
    created_at: datetime
    updated_at: datetime | None = None
    hosts: tuple[str, ...] = ()
    metadata: Mapping[str, str] = field(default_factory=dict)

    @property
    def zone(self) -> str | None:
        return self.metadata.get(ZONE_KEY)


@dataclass(frozen=True)
class Membership:
    """The metadata of all aggregates of one host, as (key, value) pairs."""

    pairs: frozenset[tuple[str, str]] = frozenset()

    @cached_property
    def metadata(self) -> Mapping[str, frozenset[str]]:
        """All values of each key. A comma separates values."""
        found: dict[str, frozenset[str]] = {}
        for key, text in sorted(self.pairs):
            found[key] = found.get(key, frozenset()) | {value.strip() for value in text.split(",")}
        return found

    def admits(self, project_id: str) -> bool:
        """Return whether the host is not reserved for other projects."""
        lists = [projects for key, projects in self.metadata.items() if key.startswith(TENANT_KEY)]
        return not lists or any(project_id in projects for projects in lists)

    @cached_property
    def zone(self) -> str:
        return min((value for key, value in self.pairs if key == ZONE_KEY), default=DEFAULT_ZONE)

    @cached_property
    def overrides(self) -> tuple[tuple[str, float], ...]:
        """The smallest value of each overridden option. One unreadable value cancels the override, as in Nova."""
        found = []
        for option, parse in OVERRIDES.items():
            with suppress(ValueError):  # also raised by min() when no aggregate has the key
                found.append((option, min(parse(value) for key, value in self.pairs if key == option)))
        return tuple(found)


NO_AGGREGATES = Membership()
