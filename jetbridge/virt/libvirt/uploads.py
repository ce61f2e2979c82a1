"""Turns an uploaded file into a guest's qcow2 disk or a raw volume. No qcow2 metadata from outside reaches a guest."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any, BinaryIO

from jetbridge.errors import Invalid
from jetbridge.formats.archive import CHUNK
from jetbridge.model.upload import UploadedDisk
from jetbridge.virt.image_conversion import inspect_overlay
from jetbridge.virt.libvirt.disks import QcowDisks
from jetbridge.virt.libvirt.exports import block_node
from jetbridge.virt.ordered_qcow2 import OrderedQcow2
from jetbridge.virt.uploads import Incoming, Uploads
from jetbridge.virt.volume_folder import VolumeFolder

_ZEROS = bytes(CHUNK)


class QcowUploads(Uploads):
    """An ordered file needs one pass. Any other is stored, inspected and rewritten, which takes twice its space."""

    def __init__(self, disks: QcowDisks, volumes: VolumeFolder) -> None:
        super().__init__(disks, volumes)
        self._qcow = disks

    def _write(self, disk: UploadedDisk, incoming: Incoming, base: Path | None, staging: Path) -> Path:
        received, target = staging / "received", staging / "disk"
        with received.open("x+b") as file:
            ordered = _read_ordered_metadata(disk, incoming, file) if disk.disk_format == "qcow2" and not base else None
            if ordered is not None:
                disk.require_fit(ordered.virtual_size)
            if ordered is not None and disk.role == "volume":
                file.truncate(0)
                _unpack(ordered, incoming, target)
                return target
            incoming.copy_rest(file)
        if ordered is not None:
            return received
        self._convert(disk, incoming, received, base, target)
        return target

    def _convert(self, disk: UploadedDisk, incoming: Incoming, file: Path, base: Path | None, target: Path) -> None:
        node = _inspected(disk, file, disk.disk_format)
        if base is not None:
            node["backing"] = _inspected(disk, base, str(disk.base_format))
        source, disk_format = f"json:{json.dumps(node)}", disk.disk_format
        measured = self._qcow.qemu_img("measure", "--output=json", "-O", "qcow2", source, disk_format=disk_format)
        incoming.require_space(json.loads(measured)["required"])  # compressed clusters expand
        target_format = "raw" if disk.role == "volume" else "qcow2"
        self._qcow.qemu_img("convert", "-O", target_format, source, target, disk_format=disk_format)


def _read_ordered_metadata(disk: UploadedDisk, incoming: Incoming, file: BinaryIO) -> OrderedQcow2 | None:
    """Copy the start of the upload to ``file``. Return its layout if every byte is what Jetbridge would write."""

    def read(size: int) -> bytes:
        incoming.write(file, data := incoming.read(size))
        return data

    if (ordered := OrderedQcow2.guess(read, disk.size)) is None:
        return None
    file.seek(0)
    is_ours = all(file.read(len(expected)) == expected for expected in ordered.metadata())
    file.seek(0, os.SEEK_END)
    return ordered if is_ours else None


def _unpack(ordered: OrderedQcow2, incoming: Incoming, target: Path) -> None:
    """Write the data to a sparse raw file."""
    with target.open("xb") as file:
        for extent in ordered.extents:
            end = extent.start + extent.length
            for offset in range(extent.start, end, CHUNK):
                data = incoming.read(min(end - offset, CHUNK))
                if not _ZEROS.startswith(data):
                    file.seek(offset)
                    incoming.write(file, data)
        file.truncate(ordered.virtual_size)
    incoming.verify()


def _inspected(disk: UploadedDisk, file: Path, disk_format: str) -> dict[str, Any]:
    """Return QEMU's description of the file, with which it opens no other. Raw data is never interpreted."""
    if disk_format == "raw":
        disk.require_fit(file.stat().st_size)
        return block_node("raw", file)
    info = inspect_overlay(file)
    if "backing-filename" in info:
        raise Invalid("it has a backing file")
    disk.require_fit(info["virtual-size"])
    return {**block_node("qcow2", file), "backing": None}
