"""QEMU's machine types. Distributions name their own versions, such as pc-i440fx-rhel7.6.0 and pc-q35-jammy."""

from __future__ import annotations

from collections.abc import Collection

ARCHITECTURES = {"pc": "x86_64", "q35": "x86_64", "virt": "aarch64", "pseries": "ppc64", "s390": "s390x"}
"""By family: how the name of the host's architecture starts."""


def family_of(machine: str) -> str:
    """Return the type without its version. Every host has ``pc``, ``q35`` or ``virt`` as a name for its newest one."""
    return "q35" if "q35" in machine else machine.partition("-")[0]


def nearest_offered(machine: str, offered: Collection[str]) -> str:
    """Return the type, or else the host's newest version of it, which has the same chipset and buses."""
    family = family_of(machine)
    return family if machine not in offered and family in offered else machine
