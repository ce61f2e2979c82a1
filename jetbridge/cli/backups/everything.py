"""``jetbridge backups restore --all``: restores the control plane, adopts what the hosts have, and restores what they lack.

The order matters: data on a host is newer than its backup.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any

from jetbridge.cli import adopt
from jetbridge.cli.backups import choice
from jetbridge.cli.backups.control_plane import SavedControlPlane, restore_file
from jetbridge.cli.backups.night import BACKUPS, label
from jetbridge.cli.backups.restic import Repository, Snapshot
from jetbridge.cli.backups.site import Site
from jetbridge.cli.client import Client
from jetbridge.cli.drain import COMPUTE, POLL_SECONDS
from jetbridge.cli.failures import CliError
from jetbridge.cli.output import cell, note, warn
from jetbridge.cli.prompts import confirm
from jetbridge.cli.recovery import PATH as UNUSED_DISKS
from jetbridge.cli.transfer import with_progress
from jetbridge.db.snapshot import installation_in
from jetbridge.errors import DatabaseUnusable
from jetbridge.model.backup import Kind
from jetbridge.reasons import some
from jetbridge.service.restore import read_manifest
from jetbridge.service.statedir import DATABASE_NOTE

RESTORES = "/jetbridge/v1/restores"
QUEUE = "/jetbridge/v1/queue"
RECONNECT_SECONDS = 60
"""How long joined hosts may take to find the restarted service."""


@dataclass
class Outcome:
    """``newer`` has the IDs of saved servers and volumes that were created after the restored control plane.

    ``adopted`` and ``not_kept`` are as in the plan of ``jetbridge adopt``.
    """

    changes: list[str] = field(default_factory=list)
    restored: list[Mapping[str, Any]] = field(default_factory=list)
    failed: list[Mapping[str, Any]] = field(default_factory=list)
    unknown_hosts: Mapping[str, str] = field(default_factory=dict)
    newer: list[str] = field(default_factory=list)
    adopted: list[adopt.Item] = field(default_factory=list)
    not_kept: list[Mapping[str, str]] = field(default_factory=list)

    @property
    def is_complete(self) -> bool:
        return not (self.failed or self.unknown_hosts or any("error" in each for each in self.adopted))

    def attempt(self, subjects: Sequence[Mapping[str, Any]], work: Callable[[], object]) -> None:
        try:
            work()
        except (CliError, OSError) as error:
            for each in subjects:
                self.fail(each, error.message if isinstance(error, CliError) else str(error))
            return
        for each in subjects:
            note(f"restored {label(each)}")
            self.restored.append(each)

    def fail(self, subject: Mapping[str, Any], reason: str) -> None:
        warn(f"{label(subject)} was not restored: {cell(reason)}")
        self.failed.append({**subject, "error": reason})


@dataclass(frozen=True)
class Restore:
    """It can be repeated, and never replaces a disk or a volume's file. ``prefix`` names a control plane's snapshot."""

    site: Site
    prefix: str | None
    yes: bool
    as_json: bool
    outcome: Outcome = field(default_factory=Outcome)

    def from_file(self, file: Path) -> None:
        manifest, state = read_manifest(file), self.site.state
        if (state / DATABASE_NOTE).exists():
            raise CliError(
                "nothing was restored: the database is not in the state folder. Load its dump, run `jetbridge db"
                " upgrade --restored`, and start the services. Then run `jetbridge adopt`"
            )
        note(f"the backup of {manifest.created} replaces this installation's database. Guests keep running")
        for operation in manifest.unfinished:
            note(f"the unfinished {operation} is cancelled")
        self._replace_control_plane(restore_file(file, self.site.timer, state))
        client = self.site.connect()
        self._await_service(client, "run `jetbridge adopt`")
        self._adopt(client, ())
        found = client.get(RESTORES)
        self.outcome.unknown_hosts = found["unknown_hosts"]
        self._name_unknown_hosts()
        for each in found["missing"]:  # a restore would bring back what its owner has deleted
            warn(f"{label(each)} has no data. If it was deleted after the backup, delete it again")
        if found["missing"]:
            note("to restore that data from the nightly backup instead, run `jetbridge backups restore --all`")

    def from_repository(self, repository: Repository) -> None:
        snapshots, outcome = repository.restorable(self.prefix), self.outcome
        own, in_use = self._installation()
        chosen = choice.control_plane(snapshots, own, in_use=in_use, prefix=self.prefix)
        saved = SavedControlPlane(repository, chosen, self.site.timer, self.site.state)
        if is_new := chosen.subject != own:
            when = f"{chosen.time.astimezone():%Y-%m-%d %H:%M}"
            note(f"the backup of {when} replaces this installation's database, configuration and users")
            self._replace_control_plane(saved.restore())
        client = self.site.connect()
        self._await_service(client, "repeat this command for the rest")
        ours = [each for each in snapshots if each.tags["installation"] == chosen.subject]
        self._adopt(client, {each.subject for each in ours})
        found = client.get(RESTORES)
        if found["missing"] and not is_new:
            for each in found["missing"]:
                note(f"{label(each)} has no data")
            confirm(self.yes, "nothing was restored", "Restore these from their backups?")
        if images := [each for each in found["missing"] if each["kind"] == "image"]:
            for image in images:
                outcome.attempt([image], partial(saved.restore_image, image["id"]))
            found = client.get(RESTORES)  # a shelved server's disk is an image
        missing = [each for each in found["missing"] if each["kind"] != "image"]
        uploads, unsaved = choice.uploads(ours, missing, chosen.time if self.prefix else None)
        for each in unsaved:
            outcome.fail(each, _leave_out(client, each, uploads))
        _cancel_waiting_starts(client, {each.server for each in uploads})
        by_id = {each["id"]: each for each in missing}
        for upload in uploads:
            subjects = [by_id[key] for key in (*upload.volumes, upload.server) if key]
            outcome.attempt(subjects, partial(_send, client, repository, upload))
        outcome.unknown_hosts = found["unknown_hosts"]
        self._name_unknown_hosts()
        outcome.newer = [] if self.prefix else _newer(ours, chosen, {*found["known"]})
        for key in outcome.newer:
            warn(f"{key} is newer than the saved control plane. To get it back, run: jetbridge backups restore {key}")

    def _installation(self) -> tuple[str | None, bool]:
        """Return the ID under which the backups know this installation, and whether it has servers or volumes."""
        if (self.site.state / DATABASE_NOTE).exists():  # the operator has loaded a dump of the external database
            return self.site.connect().get(BACKUPS)["installation"], True
        try:
            return installation_in(self.site.state / "jetbridge.sqlite3")
        except DatabaseUnusable as error:
            warn(error.message)
            return None, False

    def _replace_control_plane(self, changes: Iterable[str]) -> None:
        confirm(self.yes, "nothing was restored")
        for change in changes:
            note(change)
            self.outcome.changes.append(change)

    def _adopt(self, client: Client, saved: Collection[str]) -> None:
        """List what has changed on the hosts, and adopt it. ``saved`` has the servers that have a backup."""
        plan = client.post(adopt.PLAN, {})
        # A lost guest that boots from a volume looks like a shelved one. Its backup also has its firmware state.
        items = [each for each in plan["changes"] if not (each["change"] == "shelved" and each["id"] in saved)]
        self.outcome.adopted.extend(items)
        self.outcome.not_kept.extend(plan["not_kept"])
        adopt.show({**plan, "changes": items}, self.as_json or not (items or self.outcome.changes))
        if items:
            adopt.carry_out(client, items, yes=self.yes)

    def _name_unknown_hosts(self) -> None:
        for host, reason in self.outcome.unknown_hosts.items():
            warn(
                f"host {host} was left out. {reason}. Once it, or a new machine of that name, has joined, run `jetbridge"
                " backups restore --all`. To restore its servers elsewhere, first run: openstack compute service set"
                f" --down {host} nova-compute"
            )

    def _await_service(self, client: Client, next_step: str) -> None:
        """If the control plane was replaced, check that it is up and accepts the login, and wait for its hosts."""
        try:
            if self.outcome.changes:
                _await_hosts(client)
        except CliError as error:
            text = f"the control plane is in place, but {error.message.rstrip('.')}. Then {next_step}"
            raise CliError(text, error.code) from None


def _await_hosts(client: Client) -> None:
    deadline = time.monotonic() + RECONNECT_SECONDS
    if awaited := _awaited_hosts(client):
        note(f"waiting up to {RECONNECT_SECONDS} s for these hosts to report: {cell(some(awaited, 10))}")
    while awaited and time.monotonic() < deadline:
        time.sleep(1)
        awaited = _awaited_hosts(client)


def _awaited_hosts(client: Client) -> list[str]:
    return list(client.get(UNUSED_DISKS)["unreported_hosts"])


def _cancel_waiting_starts(client: Client, servers: Collection[str | None]) -> None:
    """A start cannot succeed without its server's disks, and would keep them from being restored."""
    for server in (each["server_id"] for each in client.get(QUEUE)["queue"] if each["server_id"] in servers):
        with suppress(CliError):  # the server's restore then fails, and says why
            client.send("DELETE", f"{QUEUE}/{server}", {})
            note(f"cancelled the waiting start of server {server}")
            while client.get(f"/jetbridge/v1/servers/{server}")["server"]["task_state"] is not None:
                time.sleep(POLL_SECONDS / 5)


def _leave_out(client: Client, subject: Mapping[str, Any], uploads: Sequence[choice.Upload]) -> str:
    """Detach a volume that has no backup, so that its server can be restored. Return the reason and the next step."""
    server = subject.get("server_id")
    if server is None or all(each.server != server for each in uploads):
        return "it has no backup. Delete it"
    try:
        client.send("DELETE", f"{COMPUTE}/servers/{server}/os-volume_attachments/{subject['id']}", {})
    except CliError as error:
        return f"it has no backup, and could not be detached: {error.message}"
    advice = f"Unless its file may come back, run: openstack volume delete --force {subject['id']}"
    return f"it has no backup, so server {server} returns without it. {advice}"


def _send(client: Client, repository: Repository, upload: choice.Upload) -> None:
    parameters: dict[str, str | list[str]] = {"volume": upload.volumes}
    if upload.server:
        parameters["server"] = upload.server
    title = f"Restoring {cell(upload.snapshot.tags.get('name') or upload.snapshot.subject)}"
    with repository.reading(upload.snapshot) as chunks:
        data = with_progress(title, upload.snapshot.stored_size, chunks)
        client.send("POST", RESTORES, parameters, headers={"Content-Type": "application/x-tar"}, content=data)


def _newer(snapshots: Sequence[Snapshot], control_plane: Snapshot, known: set[str]) -> list[str]:
    later = (each for each in snapshots if each.time > control_plane.time and each.tags["kind"] != Kind.CONTROL_PLANE)
    return sorted({each.subject for each in later} - known)
