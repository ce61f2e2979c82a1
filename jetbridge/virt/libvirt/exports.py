"""Exports and imports of qcow2 disks."""

from __future__ import annotations

import json
from collections.abc import Callable, Sequence
from pathlib import Path, PurePath
from typing import Any
from uuid import uuid4

from jetbridge.errors import BuildAborted
from jetbridge.model.space import GIB
from jetbridge.virt.exports import DiskFile, Exports, Source
from jetbridge.virt.firmware import Firmware
from jetbridge.virt.libvirt.disks import QcowDisks
from jetbridge.virt.ordered_qcow2 import Extent, OrderedQcow2, raw_extents
from jetbridge.virt.storage import ImageFile, Progress


class QcowExports(Exports):
    def __init__(self, disks: QcowDisks, firmware: Firmware) -> None:
        super().__init__(disks, firmware)
        self._qcow = disks

    def _files_of_stopped_guest(self, source: Source, staging: Path) -> list[DiskFile]:
        """Send a guest's own disks as they are, and a volume without the holes of its raw file."""
        assert source.path is not None
        if source.volume is not None:
            self._qcow.qemu_img("info", "--force-share", source.path, disk_format="raw")  # regains access to the file
            ordered = OrderedQcow2(source.path.stat().st_size, raw_extents(source.path))
            return [DiskFile(source, source.path, "qcow2", ordered.virtual_size, ordered)]
        self._qcow.qemu_img("info", source.path)  # without --force-share, this fails while a guest has the disk open
        if (base := self._qcow.backing_of(source.path)) is None:
            return [self._file(source, source.path)]
        base_source = Source("base", "base", base.image)
        if base.disk_format == "qcow2":
            return [self._file(base_source, base.image), self._file(source, source.path)]
        return [DiskFile(base_source, base.image, "raw", base.image.stat().st_size), self._file(source, source.path)]

    def _files_of_running_guest(
        self, domain: str, sources: Sequence[Source], staging: Path, on_started: Callable[[], None], progress: Progress
    ) -> list[DiskFile]:
        copies = {each: staging / uuid4().hex for each in sources}
        targets = {each.volume.id if each.volume else str(each.path): copy for each, copy in copies.items()}
        self._qcow.back_up(domain, targets, on_started, progress)
        return [self._in_order(each, copy) for each, copy in copies.items()]

    def _write_imported_disk(self, image: ImageFile, disk: Path, target: Path, size_gb: int) -> Path:
        """Rewrite the image, so that no qcow2 metadata from outside reaches a running guest."""
        if image.disk_format != "qcow2":  # only then has its header been inspected
            raise BuildAborted(f"An imported disk has the format {image.disk_format}, but an export's are qcow2")
        source = {**_block_node("qcow2", image.path), "backing": None}
        options: tuple[str, ...] = ()
        if (size := self._qcow.virtual_size(Path(image.path))) > size_gb * GIB:
            raise BuildAborted(f"An imported disk has {size / GIB:g} GiB, but the flavor only {size_gb} GiB for it")
        if disk.exists() and (base := self._qcow.backing_of(disk)):
            source["backing"] = _block_node(base.disk_format, base.image)
            options = ("-B", str(base.image), "-F", base.disk_format)
        self._qcow.qemu_img("convert", "-O", "qcow2", *options, f"json:{json.dumps(source)}", target)
        return target

    def _in_order(self, source: Source, copy: Path) -> DiskFile:
        """Describe a standalone, uncompressed qcow2 file."""
        extents = json.loads(self._qcow.qemu_img("map", "--output=json", copy), object_hook=_data_extent)
        ordered = OrderedQcow2(self._qcow.virtual_size(copy), [each for each in extents if each])
        return DiskFile(source, copy, "qcow2", ordered.virtual_size, ordered)

    def _file(self, source: Source, path: Path) -> DiskFile:
        return DiskFile(source, path, "qcow2", self._qcow.virtual_size(path))


def _data_extent(mapped: dict[str, Any]) -> Extent | None:
    return Extent(mapped["start"], mapped["length"], mapped["offset"]) if mapped["data"] else None


def _block_node(disk_format: str, path: PurePath) -> dict[str, Any]:
    return {"driver": disk_format, "file": {"driver": "file", "filename": str(path)}}
