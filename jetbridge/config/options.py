"""Looks up options by the names that operators write.

Names, types and defaults follow nova.conf where Nova has the option. The ``*_options`` modules declare them.
"""

from __future__ import annotations

import difflib
from collections.abc import Iterable, Mapping
from functools import cache

from jetbridge.config import auth_options, neutron_options, process_options
from jetbridge.config.setting import Setting, settings_of
from jetbridge.config.settings import Settings

SETTINGS = settings_of(Settings)

SECTIONS_WITHOUT_OPTIONS_YET: tuple[str, ...] = ()
"""Sections of features that this version lacks. Their options have no effect."""

CONFIG_FILE_ONLY_SECTIONS = (
    auth_options.KEYSTONE,
    "database",
    "cyborg",
    "placement",
    "neutron",
    "glance",
    "cinder",
    process_options.SECTION,
)
"""Sections that fleet files must not set, and that Jetbridge never suggests copying from another system's file."""

PER_HOST_OPTIONS = frozenset({("neutron", "physnets")})
"""Options in those sections that a fleet file may still set, because they describe a host, not a service."""

AGENT_FIELDS = frozenset(setting.field for setting in SETTINGS if setting.read_by_agent)
"""The ``Settings`` fields that agents read. A fleet reload applies them, while other fields need a restart."""

# Nova's options that are accepted and have no effect.
NO_EFFECT_YET = (
    frozenset({("scheduler", "max_placement_results"), ("DEFAULT", "migrate_max_retries")}) | neutron_options.NO_EFFECT
)


@cache
def _by_name() -> Mapping[tuple[str, str], Setting]:
    return {(setting.group, setting.name): setting for setting in SETTINGS}


@cache
def _by_old_name() -> Mapping[tuple[str, str], Setting]:
    return {(str(old.group), str(old.name)): setting for setting in SETTINGS for old in setting.option.deprecated_opts}


def groups() -> tuple[str, ...]:
    """Return the sections that have options."""
    return tuple(dict.fromkeys(setting.group for setting in SETTINGS))


def lookup(group: str, name: str) -> Setting | None:
    return _by_name().get((group, name))


def lookup_old(group: str, name: str) -> Setting | None:
    """Look up an option by a deprecated name."""
    return _by_old_name().get((group, name))


def nearest(word: str, known: Iterable[str], cutoff: float = 0.65) -> str | None:
    """Return the most similar known word, if any. A ``cutoff`` of 1 requires an exact match."""
    found = difflib.get_close_matches(word, list(known), n=1, cutoff=cutoff)
    return found[0] if found else None


def nearest_option(group: str, name: str, cutoff: float = 0.65) -> str | None:
    """Suggest an option as ``[section]name``: a similar name in this section, or the same name in another."""
    in_section = nearest(name, (setting.name for setting in SETTINGS if setting.group == group), cutoff)
    if in_section is not None:
        return f"[{group}]{in_section}"
    elsewhere = [setting.label for setting in SETTINGS if setting.name == name]
    return elsewhere[0] if elsewhere else None
