"""Exports and imports of qcow2 disks."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing
from pathlib import Path, PurePath
from typing import Any
from uuid import uuid4

from jetbridge.errors import BuildAborted, NotSupported
from jetbridge.formats.archive import Member
from jetbridge.model.space import GIB
from jetbridge.virt.exports import DiskFile, ExportRequest, Exports, OpenFile, Source, while_unchanged
from jetbridge.virt.firmware import Firmware
from jetbridge.virt.helper import Helper
from jetbridge.virt.libvirt.disks import QcowDisks
from jetbridge.virt.libvirt.nbd_disks import NbdDisk, load_binding
from jetbridge.virt.libvirt.pull_backup import PullBackup
from jetbridge.virt.libvirt.session import Session
from jetbridge.virt.ordered_qcow2 import Extent, OrderedQcow2, raw_extents
from jetbridge.virt.storage import ImageFile, Progress
from jetbridge.virt.volume_folder import VolumeFolder


class QcowExports(Exports):
    def __init__(
        self, disks: QcowDisks, volumes: VolumeFolder, firmware: Firmware, session: Session, helper: Helper | None
    ) -> None:
        super().__init__(disks, firmware)
        self._qcow, self._volumes, self._session, self._helper = disks, volumes, session, helper

    def _can_stream(self) -> bool:
        try:
            load_binding()
        except NotSupported:
            return False
        return True

    def _stream_stopped_guest(self, source: Source, opened: ExitStack, progress: Progress) -> OpenFile:
        assert source.path is not None
        if source.volume is not None:
            return self._volume_file(source, source.path).open(opened)
        self._qcow.qemu_img("info", source.path)  # without --force-share, this fails while a guest has the disk open
        disk = opened.enter_context(closing(NbdDisk.of_qcow2(source.path)))
        member, data = _streamed(source, disk, progress)
        return member, while_unchanged(source.path, data, opened)

    def _stream_running_guest(
        self,
        request: ExportRequest,
        sources: Sequence[Source],
        min_free_mb: int | None,
        opened: ExitStack,
        on_started: Callable[[], None],
        progress: Progress,
    ) -> list[OpenFile]:
        load_binding()
        with ExitStack() as folders:
            # After a crash, this folder tells that the guest may have a backup job, so it exists even if empty.
            own = folders.enter_context(self._disks.staging(self._disks.root_disk(request.folder), "reading the disks"))
            scratch = {}
            for each in sources:
                is_local_volume = each.volume is not None and each.path is not None
                folder = folders.enter_context(self._volumes.scratch_folder(each.key)) if is_local_volume else own
                scratch[each.key] = folder / uuid4().hex
            backup = PullBackup(self._session, str(request.domain), scratch, min_free_mb, folders.pop_all())
        opened.callback(backup.close)
        backup.begin(self._qcow, self._helper)
        on_started()
        files = [_streamed(each, backup.disks[each.key], progress) for each in sources]
        return [(member, _explained(data, backup)) for member, data in files]

    def _files_of_stopped_guest(self, source: Source, staging: Path) -> list[DiskFile]:
        """Send a guest's own disks as they are, and a volume without the holes of its raw file."""
        assert source.path is not None
        if source.volume is not None:
            return [self._volume_file(source, source.path)]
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
        self._qcow.back_up(domain, {each.key: copy for each, copy in copies.items()}, on_started, progress)
        return [self._in_order(each, copy) for each, copy in copies.items()]

    def _write_imported_disk(self, image: ImageFile, disk: Path, target: Path, size_gb: int) -> Path:
        """Rewrite the image, so that no qcow2 metadata from outside reaches a running guest."""
        if image.disk_format != "qcow2":  # only then has its header been inspected
            raise BuildAborted(f"An imported disk has the format {image.disk_format}, but an export's are qcow2")
        source = {**block_node("qcow2", image.path), "backing": None}
        options: tuple[str, ...] = ()
        if (size := self._qcow.virtual_size(Path(image.path))) > size_gb * GIB:
            raise BuildAborted(f"An imported disk has {size / GIB:g} GiB, but the flavor only {size_gb} GiB for it")
        if disk.exists() and (base := self._qcow.backing_of(disk)):
            source["backing"] = block_node(base.disk_format, base.image)
            options = ("-B", str(base.image), "-F", base.disk_format)
        self._qcow.qemu_img("convert", "-O", "qcow2", *options, f"json:{json.dumps(source)}", target)
        return target

    def _volume_file(self, source: Source, path: Path) -> DiskFile:
        self._qcow.qemu_img("info", "--force-share", path, disk_format="raw")  # regains access to the file
        ordered = OrderedQcow2(path.stat().st_size, raw_extents(path))
        return DiskFile(source, path, "qcow2", ordered.virtual_size, ordered)

    def _in_order(self, source: Source, copy: Path) -> DiskFile:
        """Describe a standalone, uncompressed qcow2 file."""
        extents = json.loads(self._qcow.qemu_img("map", "--output=json", copy), object_hook=_data_extent)
        ordered = OrderedQcow2(self._qcow.virtual_size(copy), [each for each in extents if each])
        return DiskFile(source, copy, "qcow2", ordered.virtual_size, ordered)

    def _file(self, source: Source, path: Path) -> DiskFile:
        return DiskFile(source, path, "qcow2", self._qcow.virtual_size(path))


def _streamed(source: Source, disk: NbdDisk, progress: Progress) -> tuple[Member, Iterator[bytes]]:
    ordered = OrderedQcow2(disk.size, disk.extents(progress))
    return source.member("qcow2", ordered.size, disk.size), ordered.chunks(disk)


def _explained(data: Iterator[bytes], backup: PullBackup) -> Iterator[bytes]:
    try:
        yield from data
    except OSError as error:
        unknown = f"the guest stopped, its devices changed, or its disk failed ({error})"
        raise OSError(backup.shortage or unknown) from None


def _data_extent(mapped: dict[str, Any]) -> Extent | None:
    return Extent(mapped["start"], mapped["length"], mapped["offset"]) if mapped["data"] else None


def block_node(disk_format: str, path: PurePath) -> dict[str, Any]:
    return {"driver": disk_format, "file": {"driver": "file", "filename": str(path)}}
