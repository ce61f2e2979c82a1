"""Describes the aliases and filters of Nova and of Jetbridge in one form, so that an import can compare them."""

from __future__ import annotations

from collections.abc import Iterable

from jetbridge.pci.request import Alias, AliasTable
from jetbridge.views.nova_import import ImportAlias, ImportRules


def import_alias(alias: Alias) -> ImportAlias:
    return {"numa_policy": alias.numa_policy.value, "properties": [dict(each) for each in alias.properties]}


def import_rules(aliases: AliasTable, filters: Iterable[str], *, pci_in_placement: bool) -> ImportRules:
    return {
        "aliases": {name: import_alias(alias) for name, alias in aliases.items()},
        "pci_in_placement": pci_in_placement,
        "filters": list(filters),
    }
