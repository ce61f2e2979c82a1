"""Free space on a file system, and the reserve that uploads and copies must leave."""

from __future__ import annotations

from dataclasses import dataclass

from jetbridge.sentences.message import own, worded

MIB, GIB = 1024**2, 1024**3

DEFAULT_RESERVE_PERCENT = 5
MAX_DEFAULT_RESERVE = 5 * GIB


@dataclass(frozen=True)
class Space:
    """The file system of ``path``, in bytes."""

    path: str
    total: int
    free: int
    reserve: int
    simulated: bool = False  # its guests' disks are small files, whatever their flavors say

    @property
    def is_low(self) -> bool:
        return self.free < self.reserve

    def refusal(self, needed: int) -> str | None:
        """Say why ``needed`` more bytes do not fit, or return None."""
        if needed <= self.free - self.reserve:
            return None
        return worded(
            "it needs {needed}, but {path} has {free} free and keeps a reserve of {reserve}"
            " ([jetbridge]min_free_disk_mb). Delete unused images or servers, then retry",
            needed=own(size_text(needed)),
            path=self.path,
            free=own(size_text(self.free)),
            reserve=own(size_text(self.reserve)),
        )

    def __str__(self) -> str:
        text = f"{size_text(self.free)} of {size_text(self.total)} free in {self.path}"
        return f"{text}, below the reserve of {size_text(self.reserve)}" if self.is_low else text


def reserve_for(total: int, min_free_mb: int | None) -> int:
    if min_free_mb is not None:
        return min_free_mb * MIB
    return min(total * DEFAULT_RESERVE_PERCENT // 100, MAX_DEFAULT_RESERVE)


def size_text(size: int) -> str:
    return f"{size / GIB:.1f} GiB" if size >= GIB else f"{size / MIB:.1f} MiB"
