"""Tells the name of the account that an image gives a server's SSH key to. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping

_PLAIN = re.compile(r"\w[\w.-]{0,31}", re.ASCII)
_ACCOUNTS = {
    "debian": ("debian", "bullseye", "bookworm", "trixie", "forky"),
    "ubuntu": ("ubuntu", "focal", "jammy", "noble", "resolute"),
    "fedora": ("fedora",),
    "rocky": ("rocky", "rockylinux"),
    "almalinux": ("almalinux", "alma"),
    "cloud-user": ("centos", "rhel"),
    "opensuse": ("opensuse",),
    "arch": ("arch", "archlinux"),
    "alpine": ("alpine",),
    "freebsd": ("freebsd",),
    "cirros": ("cirros",),
}
"""The default user of each distribution's cloud images, and the words that name the distribution."""


def plain_name(name: str | None) -> str | None:
    """Return only a plain account name, because it goes into commands and another project may own the image."""
    return name if name and _PLAIN.fullmatch(name) else None


def of_properties(properties: Mapping[str, str]) -> str | None:
    return plain_name(properties.get("os_admin_user")) or of_name(properties.get("os_distro"))


def of_name(text: str | None) -> str | None:
    """Return the default user of the one distribution that a text such as ``noble-server-cloudimg-amd64`` names."""
    words = set(re.findall("[a-z]+", (text or "").lower()))
    found = [account for account, names in _ACCOUNTS.items() if words.intersection(names)]
    return found[0] if len(found) == 1 else None
