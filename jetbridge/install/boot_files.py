"""Installs and removes the files that bind cards to vfio-pci while the host boots.

packaging/debian/postrm removes the same files.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from jetbridge.errors import Invalid, JetbridgeError
from jetbridge.files import durable
from jetbridge.install.machine import make_folder
from jetbridge.pci.binding import Card
from jetbridge.virt.host_boot import initramfs
from jetbridge.virt.host_boot.script import (
    DRACUT_MODULE,
    EARLIER_MODULES,
    HEADING,
    SCRIPT,
    UNFINISHED,
    cards_in,
    dracut_module_text,
    script_text,
)
from jetbridge.virt.libvirt.files import LocalHostFiles

GRUB = Path("etc/default/grub.d/zz-jetbridge-iommu.cfg")
NVLINK = Path("etc/jetbridge/nvlink.json")
"""What NVML reported while it could still see the cards."""
IOMMU_ARGUMENT = "intel_iommu=on"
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
        self._files = LocalHostFiles(root)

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
        names = (SCRIPT, DRACUT_MODULE, GRUB, NVLINK, EARLIER_MODULES, UNFINISHED)
        return [self.root / each for each in names if (self.root / each).exists()]

    def is_current(self, binding: Binding) -> bool:
        """Return whether the files already say this."""
        if any((self.root / each).exists() for each in (UNFINISHED, EARLIER_MODULES)):
            return False
        wanted = {SCRIPT: script_text(binding.cards), DRACUT_MODULE: dracut_module_text()}
        if binding.turns_iommu_on:
            wanted[GRUB] = _GRUB_TEXT
        paths = {self.root / name: text for name, text in wanted.items()}
        return all(path.exists() and path.read_text(errors="replace") == text for path, text in paths.items())

    def require_writable(self) -> None:
        """Raise ``Invalid`` if the initramfs could not be rebuilt."""
        if initramfs.is_boot_read_only(self._files):
            raise Invalid(
                "Nothing was changed: /boot is mounted read-only, so the initramfs cannot be rebuilt."
                " Run `mount -o remount,rw /boot`, and repeat the command"
            )

    def commands(self, binding: Binding) -> list[str]:
        """Return the commands that ``change`` runs."""
        commands = initramfs.rebuild_commands(self._files)
        if binding.turns_iommu_on or (self.root / GRUB).exists():
            commands.insert(0, UPDATE_GRUB)
        return [" ".join(each) for each in commands]

    def prepare_for_dracut(self) -> None:
        """Add dracut's module to a binding of an earlier release, while initramfs-tools still builds the images.

        That changes no boot yet. Once dracut builds them, only `jetbridge bind` may, and `doctor` says so.
        """
        if self.read().cards and initramfs.has_initramfs_tools(self._files):
            self.write(DRACUT_MODULE, dracut_module_text(), 0o755)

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
        new = path.with_name(f"{path.name}~")  # initramfs-tools, dracut and GRUB all ignore this name
        new.write_text(text)
        new.chmod(mode)
        durable.sync(new)
        new.replace(path)
        durable.sync(path.parent)

    def _install(self, binding: Binding) -> None:
        self.write(UNFINISHED, "Repeat `jetbridge bind`, or `jetbridge bind --undo`.\n")
        if binding.cards:
            self.write(SCRIPT, script_text(binding.cards), 0o755)
            self.write(DRACUT_MODULE, dracut_module_text(), 0o755)
        else:
            self._remove_dracut_module()
            (self.root / SCRIPT).unlink(missing_ok=True)
        if binding.turns_iommu_on:
            self.write(GRUB, _GRUB_TEXT)
            self._run(UPDATE_GRUB)
        elif (self.root / GRUB).exists():
            self.write(GRUB, HEADING)  # the file stays until GRUB's menu has lost the argument
            self._run(UPDATE_GRUB)
            (self.root / GRUB).unlink()
        for command in initramfs.rebuild_commands(self._files):
            self._run(command)
        if not binding.cards:
            (self.root / NVLINK).unlink(missing_ok=True)
        (self.root / EARLIER_MODULES).unlink(missing_ok=True)
        (self.root / UNFINISHED).unlink()

    def _remove_dracut_module(self) -> None:
        (self.root / DRACUT_MODULE).unlink(missing_ok=True)
        with suppress(OSError):  # the folders above it stay if dracut is installed
            for folder in DRACUT_MODULE.parents[:3]:
                (self.root / folder).rmdir()

    def _run(self, command: Sequence[str]) -> None:
        search_path = f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin"
        # The undo must also work on a machine that has since replaced GRUB or its initramfs tool.
        if self.root != Path("/") or shutil.which(command[0], path=search_path) is None:
            return
        environment = {**os.environ, "PATH": search_path}
        # Its progress goes to standard error, which keeps --json clean.
        if code := subprocess.run(command, stdin=subprocess.DEVNULL, stdout=2, env=environment, check=False).returncode:
            raise JetbridgeError(f"`{' '.join(command)}` ended with status {code}")
