"""Product names of PCI devices, such as "Tesla T4", from the built-in table or the system's ``pci.ids``."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import cache
from pathlib import Path

from jetbridge.pci.names import PRODUCTS

PCI_IDS = (Path("/usr/share/misc/pci.ids"), Path("/usr/share/hwdata/pci.ids"))
"""Locations of the PCI ID database on Debian and on Fedora."""

_MARKETING_NAME = re.compile(r"\[([^\[\]]+)\]$")
_PRODUCT_LINE = re.compile(r"\t([0-9a-f]{4})\s+(\S.*)")


def product_name(vendor_id: str, product_id: str) -> str:
    """Return the short name of a product, or ``vendor:product`` if it is unknown."""
    built_in = PRODUCTS.get((vendor_id, product_id))
    name = built_in[0] if built_in else _system_products(vendor_id).get(product_id)
    if name is None:
        return f"{vendor_id}:{product_id}"
    marketed = _MARKETING_NAME.search(name)  # "TU104GL [Tesla T4]" starts with the name of the chip
    return marketed[1] if marketed else name


def parse_products(lines: Iterable[str], vendor_id: str) -> dict[str, str]:
    """Return one vendor's product names by id, from lines in the format of pci.ids(5)."""
    products: dict[str, str] = {}
    in_vendor = False
    for line in lines:
        if line[:1].isalnum():
            in_vendor = line.startswith(f"{vendor_id} ")
        elif in_vendor and (product := _PRODUCT_LINE.match(line)):
            products[product[1]] = product[2].strip()
    return products


@cache
def _system_products(vendor_id: str) -> Mapping[str, str]:
    for path in PCI_IDS:
        try:
            with path.open(encoding="utf-8-sig", errors="replace") as lines:
                return parse_products(lines, vendor_id)
        except OSError:
            continue
    return {}
