"""Stops the start if the operator has enabled a filter that Jetbridge lacks."""

from __future__ import annotations

from collections.abc import Collection

from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from jetbridge.pci.parsing import nearest
from jetbridge.scheduler.filters.loader import ALWAYS_APPLIED, IMPLEMENTED, NOT_IMPLEMENTED

REQUEST_DRIVEN = frozenset({"JsonFilter", "SimpleCIDRAffinityFilter"})
"""Nova's filters that pass every host unless the request asks for something. They enforce no rule of the operator."""


def missing_filters(settings: Settings, installed: Collection[str]) -> list[str]:
    """List the enabled filters that Jetbridge lacks and that the operator has not agreed to run without."""
    accepted = {"", *ALWAYS_APPLIED, *IMPLEMENTED, *installed, *REQUEST_DRIVEN, *settings.ignored_filters}
    return [name for name in dict.fromkeys(settings.enabled_filters) if name not in accepted]


def intended_filter(name: str) -> str | None:
    """Return the filter that ``name`` is a misspelling of."""
    near = nearest(name, (*IMPLEMENTED, *NOT_IMPLEMENTED), cutoff=0.85)
    return None if near == name else near


def require_filters(settings: Settings, installed: Collection[str]) -> None:
    """Raise ``InvalidConfiguration`` if there are ``missing_filters``."""
    if missing := missing_filters(settings, installed):
        names = [f"{name} (did you mean {near}?)" if (near := intended_filter(name)) else name for name in missing]
        origin = settings.origins.get(("filter_scheduler", "enabled_filters"), "the configuration")
        raise InvalidConfiguration(
            reason=f"[filter_scheduler]enabled_filters in {origin}: Jetbridge does not support {', '.join(names)}, so "
            "servers could land on hosts that you meant to exclude. Correct the list, or accept this with "
            f"[jetbridge]ignored_filters = {','.join(missing)} in jetbridge.conf"
        )
