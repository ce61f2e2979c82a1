"""Exports and imports of simulated disks, as the raw images that their snapshots are."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from jetbridge.virt.exports import DiskFile, Exports, Source
from jetbridge.virt.simulated.disks import disk_from_image, write_image
from jetbridge.virt.storage import ImageFile, Progress


class SimulatedExports(Exports):
    def _of_stopped(self, source: Source, staging: Path) -> list[DiskFile]:
        assert source.path is not None
        write_image(source.path, staging / source.stem)
        return [DiskFile(source, staging / source.stem, "raw", self._disks.virtual_size(source.path))]

    def _of_running(
        self, domain: str, sources: Sequence[Source], staging: Path, begun: Callable[[], None], progress: Progress
    ) -> list[DiskFile]:
        files = [file for each in sources for file in self._of_stopped(each, staging)]
        begun()
        return files

    def _restored(self, image: ImageFile, disk: Path, target: Path, size_gb: int) -> Path:
        return disk_from_image(Path(image.path), target, size_gb)
