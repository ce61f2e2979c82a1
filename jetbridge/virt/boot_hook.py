"""The script that cloud-init runs as root at every boot, before the user data. It is the config drive's vendor data.

A cloud-config would not do: ``mounts`` or ``bootcmd`` in the user data would replace it.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from jetbridge.model.share import mount_point


def vendor_data(parts: Sequence[str], cloud_config: str = "") -> dict[str, Any]:
    """Return the vendor data that runs these POSIX shell scripts in order. Empty parts are left out.

    Each runs in a subshell, so its failure, ``exit`` and variables do not affect the others. The boot waits for all.
    ``cloud_config`` overrides the image's settings, and the user data overrides it.
    """
    blocks = [f"(\n{part.strip()}\n) || true" for part in parts if part.strip()]
    hook = "\n".join(["#cloud-boothook", "#!/bin/sh", *blocks, ""])
    if cloud_config:
        return {"cloud-init": [hook, f"#cloud-config\n{cloud_config}\n"]}
    return {"cloud-init": hook} if blocks else {}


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

NO_LOOPBACK_NAME = "manage_etc_hosts: false"
"""The cloud-config of a guest on the routed network. Debian's images would write its name to /etc/hosts at 127.0.1.1."""

OWN_NAME = r"""
stale='^[[:space:]]*127\.0\.1\.1[[:space:]]|# jetbridge$'
! grep -Eq "$stale" /etc/hosts || sed -Ei "/$stale/d" /etc/hosts
name=$(uname -n)
! timeout 5 getent ahostsv4 "$name" >/dev/null || exit
address=$(ip -4 -o address show scope global | awk '{ sub("/.*", "", $4); print $4; exit }')
sed -i '$a\' /etc/hosts
echo "${address:-127.0.1.1} $name # jetbridge" >>/etc/hosts
"""
"""The part that makes the guest's own name give its address.

A snapshot has the 127.0.1.1 line of the server that it was taken from. DNS lacks the name if the host's agent is of an
earlier release, or if the guest has chosen its own name or resolver.
"""
