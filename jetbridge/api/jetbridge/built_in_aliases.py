"""Offers a built-in alias for each device model that no configured alias selects."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from jetbridge.api.health import flavor_review
from jetbridge.api.services import ApiServices
from jetbridge.formats.pci_ids import product_name
from jetbridge.pci.alias import SUFFIXES, built_in_alias
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import Alias, AliasTable


def with_built_in(services: ApiServices, pools: Iterable[Pool]) -> AliasTable:
    """Return the configured aliases, followed by the built-in ones that these devices need."""
    of_model: dict[tuple[str, str, str], list[Pool]] = {}
    for pool in pools:
        if pool.dev_type in SUFFIXES:
            of_model.setdefault((pool.vendor_id, pool.product_id, pool.dev_type), []).append(pool)
    aliases = dict(services.aliases)
    for model, found in sorted(of_model.items()):
        alias = built_in_alias(*model)
        if selects(services, alias, found) and not any(selects(services, each, found) for each in aliases.values()):
            aliases.setdefault(alias.name, alias)
    return aliases


def selects(services: ApiServices, alias: Alias, pools: Sequence[Pool]) -> bool:
    return flavor_review.selects(alias, pools, in_placement=services.settings.pci_in_placement)


def readable_name(built_in: Alias) -> str:
    """Replace the IDs in the alias's name with the product's name, as in tesla-t4-pf."""
    vendor, product, *suffix = built_in.name.split("-")
    return "-".join([*re.findall("[a-z0-9]+", product_name(vendor, product).lower()), *suffix])
