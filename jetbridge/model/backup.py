"""Decides what the nightly backup saves, and what lacks a recent backup. Pure."""

from __future__ import annotations

import enum
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.server import Server, TaskState
from jetbridge.model.volume import VolumeStatus
from jetbridge.pci.parsing import lenient_bool

BACKUP_KEY = "jetbridge:backup"
"""The key in a server's metadata that, when false, leaves the server and its volumes out of the nightly backup."""

RECENT = timedelta(hours=36)
"""One night, and the time that a long backup takes."""
CHECK_DAYS = 28
"""By default, the nights read the whole repository back in this many days."""
TIMEOUT_SECONDS = 1800
"""By default, a step fails after this long without progress. restic retries a request for up to half of it."""


class Kind(enum.StrEnum):
    CONTROL_PLANE = "control-plane"
    SERVER = "server"
    VOLUME = "volume"


class DataState(enum.StrEnum):
    """Whether a server or volume of the database has its files."""

    INTACT = "intact"
    MISSING = "missing"
    EMPTY = "empty"  # it has none, and by its record needs none: a server that was never built, or a blank volume
    UNKNOWN = "unknown"  # its host could not be asked


@dataclass(frozen=True)
class RepositoryState:
    """What the controller has last reported of the repository."""

    checked_at: str | None = None
    damage: str | None = None
    check_error: str | None = None
    retention_error: str | None = None


@dataclass(frozen=True)
class Record:
    """A row of ``backups``. The control plane's has the ``repository``, in which its ``id`` identifies the installation."""

    id: str
    kind: Kind
    created_at: datetime
    saved_at: datetime | None = None
    error: str | None = None
    ended_at: datetime | None = None
    repository: RepositoryState | None = None


@dataclass(frozen=True)
class Subject:
    """Something that gets its own snapshot in the repository. A server's includes its local ``volumes``."""

    id: str
    kind: Kind
    name: str | None
    project_id: str | None
    user_id: str | None
    volumes: tuple[str, ...] = ()
    opted_out: bool = False
    saved_at: datetime | None = None
    error: str | None = None
    overdue: bool = False


def subjects(
    control_plane: Record,
    servers: Iterable[Server],
    volumes: Sequence[LocalVolume],
    records: Mapping[str, Record],
    now: datetime,
) -> Iterator[Subject]:
    """Yield everything that has data, with the control plane last: it must know all that a night has saved."""
    volume_owners = {each.id: each.user_id for each in volumes}

    def subject(key: str, kind: Kind, name: str | None, owner: Server | LocalVolume | None, since: datetime) -> Subject:
        record = records.get(key) or Record(key, kind, now)
        opted_out = isinstance(owner, Server) and is_opted_out(owner, volume_owners)
        overdue = not opted_out and now - (record.saved_at or max(since, control_plane.created_at)) > RECENT
        project, user = (owner.project_id, owner.user_id) if owner else (None, None)
        attached = owner.attached_volumes if isinstance(owner, Server) else ()
        volume_ids = tuple(str(each.volume_id) for each in attached if each.compute_node_id is not None)
        return Subject(key, kind, name, project, user, volume_ids, opted_out, record.saved_at, record.error, overdue)

    with_server = set()
    for server in filter(has_local_disks, servers):
        with_server |= {each.volume_id for each in server.attached_volumes}
        yield subject(server.uuid, Kind.SERVER, server.display_name, server, server.created_at)
    for volume in volumes:
        if has_data(volume) and volume.id not in with_server:
            yield subject(volume.id, Kind.VOLUME, volume.name, volume, volume.created_at or now)
    yield subject(control_plane.id, Kind.CONTROL_PLANE, None, None, control_plane.created_at)


def left_out(servers: Iterable[Server], volumes: Iterable[LocalVolume]) -> Iterator[tuple[Server, str]]:
    """Yield each built server that the nightly backup does not save, with the reason."""
    volume_owners = {each.id: each.user_id for each in volumes}
    for server in servers:
        if server.launched_at is None or server.task_state is TaskState.DELETING:
            continue
        if not has_local_disks(server):
            yield server, "its root disk is in Cinder, or is detached"
        elif is_opted_out(server, volume_owners):
            yield server, f"it has {BACKUP_KEY}=false, which also applies to its volumes"


def asks_for_no_backup(metadata: Mapping[str, str]) -> bool:
    return not lenient_bool(metadata.get(BACKUP_KEY, "true"))


def is_opted_out(server: Server, volume_owners: Mapping[str, str]) -> bool:
    """An attached volume is saved only with its server, so a server with someone else's volume cannot opt out."""
    owners = {volume_owners.get(str(each.volume_id), server.user_id) for each in server.attached_volumes}
    return asks_for_no_backup(server.metadata) and owners <= {server.user_id}


def has_local_disks(server: Server) -> bool:
    """Return whether the server has been built, and has a root disk that is not in Cinder. A boot volume can be detached."""
    has_root = not server.flavor.volume_backed or any(each.boots for each in server.local_volumes)
    return server.launched_at is not None and server.task_state is not TaskState.DELETING and has_root


def has_data(volume: LocalVolume) -> bool:
    """An empty volume gets its file only when a server first uses it."""
    return volume.folder_id is not None and volume.status != VolumeStatus.DELETING
