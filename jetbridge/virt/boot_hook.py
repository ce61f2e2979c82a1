"""The script that cloud-init runs as root at every boot, before the user data. It is the config drive's vendor data.

A cloud-config would not do: ``mounts`` or ``bootcmd`` in the user data would replace it.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence

from jetbridge.model.share import mount_point


def vendor_data(parts: Sequence[str]) -> dict[str, str]:
    """Return the vendor data that runs these POSIX shell scripts in order. Empty parts are left out.

    Each runs in a subshell, so its failure, ``exit`` and variables do not affect the others. The boot waits for all.
    """
    blocks = [f"(\n{part.strip()}\n) || true" for part in parts if part.strip()]
    return {"cloud-init": "\n".join(["#cloud-boothook", "#!/bin/sh", *blocks, ""])} if blocks else {}


def mount_shares(names: Sequence[str]) -> str:
    """Return the part that mounts the shares."""
    folders = {shlex.quote(name): shlex.quote(mount_point(name)) for name in names}
    return "\n".join(f"mkdir -p {folder} && mount -t virtiofs {tag} {folder}" for tag, folder in folders.items())
