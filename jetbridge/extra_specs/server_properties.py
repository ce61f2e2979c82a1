"""Refuses Jetbridge's flavor keys as properties of a server, where they would have no effect."""

from __future__ import annotations

from collections.abc import Iterable

from jetbridge.errors import Invalid
from jetbridge.extra_specs.table import flavor_key
from jetbridge.model.mobility import STAY_KEY


def refuse_flavor_keys(names: Iterable[str]) -> None:
    """Pass only new names, so that a server or an export that has such a property keeps working."""
    for name in names:
        if name.startswith("jetbridge:") and name != STAY_KEY and flavor_key(name):
            raise Invalid(
                f"The property {name} has no effect on a server. An admin sets it on the flavor, and"
                " `jetbridge change-flavor` gives a released server its flavor's present keys."
            )
