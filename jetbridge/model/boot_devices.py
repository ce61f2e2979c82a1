"""Names the kinds of device with which a guest boots. Its first boot with other kinds may install a driver. Pure."""

from __future__ import annotations

import hashlib
import re

from jetbridge.model.flavor import Flavor

_RESOURCE = re.compile(r"resources[^:]*:(.+)")


def boot_devices(flavor: Flavor) -> str:
    """Return a key that is equal for flavors with the same kinds of device, in any number."""
    specs = flavor.extra_specs
    aliases = {each.partition(":")[0].strip() for each in specs.get("pci_passthrough:alias", "").split(",")}
    classes = {match[1] for key in specs if (match := _RESOURCE.fullmatch(key))}
    kinds = sorted(aliases), sorted(classes), specs.get("accel:device_profile")
    return hashlib.sha256(repr(kinds).encode()).hexdigest()[:16]
