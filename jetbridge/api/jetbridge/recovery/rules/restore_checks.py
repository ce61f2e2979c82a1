"""Whether a restore may give an archive's data to these servers and volumes. The rules are in the order of their use."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from jetbridge.api.jetbridge.recovery.rules.data_state import Survey
from jetbridge.errors import Conflict, Invalid, NotFound, ServerNotFound
from jetbridge.formats.archive import Manifest, Member, volume_id_of
from jetbridge.model.backup import DataState
from jetbridge.model.disk import UnusedDisk
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.server import Server


@dataclass(frozen=True)
class Wanted:
    """The parameters of a restore. ``owner`` is the project and the user of what the database lacks."""

    server: str | None
    volumes: Sequence[str] = ()
    attach: Sequence[str] = ()
    is_newer: bool = False
    owner: tuple[str, str] | None = None

    @property
    def ids(self) -> set[str]:
        """The server and the volumes that get data."""
        return {self.server, *self.volumes} if self.server else set(self.volumes)


@dataclass(frozen=True)
class Records:
    """What the database has for a restore. The ``server`` may be a deleted one.

    ``volumes`` has the wanted ones and the server's others, by ID. ``backed_up`` are the wanted IDs with a backup.
    """

    server: Server | None
    volumes: Mapping[str, LocalVolume]
    backed_up: frozenset[str] = frozenset()

    @property
    def ids(self) -> set[str]:
        """The server and the volumes that exist."""
        if self.server is None or self.server.deleted:
            return set(self.volumes)
        return {self.server.uuid, *self.volumes}


def require_known_or_new(wanted: Wanted, records: Records) -> None:
    """A restore records what is newer than the database, if it has an owner. It never revives what was deleted."""
    for key in sorted(wanted.ids - records.ids):
        is_server = key == wanted.server
        # A deleted volume leaves no row, but the record of its backups stays.
        was_deleted = key in records.backed_up or (is_server and records.server is not None)
        if wanted.owner is not None and not was_deleted:
            continue
        if is_server:
            raise ServerNotFound(server=key)
        raise NotFound(noun="Volume", key=key)


def require_missing(wanted: Wanted, records: Records, survey: Survey) -> None:
    """Raise unless all that is wanted lacks its files, and the server's other volumes have theirs."""
    for host, reason in survey.unknown_hosts.items():
        raise Conflict(f"Host {host} could not be asked what it holds. {reason}.")

    if intact := _with_data_to_lose(wanted, records, survey):
        raise Conflict(f"{min(intact)} has its data, which a restore never replaces. Restore it as a new one.")

    other_volumes = records.volumes.keys() - wanted.ids
    if lacking := {key for key in other_volumes if survey.states[key] is DataState.MISSING}:
        raise Conflict(
            f"Its volume {min(lacking)} has no data. Restore that first, or detach it with `openstack server remove"
            f" volume {wanted.server} {min(lacking)}`."
        )


def _with_data_to_lose(wanted: Wanted, records: Records, survey: Survey) -> set[str]:
    intact = {key for key in wanted.ids & records.ids if not survey.lacks_data(key)}
    server = records.server
    # A shelved server that boots from a volume counts as intact, but has no disk that a newer archive could replace.
    if server and wanted.is_newer and server.host is None and server.flavor.volume_backed:
        intact.discard(server.uuid)
    return intact


def require_none_on_hosts(wanted: Wanted, lost_disks: Iterable[UnusedDisk]) -> None:
    """The database may name the wrong host, while another one still has the data."""
    for disk in lost_disks:
        is_of_server = bool(wanted.server) and disk.server == wanted.server
        if is_of_server or disk.id in wanted.volumes:
            raise Conflict(
                f"Host {disk.host} has its disk {disk.id}, which may be newer than the backup. Run `jetbridge"
                " adopt`, or discard that disk with `jetbridge disks`."
            )


def saved_volumes(wanted: Wanted, manifest: Manifest) -> dict[str, Member]:
    """Return the archive's volumes by ID. Raises ``Invalid`` if a wanted one is not among them."""
    held = {key: each for each in manifest.files if (key := volume_id_of(each))}
    if absent := {*wanted.volumes, *wanted.attach} - held.keys():
        raise Invalid(f"The archive does not hold volume {min(absent)}. Nothing was restored.")
    return held


def require_root_disk(wanted: Wanted, server: Server | None, manifest: Manifest) -> None:
    """Raise unless the server can boot from what it gets. ``server`` is None if the database lacks it."""
    was_volume_backed = manifest.file("root") is None
    if manifest.is_volume or (server and server.flavor.volume_backed != was_volume_backed):
        raise Invalid(f"The archive does not hold the root disk of server {wanted.server}. Nothing was restored.")
    boot = _boot_volume_id(manifest)
    if server is None and boot is not None and boot not in wanted.attach:
        raise Invalid(f"Server {wanted.server} boots from volume {boot}, which it does not get. Nothing was restored.")


def gets_saved_system(wanted: Wanted, manifest: Manifest) -> bool:
    """Return whether a recorded server will boot the archive's system, and so needs that system's firmware."""
    boot = _boot_volume_id(manifest)
    return boot is None or boot in wanted.volumes or wanted.is_newer


def _boot_volume_id(manifest: Manifest) -> str | None:
    return volume_id_of(manifest.boot_volume) if manifest.boot_volume else None
