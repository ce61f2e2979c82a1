"""Plans what ``restore --all`` reads from the repository, and what it must name as left behind. Pure.

The database may be older than a backup, as after the loss of the controller, or newer, as after the loss of a host. It
knows when it last heard of a backup of each server and volume. A later backup is *newer* than the record, and then
decides the flavor and the attachments too.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import cached_property, partial

from pydantic import BaseModel

from jetbridge.cli.machine.backups.restic import CLOCK_SKEW, REREAD_AFTER, Snapshot
from jetbridge.cli.shared.times import local_time
from jetbridge.formats import archive
from jetbridge.model.backup import DataState, Kind
from jetbridge.model.space import GIB
from jetbridge.views.backups import BackupIdentity
from jetbridge.views.restores import RestoreInventory, ServerDataRecord, VolumeDataRecord

OLDER_THAN_THE_REST = timedelta(hours=18)
"""More than a long night takes, and less than the time since the night before."""

_WITHOUT_DATA = (DataState.MISSING, DataState.EMPTY)


class Record(BaseModel, frozen=True):
    """A server or volume of the database. ``server_id`` has the volume, and ``boots`` from it."""

    id: str
    kind: Kind
    name: str | None
    state: DataState
    created_at: datetime | None = None
    size_gb: int = 0
    flavor: str | None = None
    is_shelved: bool = False
    shelved_image: str | None = None
    server_id: str | None = None
    boots: bool = False

    @classmethod
    def of(cls, view: ServerDataRecord | VolumeDataRecord) -> Record:
        record = partial(
            cls,
            id=view["id"],
            kind=Kind(view["kind"]),
            name=view["name"],
            state=_data_state(view["state"]),
            created_at=datetime.fromisoformat(view["created_at"]) if view["created_at"] else None,
            size_gb=view["size_gb"],
        )
        if "flavor" in view:
            return record(flavor=view["flavor"], is_shelved=view["is_shelved"], shelved_image=view["shelved_image"])
        return record(server_id=view["server_id"], boots=view["boots"])


class Inventory(BaseModel, frozen=True):
    """The service's answer to ``GET /restores``."""

    records: tuple[Record, ...] = ()
    saved_at: dict[str, datetime] = {}
    deleted: frozenset[str] = frozenset()
    missing: tuple[BackupIdentity, ...] = ()
    unknown_hosts: dict[str, str] = {}

    @classmethod
    def of(cls, view: RestoreInventory) -> Inventory:
        """Read each field by its name. Validating the whole would silently give a renamed field its default."""
        return cls(
            records=tuple(map(Record.of, view["records"])),
            saved_at={key: datetime.fromisoformat(time) for key, time in view["saved_at"].items()},
            deleted=frozenset(view["deleted"]),
            missing=tuple(view["missing"]),
            unknown_hosts=view["unknown_hosts"],
        )

    @property
    def missing_images(self) -> dict[str, object]:
        """Their names by ID."""
        return {each["id"]: each["name"] for each in self.missing if each["kind"] == "image"}


@dataclass(frozen=True)
class Setting:
    """``night`` is the chosen control plane's snapshot, and ``images`` are the missing images that it holds.

    With ``as_of_night``, later backups are not wanted. With ``dates_are_settled``, the admin has said where those dated
    after ``now`` belong. ``adopted`` are about to get newer data from a host.
    """

    night: Snapshot
    now: datetime
    images: Collection[str] = ()
    as_of_night: bool = False
    dates_are_settled: bool = False
    adopted: Collection[str] = ()


@dataclass(frozen=True)
class Item:
    """A server or volume that gets the data of ``snapshot``, which was current at ``date``."""

    id: str
    kind: Kind
    name: str | None
    snapshot: Snapshot
    date: datetime
    is_newer: bool
    server_id: str | None = None  # that has the volume afterwards
    differences: tuple[str, ...] = ()


@dataclass(frozen=True)
class Remark:
    """With ``is_left_behind``, the repository has data that may be newer than what the server or volume gets."""

    id: str
    kind: Kind
    name: str | None
    text: str
    is_left_behind: bool = False


@dataclass
class Upload:
    """One reading of a snapshot, from which a server and some volumes get their data."""

    snapshot: Snapshot
    server: Item | None = None
    volumes: list[Item] = field(default_factory=list)
    attach: Sequence[str] = ()

    @property
    def items(self) -> list[Item]:
        return [*self.volumes, *filter(None, [self.server])]


@dataclass(frozen=True)
class Plan:
    """``unsaved`` lack their data and a backup. The volumes in ``detach`` first leave their recorded servers.

    ``attach`` has the volumes that each server gains. ``images`` are by ID, with their names.
    """

    items: Sequence[Item] = ()
    images: Mapping[str, object] = field(default_factory=dict)
    unsaved: Sequence[Record] = ()
    detach: Sequence[str] = ()
    attach: Mapping[str, Sequence[str]] = field(default_factory=dict)
    remarks: Sequence[Remark] = ()

    @property
    def uploads(self) -> list[Upload]:
        """A server needs its volumes, so those that come from another snapshot go first."""
        servers = {
            each.id: Upload(each.snapshot, each, attach=self.attach.get(each.id, ()))
            for each in self.items
            if each.kind is Kind.SERVER
        }
        others: dict[str, Upload] = {}
        for volume in (each for each in self.items if each.kind is Kind.VOLUME):
            upload = servers.get(str(volume.server_id))
            if upload is None or upload.snapshot != volume.snapshot:
                upload = others.setdefault(volume.snapshot.id, Upload(volume.snapshot))
            upload.volumes.append(volume)
        return [*others.values(), *servers.values()]


def plan(snapshots: Sequence[Snapshot], inventory: Inventory, setting: Setting) -> Plan:
    """``snapshots`` are all those of one installation, oldest first."""
    return _Planner(snapshots, inventory, setting).plan()


def described(planned: Plan, inventory: Inventory, manifests: Mapping[str, archive.Manifest]) -> Plan:
    """Add how each item differs from its record. ``manifests`` has those of the newer snapshots, by snapshot ID."""
    records = {each.id: each for each in inventory.records}
    gained_by = {key: server for server, keys in planned.attach.items() for key in keys}
    names = {each.id: each.name or each.id for each in planned.items}
    names |= {each.id: each.name or each.id for each in inventory.records}

    def differences(item: Item, manifest: archive.Manifest | None, size_gb: int) -> Iterator[str]:
        record = records.get(item.id)
        if record is None:
            yield "is new"
        elif item.is_newer and record.is_shelved:
            yield "was shelved, and has been saved since"
        saved_name = item.snapshot.tags.get("name") if item.snapshot.subject == item.id else None
        if record and item.is_newer and saved_name not in (None, record.name):
            yield f"was saved as {saved_name}, and keeps its earlier name"
        if record and manifest and item.kind is Kind.SERVER and manifest.flavor.name != record.flavor:
            yield f"has flavor {manifest.flavor.name}, not {record.flavor}"
        if record and size_gb > record.size_gb:
            yield f"has {size_gb} GiB, not {record.size_gb}"
        if record and item.id in planned.detach:
            yield f"left server {names[str(record.server_id)]}"
        if item.id in gained_by:
            yield f"is attached to server {names[gained_by[item.id]]}"

    def completed(item: Item) -> Item:
        manifest, name, size_gb = manifests.get(item.snapshot.id), item.name, 0
        if manifest:
            for member in manifest.files:
                if member.volume and archive.volume_id_of(member) == item.id:
                    name, size_gb = name or member.volume.name, member.volume.size_gb
                elif member.role == "root" and item.kind is Kind.SERVER:
                    size_gb = -(-member.virtual_size // GIB)
        return replace(item, name=name, differences=tuple(differences(item, manifest, size_gb)))

    return replace(planned, items=[completed(each) for each in planned.items])


class _Planner:
    def __init__(self, snapshots: Sequence[Snapshot], inventory: Inventory, setting: Setting) -> None:
        self._inventory, self._setting = inventory, setting
        self._records = {each.id: each for each in inventory.records}
        self._remarks: list[Remark] = []
        # A volume's data may be in its own backups and in those of any server that it has had.
        self._histories: dict[str, list[Snapshot]] = {}
        for each in snapshots:
            if each.tags["kind"] != Kind.CONTROL_PLANE and (each.is_complete or each.is_damaged):
                for key in dict.fromkeys((each.subject, *each.volumes)):
                    self._histories.setdefault(key, []).append(each)
        self._best = {key: best for key, history in self._histories.items() if (best := self._best_of(history))}

    def plan(self) -> Plan:
        keys = [*self._records, *(key for key in self._histories if key not in self._records)]
        items = {key: self._item(key) for key in keys if self._needs_backup(key)}
        holders = self._changed_holders(items)
        self._drop_servers_without_boot_volume(items, holders)
        for item in items.values():
            self._remark_on_dates(item)

        unsaved = [each for each in self._records.values() if self._lacks_data(each) and each.id not in self._best]
        detach = [each.id for each in unsaved if each.server_id in items and not each.boots]
        attach: dict[str, list[str]] = {}
        for key, holder in holders.items():
            if key in self._records and self._records[key].server_id:
                detach.append(key)
            if holder in items:
                attach.setdefault(str(holder), []).append(key)
            if key in items:
                items[key] = replace(items[key], server_id=holder if holder in items else None)
        replaced = {self._records[key].shelved_image for key in items if key in self._records}
        images = {key: name for key, name in self._inventory.missing_images.items() if key not in replaced}
        return Plan(list(items.values()), images, unsaved, detach, attach, self._remarks)

    def _best_of(self, history: Sequence[Snapshot]) -> Snapshot | None:
        """A damaged backup is tried if there is no good one, because its own chunks may be intact."""
        usable = [each for each in history if each.is_good] or [each for each in history if each.is_complete]
        if self._setting.as_of_night:
            usable = [each for each in usable if each.time <= self._setting.night.time] or usable[:1]
        return usable[-1] if usable else None

    def _saved_at(self, key: str) -> datetime | None:
        """A time that a wrong clock has recorded would make every later backup look old."""
        saved_at = self._inventory.saved_at.get(key)
        return saved_at if saved_at and saved_at <= self._setting.now + CLOCK_SKEW else None

    def _is_newer(self, snapshot: Snapshot) -> bool:
        saved_at = self._saved_at(snapshot.subject)
        return saved_at is None or snapshot.time > saved_at

    def _lacks_data(self, record: Record) -> bool:
        is_provided = record.id in self._setting.adopted or record.shelved_image in self._setting.images
        return record.state is DataState.MISSING and not is_provided

    def _needs_backup(self, key: str) -> bool:
        """Return whether the server or volume is restored from its best backup. Otherwise name any newer data."""
        record, best = self._records.get(key), self._best.get(key)
        if key in self._setting.adopted or key in self._inventory.deleted:
            return False
        if record is None:
            return self._is_new(key)
        if best is None:
            return False
        if self._lacks_data(record):
            return True
        if not self._is_newer(best):
            return record.state is DataState.EMPTY and record.kind is Kind.VOLUME
        if record.state in _WITHOUT_DATA or (record.is_shelved and key in self._lost_boot_volumes):
            return True
        if record.is_shelved and not record.shelved_image and key not in self._inventory.saved_at:
            # It boots from a volume, and an interrupted restore has not brought its firmware state and ephemeral disk.
            return True
        if record.is_shelved and not self._setting.as_of_night:
            self._remark(key, "stays as it was shelved, but has been saved since. To get that backup", best)
        return False

    @cached_property
    def _lost_boot_volumes(self) -> set[str | None]:
        """The servers whose boot volume lacks its data."""
        return {each.server_id for each in self._records.values() if each.boots and self._lacks_data(each)}

    def _is_new(self, key: str) -> bool:
        """Return whether something that the database has never heard of is to be restored."""
        history, best = self._histories[key], self._best.get(key)
        last, last_night = history[-1], self._saved_at(self._setting.night.subject)
        if last_night and last.time < last_night:
            # The database has had a night since. It has forgotten a volume that was deleted long ago.
            if last is self._best.get(last.subject) and last.subject not in self._inventory.deleted:
                self._remark(key, "has a backup, but no record. To get it back", last, is_left_behind=False)
        elif self._setting.as_of_night and (best is None or best.time > self._setting.night.time):
            self._remark(key, "is newer than the chosen control plane. To get it back", last, is_left_behind=False)
        elif best is None:
            self._remark(key, "is newer than the database, and its backup is damaged. To try it", last)
        elif self._inventory.unknown_hosts:
            text = "is newer than the database, and may be on a host that was left out. Repeat this command once that"
            self._remark(key, f"{text} host is up or forced down. To get a copy before then", best)
        else:
            return True
        return False

    def _item(self, key: str) -> Item:
        best, saved_at = self._best[key], self._saved_at(key)
        # The nights that found it unchanged made no new snapshot.
        was_unchanged = "fingerprint" in best.tags and best is self._histories[key][-1]
        is_confirmed = was_unchanged and saved_at and timedelta(0) < saved_at - best.time < REREAD_AFTER + CLOCK_SKEW
        date = saved_at if saved_at and is_confirmed else best.time
        record = self._records.get(key)
        is_newer = record is None or self._is_newer(best)
        return Item(key, *self._identity(key), best, date, is_newer, record.server_id if record else None)

    def _identity(self, key: str) -> tuple[Kind, str | None]:
        if record := self._records.get(key):
            return record.kind, record.name
        own = [each for each in self._histories[key] if each.subject == key]
        return (Kind(own[-1].tags["kind"]), own[-1].tags.get("name")) if own else (Kind.VOLUME, None)

    def _changed_holders(self, items: Mapping[str, Item]) -> dict[str, str | None]:
        """Return the volumes whose server differs from the record, each with its new one. A guest keeps its volumes."""
        changed = {}
        for key, best in self._best.items():
            record = self._records.get(key)
            if (record.kind if record else self._identity(key)[0]) is not Kind.VOLUME or not (record or key in items):
                continue
            recorded = record.server_id if record else None
            holder = recorded
            if self._is_newer(best) or record is None:
                holder = None if best.subject == key else best.subject
            if (server := items.get(str(holder))) and server.is_newer and key not in server.snapshot.volumes:
                holder = None
            if holder == recorded or items.keys().isdisjoint((key, holder, recorded)):
                continue
            if recorded and recorded not in items and not self._records[recorded].is_shelved:
                if holder in items:
                    self._remark(str(holder), f"returns without volume {key}, which server {recorded} has")
            elif holder in items or not (record and record.boots):
                changed[key] = holder
                if holder in self._records and holder not in items:
                    self._remark(
                        key, f"returns detached. To attach it, run: openstack server add volume {holder} {key}"
                    )
        return changed

    def _drop_servers_without_boot_volume(self, items: dict[str, Item], holders: Mapping[str, str | None]) -> None:
        for key, holder in holders.items():
            record = self._records.get(key)
            if record and record.boots and record.server_id:
                item = items.get(record.server_id)
                if item is None or key in item.snapshot.volumes:
                    items.pop(record.server_id, None)
                    text = f"gave its boot volume to server {holder}. If it was deleted before that, delete it again"
                    self._remark(record.server_id, text)

    def _remark_on_dates(self, item: Item) -> None:
        key, best, setting = item.id, item.snapshot, self._setting
        history, record = self._histories[key], self._records.get(key)
        position = history.index(best)
        gets = f"gets its data of {local_time(item.date)}"
        if later := history[position + 1 :]:
            cause = "damaged" if later[-1].is_damaged else "later than the chosen control plane"
            text = f"{gets}. Its backup of {local_time(later[-1].time)} is {cause}. To try that one"
            self._remark(key, text, later[-1], is_left_behind=not setting.as_of_night)
        elif setting.night.time - item.date > OLDER_THAN_THE_REST:
            self._remark(key, f"{gets}, which is older than the rest. It has no later backup")

        def is_misdated(snapshot: Snapshot) -> bool:
            is_too_early = record and record.created_at and snapshot.time < record.created_at - CLOCK_SKEW
            return bool(is_too_early) or (snapshot.is_ahead_of(setting.now) and not setting.dates_are_settled)

        if not (is_misdated(best) or setting.as_of_night):
            for other in [each for each in history[:position] if is_misdated(each)][-1:]:
                text = f"{gets}. A wrong clock has dated another backup {local_time(other.time)}. If that is newer"
                self._remark(key, text, other)

    def _remark(self, key: str, text: str, other: Snapshot | None = None, *, is_left_behind: bool = True) -> None:
        """With ``other``, the text leads to the command that restores that backup as a new server or volume."""
        if other is not None:
            text += f", run: jetbridge backups restore {key} --snapshot {other.id[:8]}"
        self._remarks.append(Remark(key, *self._identity(key), text, is_left_behind and other is not None))


def _data_state(name: str) -> DataState:
    """A newer service's state counts as unknown, like that of data whose host could not be asked."""
    try:
        return DataState(name)
    except ValueError:
        return DataState.UNKNOWN
