"""Adds options to a loaded fleet."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from jetbridge.config.fleet import Fleet


def with_options(fleet: Fleet, options: Mapping[str, Mapping[str, Any]]) -> Fleet:
    def merged(config: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
        return {**config, **{section: {**config.get(section, {}), **values} for section, values in options.items()}}

    # Each host's configuration includes a copy of the fleet's, so update it too.
    hosts = tuple(replace(host, config=merged(host.config)) for host in fleet.hosts)
    return replace(fleet, config=merged(fleet.config), hosts=hosts)
