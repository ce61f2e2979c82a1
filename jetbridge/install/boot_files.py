"""Installs and removes the files that bind cards to vfio-pci while the host boots.

packaging/debian/postrm removes the same files.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from jetbridge.errors import JetbridgeError
from jetbridge.files import durable
from jetbridge.install.machine import make_folder
from jetbridge.pci.binding import Card
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.host_boot.script import EARLIER_MODULES, HEADING, SCRIPT, UNFINISHED, cards_in, script_text

GRUB = Path("etc/default/grub.d/zz-jetbridge-iommu.cfg")
NVLINK = Path("etc/jetbridge/nvlink.json")
"""What NVML reported while it could still see the cards."""
IOMMU_ARGUMENT = "intel_iommu=on"
UPDATE_INITRAMFS = ("update-initramfs", "-u", "-k", "all")
UPDATE_GRUB = ("update-grub",)

# The recovery entries do not get GRUB_CMDLINE_LINUX_DEFAULT.
_GRUB_TEXT = f'{HEADING}GRUB_CMDLINE_LINUX_DEFAULT="$GRUB_CMDLINE_LINUX_DEFAULT {IOMMU_ARGUMENT}"\n'


@dataclass(frozen=True)
class Binding:
    """What the boot files say. Without cards, there are none."""

    cards: Sequence[Card] = ()
    turns_iommu_on: bool = False


class BootFiles:
    """The boot files below ``root``. The initramfs and GRUB's menu are rebuilt only if ``root`` is /."""

    def __init__(self, root: Path) -> None:
        self.root = root

    def read(self) -> Binding:
        script = self.root / SCRIPT
        text = script.read_text(errors="replace") if script.exists() else ""
        return Binding(cards_in(text), (self.root / GRUB).exists())

    def recorded_nvlink(self) -> tuple[list[list[str]], dict[int, str]] | None:
        """Return what ``read_nvlink`` returned before the cards were bound, or None."""
        with suppress(OSError, ValueError):
            groups, modules = json.loads((self.root / NVLINK).read_text())
            return groups, {int(number): address for number, address in modules.items()}
        return None

    def existing(self) -> list[Path]:
        names = (SCRIPT, GRUB, NVLINK, EARLIER_MODULES, UNFINISHED)
        return [self.root / each for each in names if (self.root / each).exists()]

    def is_current(self, binding: Binding) -> bool:
        """Return whether the files already say this."""
        if any((self.root / each).exists() for each in (UNFINISHED, EARLIER_MODULES)):
            return False
        wanted = {SCRIPT: script_text(binding.cards)}
        if binding.turns_iommu_on:
            wanted[GRUB] = _GRUB_TEXT
        paths = {self.root / name: text for name, text in wanted.items()}
        return all(path.exists() and path.read_text(errors="replace") == text for path, text in paths.items())

    def commands(self, binding: Binding) -> list[str]:
        """Return the commands that ``change`` runs."""
        has_argument = binding.turns_iommu_on or (self.root / GRUB).exists()
        return [" ".join(each) for each in (*([UPDATE_GRUB] if has_argument else []), UPDATE_INITRAMFS)]

    def change(self, binding: Binding) -> None:
        """Make the next boot follow ``binding``. After a failure, restore what was there and raise its error."""
        before = self.read()
        try:
            self._install(binding)
        except (JetbridgeError, OSError):
            if binding.cards:  # a failed undo is repeated, not undone
                with suppress(JetbridgeError, OSError):
                    self._install(before)
            raise

    def write(self, name: Path, text: str, mode: int = 0o644) -> None:
        path = self.root / name
        make_folder(path.parent)
        new = path.with_name(f"{path.name}~")  # initramfs-tools, systemd and GRUB all ignore this name
        new.write_text(text)
        new.chmod(mode)
        durable.sync(new)
        new.replace(path)
        durable.sync(path.parent)

    def _install(self, binding: Binding) -> None:
        self.write(UNFINISHED, "Repeat `jetbridge bind`, or `jetbridge bind --undo`.\n")
        if binding.cards:
            self.write(SCRIPT, script_text(binding.cards), 0o755)
        else:
            (self.root / SCRIPT).unlink(missing_ok=True)
        if binding.turns_iommu_on:
            self.write(GRUB, _GRUB_TEXT)
            self._run(UPDATE_GRUB)
        elif (self.root / GRUB).exists():
            self.write(GRUB, HEADING)  # the file stays until GRUB's menu has lost the argument
            self._run(UPDATE_GRUB)
            (self.root / GRUB).unlink()
        self._run(UPDATE_INITRAMFS)
        if not binding.cards:
            (self.root / NVLINK).unlink(missing_ok=True)
        (self.root / EARLIER_MODULES).unlink(missing_ok=True)
        (self.root / UNFINISHED).unlink()

    def _run(self, command: Sequence[str]) -> None:
        search_path = f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin"
        # The undo must also work on a machine that has since replaced GRUB or initramfs-tools.
        if self.root != Path("/") or shutil.which(command[0], path=search_path) is None:
            return
        environment = {**os.environ, "PATH": search_path}
        # Its progress goes to standard error, which keeps --json clean.
        if code := subprocess.run(command, stdin=subprocess.DEVNULL, stdout=2, env=environment, check=False).returncode:
            raise JetbridgeError(f"`{' '.join(command)}` ended with status {code}")


def has_initramfs_tools(files: HostFiles) -> bool:
    """Return whether ``update-initramfs`` puts the script into the initramfs. dracut has a command of that name too."""
    configuration = files.read_text("/etc/initramfs-tools/update-initramfs.conf") or ""
    return (
        "mkinitramfs" in (files.read_text("/usr/sbin/update-initramfs") or "")
        and not re.search(r"""^\s*update_initramfs=["']?no""", configuration, re.MULTILINE)
        and any(name.startswith("initrd.img-") for name in files.list_dir("/boot"))
    )
