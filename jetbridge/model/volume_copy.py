"""The copies of a local volume during and after a move, and what a scheduler knows of a server's volumes. Pure.

    reserve ─> copy ─> deactivate the source's file ─> switch ─> activate the copy ─> delete the source's file

A guest can use only an active file, and at most one host has that. So even after a restore of the database, the host
with the active file has the volume's newest data.
"""

from __future__ import annotations

import enum
from dataclasses import dataclass


class CopyRole(enum.StrEnum):
    INCOMING = "incoming"  # the destination of a move
    CURRENT = "current"  # the valid copy, whose file may be inactive. The row goes when the host has activated it.
    KEPT = "kept"  # the source of a move that is not confirmed
    RELEASED = "released"  # the host must delete the file
    SUPERSEDED = "superseded"  # another copy was chosen. The host deactivates the file, and keeps it if it differs.


@dataclass(frozen=True)
class VolumeCopy:
    """A row of ``volume_copies``. ``uuid`` names the inactive file.

    The file has the volume's data for as long as the volume's active file has this ``version``.
    """

    uuid: str
    host: str
    volume_id: str
    role: CopyRole
    operation_id: int | None
    size_gb: int
    version: str | None = None
    progress: int = 0


def is_spare(copy: VolumeCopy, *, move_has_ended: bool, volume_exists: bool, may_be_needed: bool) -> bool:
    """Return whether a copy can be deleted. A kept one ``may_be_needed`` if the valid one is out of its server's reach."""
    if copy.role is CopyRole.INCOMING:
        return move_has_ended
    if copy.role is CopyRole.KEPT:
        return not volume_exists or (move_has_ended and not may_be_needed)
    return copy.role is CopyRole.RELEASED or (copy.role is CopyRole.CURRENT and not volume_exists)


@dataclass(frozen=True)
class VolumePlace:
    """One of a server's local volumes. ``host`` has its data, or the snapshot that it will be made from.

    ``id`` is None if it is yet to be created. ``obstacle`` says why its data cannot leave that host.
    """

    id: str | None
    size_gb: int
    host: str | None
    obstacle: str | None = None

    @property
    def takes_space_anywhere(self) -> bool:
        """Whether it needs space even on ``host``."""
        return self.id is None or self.host is None


@dataclass(frozen=True)
class VolumeRoom:
    """A host's volume folder, if it is special. ``free_gb`` is None if it shares the guests' capacity."""

    free_gb: int | None = None
    is_usable: bool = True
