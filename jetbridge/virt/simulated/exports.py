"""Exports and imports of simulated disks, as the raw images that their snapshots are."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from jetbridge.virt.exports import DiskFile, Exports, Source
from jetbridge.virt.simulated.disks import disk_from_image, write_image
from jetbridge.virt.storage import ImageFile, Progress


class SimulatedExports(Exports):
    def _files_of_stopped_guest(self, source: Source, staging: Path) -> list[DiskFile]:
        assert source.path is not None
        write_image(source.path, staging / source.stem)
        return [DiskFile(source, staging / source.stem, "raw", self._disks.virtual_size(source.path))]

    def _files_of_running_guest(
        self, domain: str, sources: Sequence[Source], staging: Path, on_started: Callable[[], None], progress: Progress
    ) -> list[DiskFile]:
        files = [file for each in sources for file in self._files_of_stopped_guest(each, staging)]
        on_started()
        return files

    def _write_imported_disk(self, image: ImageFile, disk: Path, target: Path, size_gb: int) -> Path:
        return disk_from_image(Path(image.path), target, size_gb)
