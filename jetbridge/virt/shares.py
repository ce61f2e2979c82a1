"""The interface to the host folders that guests mount through virtiofs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Protocol

from jetbridge.virt.virtiofsd import READ_ONLY, WRITABLE

LAUNCHERS = {False: f"/etc/libvirt/hooks/{READ_ONLY}", True: f"/etc/libvirt/hooks/{WRITABLE}"}
"""The copies of ``virtiofsd.py``, by whether the share is writable.

libvirtd's AppArmor profile lets it run an administrator's programs from this folder. It does not take these for hooks.
"""


class SharedFolders(Protocol):
    def problems(self, paths: Mapping[str, str]) -> Mapping[str, str]:
        """Return "CAUSE. FIX" for each share that a guest could not get. Both mappings are by the share's name."""

    def prepare(self) -> None:
        """Install the launchers, if they are missing or outdated. Raises ``HypervisorError``."""
