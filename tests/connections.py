"""Builds settings that name OpenStack services."""

from dataclasses import replace
from typing import Any

from jetbridge.config.settings import Settings


def connected(settings: Settings | None = None, **sections: dict[str, Any]) -> Settings:
    """Return the settings with these options changed, as in ``connected(glance={"endpoint_override": url})``."""
    settings = settings or Settings()
    changed = {name: replace(getattr(settings, name), **options) for name, options in sections.items()}
    return replace(settings, **changed)
