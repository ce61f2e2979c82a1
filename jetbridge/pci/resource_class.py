"""The Placement resource class of a PCI device, by Nova's naming rules."""

from __future__ import annotations

import re

import os_resource_classes

CUSTOM = "CUSTOM_"
PCI_CLASS = f"{CUSTOM}PCI_"
"""Prefix of the default class, which continues with the vendor id and the product id."""

STANDARD_CLASSES = frozenset(os_resource_classes.STANDARDS)
_FORBIDDEN = re.compile("[^A-Z0-9]+")


def resource_class_name(name: str | None, vendor_id: str | None, product_id: str | None) -> str:
    """Return the class for the ``resource_class`` of a device_spec line or alias, or the default class if it is empty.

    A name that begins with CUSTOM_ is kept, even if Placement would reject it.
    """
    if not name:
        return f"{PCI_CLASS}{vendor_id}_{product_id}".upper()
    upper = name.upper()
    return upper if upper in STANDARD_CLASSES else customised(upper)


def customised(upper: str) -> str:
    """Turn an upper-case name into the name of a custom class or trait."""
    return upper if upper.startswith(CUSTOM) else CUSTOM + _FORBIDDEN.sub("_", upper)
