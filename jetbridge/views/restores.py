"""The servers, volumes and images whose data a restore can bring back."""

from typing import final

from typing_extensions import TypedDict

from jetbridge.views.backups import BackupIdentity
from jetbridge.views.states import DataStateName


class DataRecord(BackupIdentity):
    """``state`` is that of its data."""

    created_at: str | None
    size_gb: int
    state: DataStateName


@final
class ServerDataRecord(DataRecord):
    flavor: str
    is_shelved: bool
    shelved_image: str | None


@final
class VolumeDataRecord(DataRecord):
    """``server_id`` has the volume, and ``boots`` from it."""

    server_id: str | None
    boots: bool


class RestoreInventory(TypedDict):
    """``missing`` has the records and the images without data. ``unknown_hosts`` says why each could not be asked.

    ``known`` has the IDs of the ``records``, and ``deleted`` those of deleted servers and volumes. ``saved_at`` has the
    time of the last backup that the database knows of, by ID.
    """

    missing: list[ServerDataRecord | VolumeDataRecord | BackupIdentity]
    unknown_hosts: dict[str, str]
    known: list[str]
    records: list[ServerDataRecord | VolumeDataRecord]
    saved_at: dict[str, str]
    deleted: list[str]


class RestoreWarnings(TypedDict):
    """How a restored server differs from its archive."""

    warnings: list[str]


class RestoredStart(TypedDict):
    """``refusal`` is null if the restored server would start or wait."""

    refusal: str | None


class PresentOwner(TypedDict):
    user_id: str
    project_id: str
    project: str
