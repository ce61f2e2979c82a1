"""Finds the image properties without which a flavor cannot boot, to judge a flavor when there is no image."""

from __future__ import annotations

from itertools import combinations

from jetbridge.errors import JetbridgeError
from jetbridge.extra_specs.resolve import guest_settings
from jetbridge.model.flavor import Flavor
from jetbridge.numa.request import guest_topology

_EXAMPLES = {
    "hw_firmware_type": "uefi",
    "hw_tpm_version": "2.0",
    "hw_maxphysaddr_bits": "40",
    "hw_cpu_policy": "dedicated",
    "hw_cpu_realtime_mask": "^0",
}
"""The settings that other flavor keys depend on, and that an image may give."""


def needed_properties(flavor: Flavor) -> dict[str, str]:
    """Return the fewest properties that complete the flavor's keys. They override none of them.

    The result is empty if the flavor needs none, and also if none would help.
    """
    specs, examples = flavor.extra_specs, dict(_EXAMPLES)
    if nodes := sum(key.startswith("hw:numa_cpus.") for key in specs):
        examples["hw_numa_nodes"] = str(nodes)
    unset = [(name, value) for name, value in examples.items() if name.replace("_", ":", 1) not in specs]
    choices = (dict(chosen) for size in range(len(unset) + 1) for chosen in combinations(unset, size))
    return next((properties for properties in choices if _is_complete(flavor, properties)), {})


def _is_complete(flavor: Flavor, properties: dict[str, str]) -> bool:
    try:
        guest_settings(flavor, properties)
        guest_topology(flavor.vcpus, flavor.memory_mb, flavor.extra_specs, properties)
    except JetbridgeError:
        return False
    return True
