"""Shows the plan of ``restore --all``, carries it out, and checks the result against the database."""

from __future__ import annotations

import shlex
from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from itertools import chain
from typing import Any

from jetbridge.cli.admin import adopt
from jetbridge.cli.machine.backups import plan as planning
from jetbridge.cli.machine.backups.control_plane import SavedControlPlane
from jetbridge.cli.machine.backups.night import label
from jetbridge.cli.machine.backups.plan import Inventory, Item, Plan, Record, Remark, Setting, Upload
from jetbridge.cli.machine.backups.reports import Reports
from jetbridge.cli.machine.backups.restic import Snapshot
from jetbridge.cli.shared import watch
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.output import cell, note, print_table, warn
from jetbridge.cli.shared.times import local_time, table_time
from jetbridge.cli.shared.transfer import with_progress
from jetbridge.client.api import Client
from jetbridge.client.errors import ClientError
from jetbridge.formats import archive
from jetbridge.model.backup import DataState, Kind
from jetbridge.views.adoption import ChangeNotKept

Subject = Mapping[str, Any]


@dataclass
class Outcome:
    """The command's JSON. ``adopted`` and ``not_kept`` are as in the plan of ``jetbridge adopt``.

    ``newer`` has the IDs of the saved servers and volumes that still have no record. ``left_behind`` names the backups
    that may be newer than what was restored, and ``warnings`` everything else that an owner should know.
    """

    changes: list[str] = field(default_factory=list)
    restored: list[Subject] = field(default_factory=list)
    failed: list[Subject] = field(default_factory=list)
    unknown_hosts: Mapping[str, str] = field(default_factory=dict)
    newer: list[str] = field(default_factory=list)
    adopted: list[adopt.Item] = field(default_factory=list)
    not_kept: list[ChangeNotKept] = field(default_factory=list)
    left_behind: list[Subject] = field(default_factory=list)
    warnings: list[Subject] = field(default_factory=list)
    cannot_start: list[Subject] = field(default_factory=list)

    @property
    def is_complete(self) -> bool:
        has_failed_adoption = any("error" in each for each in self.adopted)
        return not (self.failed or self.left_behind or self.unknown_hosts or has_failed_adoption)

    def fail(self, subject: Subject, reason: str) -> None:
        warn(f"{label(subject)} was not restored: {cell(reason)}")
        self.failed.append({**subject, "error": reason})


@dataclass
class DataRestore:
    """``snapshots`` are the installation's, oldest first."""

    client: Client
    control_plane: SavedControlPlane
    snapshots: Sequence[Snapshot]
    setting: Setting
    outcome: Outcome
    as_json: bool

    def __post_init__(self) -> None:
        self._repository = self.control_plane.repository
        self._manifests: dict[str, archive.Manifest] = {}
        self._shown = Plan()

    def show_plan(self, adopted: Collection[str] = ()) -> Plan:
        """Ask the hosts, and return the plan. Print it, unless it is the one that was printed last."""
        inventory = self._inventory()
        images = set(filter(self.control_plane.holds, inventory.missing_images))
        plan = planning.plan(self.snapshots, inventory, replace(self.setting, images=images, adopted=adopted))
        for snapshot in (each.snapshot for each in plan.items if each.is_newer):
            self._read_manifest(snapshot)
        plan = planning.described(plan, inventory, self._manifests)
        if plan != self._shown:
            self._print(plan, images)
        self._shown = plan
        return plan

    def carry_out(self, plan: Plan) -> None:
        outcome = self.outcome
        for key, name in plan.images.items():
            self._attempt([{"id": key, "kind": "image", "name": name}], partial(self.control_plane.restore_image, key))
        if any(each["kind"] == "image" for each in outcome.failed):  # a shelved server has its own backup too
            plan = planning.plan(self.snapshots, self._inventory(), self.setting)
            outcome.failed = [each for each in outcome.failed if each["id"] in plan.images]

        self._cancel_waiting_starts({each.id for each in plan.items})
        refusals = {key: refusal for key in plan.detach if (refusal := self._detach(key))}
        for record in plan.unsaved:
            outcome.fail(_subject(record), _without_backup(record, plan, refusals.pop(record.id, None)))
        for key, refusal in refusals.items():
            self._warn({"id": key, "kind": Kind.VOLUME, "name": None}, f"stays with its recorded server: {refusal}")
        for upload in plan.uploads:
            upload.attach = [key for key in upload.attach if key not in refusals]
            self._attempt([_view(each) for each in upload.items], partial(self._send, upload))
        self._check(plan)
        self._name_projects_without_users(plan)

    def _inventory(self) -> Inventory:
        return Inventory.of(self.client.restores.inventory())

    def _read_manifest(self, snapshot: Snapshot) -> None:
        """One that cannot be read only leaves the plan without its sizes. Its restore then fails, and says why."""
        if snapshot.id not in self._manifests:
            with suppress(CliError, archive.BadExport), self._repository.reading(snapshot) as chunks:
                self._manifests[snapshot.id] = archive.Reader(chunks).manifest

    def _print(self, plan: Plan, saved_images: Collection[str]) -> None:
        night = local_time(self.setting.night.time)
        names = Counter((each.kind, each.name) for each in chain[Item | Record](plan.items, plan.unsaved))

        def name_of(each: Item | Record) -> str:
            """Colleagues often choose the same name."""
            if not each.name or names[each.kind, each.name] == 1:
                return each.name or each.id
            project = each.snapshot.tags.get("project_name") if isinstance(each, Item) else None
            return f"{each.name} ({each.id[:8]}{f' of {project}' if project else ''})"

        rows = [
            *(
                ("image", name or key, night if key in saved_images else "none", None)
                for key, name in plan.images.items()
            ),
            *(
                (each.kind, name_of(each), table_time(each.date), "; ".join(each.differences) or None)
                for each in plan.items
            ),
            *((each.kind, name_of(each), "none", None) for each in plan.unsaved),
        ]
        if rows and not self.as_json:
            print_table(("KIND", "WITHOUT DATA", "NEWEST BACKUP", "UNLIKE THE RECORD"), rows, empty="")
        for remark in plan.remarks:
            warn(f"{label(vars(remark))} {cell(remark.text)}")

    def _attempt(self, subjects: Sequence[Subject], work: Callable[[], object]) -> None:
        try:
            work()
        except (CliError, OSError) as error:
            for each in subjects:
                self.outcome.fail(each, error.message if isinstance(error, CliError) else str(error))
            return
        for each in subjects:
            note(f"restored {label(each)}")
            self.outcome.restored.append(each)

    def _warn(self, subject: Subject, text: str) -> None:
        warn(f"{label(subject)} {cell(text)}")
        self.outcome.warnings.append({**subject, "text": text})

    def _cancel_waiting_starts(self, servers: Collection[str]) -> None:
        """A start cannot succeed without its server's disks, and would keep them from being restored."""
        client = self.client
        for server in (each["server_id"] for each in client.queue.list() if each["server_id"] in servers):
            with suppress(CliError):  # the server's restore then fails, and says why
                client.queue.cancel(server)
                note(f"cancelled the waiting start of server {server}")
                watch.until_settled(client, server, "Still cancelling it.")

    def _detach(self, volume_id: str) -> str | None:
        """Return the refusal, if there is one."""
        try:
            self.client.restores.detach(volume_id)
        except CliError as error:
            return error.message
        return None

    def _send(self, upload: Upload) -> None:
        snapshot = upload.snapshot
        parameters: dict[str, str | list[str]] = {"volume": [each.id for each in upload.volumes]}
        if upload.server:
            parameters["server"] = upload.server.id
        if upload.attach or any(each.is_newer for each in upload.items):
            owner = {key: snapshot.tags[key] for key in ("project_id", "user_id") if key in snapshot.tags}
            parameters |= {"newer": "true", "attach": list(upload.attach), **owner}
        title = f"Restoring {cell(snapshot.tags.get('name') or snapshot.subject)}"
        with self._repository.reading(snapshot) as chunks:
            data = with_progress(title, snapshot.stored_size, chunks)
            warnings = self.client.restores.restore(data, parameters)
        for text in warnings:
            self._warn(_subject(upload.items[-1]), f"differs from its backup. {text}")
        for item in (each for each in upload.items if each.is_newer and each.id == snapshot.subject):
            # The record now has what this backup says, so what its owner changes next is newer.
            Reports(self.client).result(item.id, item.kind, good_at=snapshot.time.isoformat())

    def _check(self, plan: Plan) -> None:
        """Name what still lacks its data, whatever the plan said, and the restored servers that cannot start."""
        inventory, outcome = self._inventory(), self.outcome
        self._count_volumes_of_failed_servers(plan, inventory)
        self._fail_what_still_lacks_data(plan, inventory)
        self._report_remarks(plan)

        outcome.newer = _without_record(plan, inventory)
        outcome.unknown_hosts = inventory.unknown_hosts
        if not outcome.newer:  # the next plan would take those for ones that the database has forgotten
            self._report_night(inventory)

        self._name_servers_that_cannot_start()

    def _count_volumes_of_failed_servers(self, plan: Plan, inventory: Inventory) -> None:
        """An upload stores its volumes first, so they may have their data although their server has failed."""
        outcome = self.outcome
        intact = {each.id for each in inventory.records if each.state is DataState.INTACT}
        for item in plan.items:
            counts_as_failed = any(each["id"] == item.id for each in outcome.failed)
            if item.kind is Kind.VOLUME and item.id in intact and counts_as_failed:
                outcome.failed = [each for each in outcome.failed if each["id"] != item.id]
                outcome.restored.append(_view(item))
                note(f"restored {label(_view(item))} after all, but not its server")

    def _fail_what_still_lacks_data(self, plan: Plan, inventory: Inventory) -> None:
        """Count it as failed, even if its restore seemed to succeed. What has been explained is not named twice."""
        outcome = self.outcome
        failed = {each["id"] for each in outcome.failed}
        # A shelved server's image is its disk, so the server's failure already explains why that is missing.
        images_of_failed = {each.shelved_image for each in inventory.records if each.id in failed}
        explained = failed | images_of_failed | {each.id for each in plan.remarks}
        for each in inventory.missing:
            if each["id"] in explained:
                continue
            outcome.restored = [other for other in outcome.restored if other["id"] != each["id"]]
            identity = {"id": each["id"], "kind": each["kind"], "name": each["name"]}
            outcome.fail(identity, "it has no data. Repeat this command")

    def _report_remarks(self, plan: Plan) -> None:
        """Add them to the outcome. They were printed with the plan."""
        for remark in plan.remarks:
            view = asdict(remark)
            if view.pop("is_left_behind"):
                self.outcome.left_behind.append(view)
            else:
                self.outcome.warnings.append(view)

    def _name_servers_that_cannot_start(self) -> None:
        outcome = self.outcome
        for server in (each for each in outcome.restored if each["kind"] == Kind.SERVER):
            if refusal := self.client.restores.start_refusal(server["id"]):
                warn(f"{label(server)} has its data, but cannot start now: {cell(refusal)}")
                outcome.cannot_start.append({**server, "reason": refusal})

    def _report_night(self, inventory: Inventory) -> None:
        """A restored database was copied before its own backup ended, so it knows only of the one before."""
        night = self.setting.night
        known = inventory.saved_at.get(night.subject)
        if night.is_good and night.time <= datetime.now(UTC) and (known is None or known < night.time):
            Reports(self.client).result(night.subject, Kind.CONTROL_PLANE, good_at=night.time.isoformat())

    def _name_projects_without_users(self, plan: Plan) -> None:
        """The users are those of the nightly backup, so the owner of a newer server or volume may be missing."""
        newer = {each.id: each for each in plan.items if each.is_newer}
        if not newer:
            return
        try:
            with_users = {user["project"] for user in self.client.users.list()}
        except ClientError:  # without embedded users, the restore has lost none
            return
        for subject in self.client.backups.show()["backups"]:
            if item := newer.get(subject["id"]):
                project = item.snapshot.tags.get("project_name")
                if project is not None and project != subject["project_id"] and project not in with_users:
                    command = f"jetbridge user add NAME --project {shlex.quote(project)} --invite"
                    self._warn(_subject(item), f"is in a project that has no user. Add its owner again: {command}")


def _without_record(plan: Plan, inventory: Inventory) -> list[str]:
    """Return the IDs of the saved servers and volumes that the database still lacks."""
    mentioned: list[Item | Remark] = [*plan.items, *plan.remarks]
    recorded = {each.id for each in inventory.records}
    return sorted({each.id for each in mentioned} - recorded)


def _subject(each: Item | Record) -> Subject:
    server = {"server_id": each.server_id} if each.kind is Kind.VOLUME else {}
    return {"id": each.id, "kind": each.kind, "name": each.name, **server}


def _view(item: Item) -> Subject:
    time = item.date.isoformat(timespec="seconds")
    return {**_subject(item), "snapshot": item.snapshot.id, "time": time, "differences": item.differences}


def _without_backup(record: Record, plan: Plan, refusal: str | None) -> str:
    """Return the reason and the next step. A volume is detached, so that its server can be restored."""
    if refusal:
        return f"it has no backup, and could not be detached: {refusal}"
    if record.kind is Kind.SERVER:  # a host that is forced down may still have the only copy
        return f"it has no backup. Unless its disk may come back, run: jetbridge delete {record.id}"
    unless, delete = "Unless its file may come back,", f"run: openstack volume delete --force {record.id}"
    if record.id in plan.detach:
        return f"it has no backup, so server {record.server_id} returns without it. {unless} {delete}"
    if record.server_id:
        return f"it has no backup. {unless} detach it from server {record.server_id} or delete that, and {delete}"
    return f"it has no backup. {unless} {delete}"
