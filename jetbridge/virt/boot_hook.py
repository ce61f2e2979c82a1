"""The script that cloud-init runs as root at every boot, before the user data. It is the config drive's vendor data.

A cloud-config would not do: ``mounts`` or ``bootcmd`` in the user data would replace it.
"""

from __future__ import annotations

from collections.abc import Sequence

from jetbridge.model.share import mount_point


def vendor_data(parts: Sequence[str]) -> dict[str, str]:
    """Return the vendor data that runs these POSIX shell scripts in order. Empty parts are left out.

    Each runs in a subshell, so its failure, ``exit`` and variables do not affect the others. The boot waits for all.
    """
    blocks = [f"(\n{part.strip()}\n) || true" for part in parts if part.strip()]
    return {"cloud-init": "\n".join(["#cloud-boothook", "#!/bin/sh", *blocks, ""])} if blocks else {}


SHARE_LIST = "jetbridge/shares"
"""The file on the config drive that has the name of one share in each line."""

MOUNT_SHARES = f"""
drive=$(mktemp -d) && mount -t iso9660 -o ro LABEL=config-2 "$drive" || exit
names=$(cat "$drive/{SHARE_LIST}" 2>/dev/null)
umount "$drive" && rmdir "$drive"
for name in $names; do
    mkdir -p "{mount_point("$name")}" && mount -t virtiofs "$name" "{mount_point("$name")}"
done
"""
"""The part that mounts the shares. It reads the drive, because cloud-init keeps the hook of a guest's first boot."""
