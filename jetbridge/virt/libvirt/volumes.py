"""Volumes as sparse raw files. Their content is never inspected, because a guest can write any header into them."""

from __future__ import annotations

import json
import os
from pathlib import Path
from uuid import uuid4

from jetbridge.formats.boot_loaders import boot_loaders
from jetbridge.model.firmware import BootLoaders
from jetbridge.model.space import GIB, size_text
from jetbridge.virt.libvirt.disks import QcowDisks
from jetbridge.virt.storage import ImageFile, Progress
from jetbridge.virt.volume_folder import VolumeFolder


class RawVolumes(VolumeFolder):
    def __init__(self, disks: QcowDisks, configured: Path | None) -> None:
        super().__init__(disks.folders, configured)
        self._disks = disks

    def boot_loaders(self, volume_id: str) -> BootLoaders:
        file = self.path(volume_id)
        with self._errors(f"inspecting volume {volume_id}"):
            self._regain_access(file)
            return boot_loaders((file, "raw"))

    def _size(self, file: Path) -> int:
        return file.stat().st_size

    def _regain_access(self, file: Path) -> None:
        self._disks.qemu_img("info", file, disk_format="raw")

    def _create(self, file: Path, size_gb: int, image: ImageFile | None) -> None:
        file.touch(0o600)
        if image is not None:
            source, disk_format = str(image.path), "qcow2" if image.disk_format == "qcow2" else "raw"
            info = self._disks.qemu_img("info", "--force-share", "--output=json", source, disk_format=disk_format)
            if (size := json.loads(info)["virtual-size"]) > size_gb * GIB:
                reason = f"the image needs {size_text(size)}. Choose a size of at least {-(-size // GIB)}"
                raise self._error(f"creating a volume of {size_gb} GiB", reason)
            self._disks.qemu_img("convert", "-O", "raw", source, file, disk_format=disk_format)
        os.truncate(file, size_gb * GIB)

    def _copy(self, source: Path, file: Path, domain: str | None, progress: Progress) -> None:
        if domain is None:
            self._disks.qemu_img("convert", "-O", "raw", source, file, disk_format="raw")
            return
        backup = file.with_name(uuid4().hex)
        self._disks.back_up(domain, {str(source): backup}, progress=progress)
        file.touch(0o600)
        self._disks.qemu_img("convert", "-O", "raw", backup, file)

    def _as_image(self, source: Path, spare: Path, disk_format: str) -> tuple[Path, str]:
        if disk_format == "raw":
            self._regain_access(source)
            return source, "raw"
        self._disks.qemu_img("convert", "-O", "qcow2", source, spare, disk_format="raw")
        return spare, "qcow2"

    def _grow(self, file: Path, size_gb: int) -> None:
        self._disks.qemu_img("resize", file, f"{size_gb}G", disk_format="raw")
