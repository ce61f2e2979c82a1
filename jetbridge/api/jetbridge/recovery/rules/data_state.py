"""Whether a server or volume has its files, as far as its record tells."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from jetbridge.model.backup import DataState, Record
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.server import Server, TaskState
from jetbridge.model.volume import VolumeStatus


@dataclass(frozen=True)
class Survey:
    """The state of each server and volume by ID. ``unknown_hosts`` has the reason for each that could not be asked."""

    states: Mapping[str, DataState]
    unknown_hosts: Mapping[str, str]

    def lacks_data(self, key: str) -> bool:
        return self.states[key] in (DataState.MISSING, DataState.EMPTY)


def of_server(server: Server) -> DataState | None:
    """Return None if the answer is on its host or, for a shelved server, in the image store."""
    if server.task_state is TaskState.DELETING:
        return DataState.INTACT
    if server.launched_at is None:  # a build that is under way will still create the disks
        return DataState.INTACT if server.task_state else DataState.EMPTY
    if server.host is not None:
        return None
    if server.flavor.volume_backed:
        return DataState.INTACT
    return DataState.MISSING if server.shelved_image is None else None


def of_volume(volume: LocalVolume, backup: Record | None) -> DataState | None:
    """Return None if the answer is on its host."""
    if volume.status == VolumeStatus.DELETING:
        return DataState.INTACT
    if volume.folder_id is not None:
        return None
    # A volume that once had data has neither a file nor a folder if its restore on a new host has failed.
    has_failed = volume.status == VolumeStatus.ERROR and backup is not None and backup.saved_at is not None
    return DataState.MISSING if has_failed else DataState.EMPTY
