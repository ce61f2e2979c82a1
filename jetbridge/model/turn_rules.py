"""A flavor's rules for turns, which are its wait, time limit and idle limit, and their effect on an existing server. Pure."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, replace

from jetbridge.model.eviction import shelves_at_limit
from jetbridge.model.flavor import Flavor
from jetbridge.model.guests.load import IDLE_KEY, reports_load
from jetbridge.model.idle import WARNING_KEY, WHEN_KEY
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.time_limit import LIMIT_KEY, MAX_KEY, has_limit, parse_duration
from jetbridge.model.waiting import WAIT_KEY
from jetbridge.views.flavors import TurnRules

RULES = {"wait": (WAIT_KEY,), "time_limit": (LIMIT_KEY, MAX_KEY), "idle_limit": (IDLE_KEY, WARNING_KEY, WHEN_KEY)}
"""The flavor keys of each rule. The first has its value, and the others refine it."""

_KEYS = frozenset(key for keys in RULES.values() for key in keys)


class Exemption(enum.StrEnum):
    """Why a server does not get one of its flavor's rules."""

    OWN_LIMIT = "own_limit"  # an administrator has set its time limit
    EPHEMERAL_DISK = "ephemeral_disk"  # the deadline would shelve it, which deletes that disk
    NO_REPORTER = "no_reporter"  # it was built without the load reporter, so it never counts as idle


@dataclass(frozen=True)
class PendingRules:
    """The keys that a server gets at its next start, unless it has had a change of flavor since it had those ``before``."""

    flavorid: str
    before: dict[str, str]
    keys: dict[str, str]

    def is_for(self, flavor: Flavor) -> bool:
        return flavor.flavorid == self.flavorid and keys_of(flavor) == self.before


def keys_of(flavor: Flavor) -> dict[str, str]:
    return {key: value for key, value in flavor.extra_specs.items() if key in _KEYS}


def values_of(flavor: Flavor) -> TurnRules:
    return values_in(flavor.extra_specs)


def values_in(extra_specs: Mapping[str, str]) -> TurnRules:
    return {
        "wait": extra_specs.get(WAIT_KEY),
        "time_limit": extra_specs.get(LIMIT_KEY),
        "idle_limit": extra_specs.get(IDLE_KEY),
    }


def with_keys(flavor: Flavor, keys: Mapping[str, str]) -> Flavor:
    """Return the flavor with these keys in place of all its rules."""
    others = {key: value for key, value in flavor.extra_specs.items() if key not in _KEYS}
    return replace(flavor, extra_specs={**others, **keys})


def with_values(flavor: Flavor, values: Mapping[str, str | None]) -> Flavor:
    """Set some rules by name. None removes a rule, with the keys that refine it."""
    keys = keys_of(flavor)
    for rule, value in values.items():
        if value is None:
            keys = _without(keys, rule)
        else:
            keys[RULES[rule][0]] = value
    return with_keys(flavor, keys)


def own_rules(larger: Flavor, base: Flavor, values: Mapping[str, str | None]) -> dict[str, str | None]:
    """Return the rules that a larger flavor keeps when its base gets these values: those in which the two differ."""
    own = {}
    for rule, value in values.items():
        present = larger.extra_specs.get(RULES[rule][0])
        if _seconds(present) not in (_seconds(base.extra_specs.get(RULES[rule][0])), _seconds(value)):
            own[rule] = present
    return own


def _seconds(value: str | None) -> int | str | None:
    """Make 2h equal to 120m. A wait of 0 is no duration, and stays text."""
    return value and (parse_duration(value) or value)


def for_server(server: Server, keys: Mapping[str, str], *, has_host_data: bool) -> tuple[Flavor, list[Exemption]]:
    """Return the server's flavor with the rules that it can take. It keeps its own value of each other rule."""
    exempt: dict[str, Exemption] = {}
    if server.time_limit_seconds:
        exempt["time_limit"] = Exemption.OWN_LIMIT
    elif LIMIT_KEY in keys and shelves_at_limit(server) and server.flavor.ephemeral_gb and not has_host_data:
        exempt["time_limit"] = Exemption.EPHEMERAL_DISK
    if IDLE_KEY in keys and not reports_load(server.flavor):
        exempt["idle_limit"] = Exemption.NO_REPORTER
    for rule in exempt:
        own = {key: value for key, value in server.flavor.extra_specs.items() if key in RULES[rule]}
        keys = _without(keys, rule) | own
    return with_keys(server.flavor, keys), list(exempt.values())


def changes_running_limit(server: Server, flavor: Flavor) -> bool:
    """Return whether the flavor would move a deadline, on which the queue and reservations may have planned."""
    is_same = all(server.flavor.extra_specs.get(key) == flavor.extra_specs.get(key) for key in RULES["time_limit"])
    return has_limit(server) and not is_same


def spec_with(spec: RequestSpec, flavor: Flavor) -> RequestSpec:
    """Return the request with the flavor's rules. A server that holds only a part of its flavor has no time limit."""
    keys = keys_of(flavor)
    if spec.omitted is None:
        return replace(spec, flavor=with_keys(spec.flavor, keys))
    omitted = replace(spec.omitted, flavor=with_keys(spec.omitted.flavor, keys))
    return replace(spec, flavor=with_keys(spec.flavor, _without(keys, "time_limit")), omitted=omitted)


def _without(keys: Mapping[str, str], rule: str) -> dict[str, str]:
    return {key: value for key, value in keys.items() if key not in RULES[rule]}
