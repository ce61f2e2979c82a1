"""Restores whatever an installation lacks: its control plane if it is new, then its images, volumes and servers."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from jetbridge.cli.backups import choice
from jetbridge.cli.backups.control_plane import SavedControlPlane
from jetbridge.cli.backups.night import BACKUPS, label
from jetbridge.cli.backups.restic import Repository, Snapshot
from jetbridge.cli.backups.site import Site
from jetbridge.cli.client import Client
from jetbridge.cli.failures import UNREACHABLE, CliError
from jetbridge.cli.output import cell, note, warn
from jetbridge.cli.prompts import confirm
from jetbridge.cli.transfer import with_progress
from jetbridge.db.snapshot import installation_in
from jetbridge.model.backup import Kind
from jetbridge.service.statedir import DATABASE_NOTE

RESTORES = "/jetbridge/v1/restores"


@dataclass
class Outcome:
    """``newer`` has the IDs of saved servers and volumes that were created after the restored control plane."""

    changes: list[str] = field(default_factory=list)
    restored: list[Mapping[str, Any]] = field(default_factory=list)
    failed: list[Mapping[str, Any]] = field(default_factory=list)
    unknown_hosts: Mapping[str, str] = field(default_factory=dict)
    newer: list[str] = field(default_factory=list)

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


def restore(site: Site, repository: Repository, prefix: str | None, *, yes: bool) -> Outcome:
    """It can be repeated, and never replaces a disk or a volume's file."""
    snapshots, outcome, state = [each for each in repository.snapshots() if each.is_complete], Outcome(), site.state
    if (state / DATABASE_NOTE).exists():  # the operator has loaded a dump of the external database
        own, in_use = site.connect().get(BACKUPS)["installation"], True
    else:
        own, in_use = installation_in(state / "jetbridge.sqlite3")
    chosen = choice.control_plane(snapshots, own, in_use=in_use, prefix=prefix)
    saved = SavedControlPlane(repository, chosen, site.timer, state)
    when = f"{chosen.time.astimezone():%Y-%m-%d %H:%M}"
    if is_new := chosen.subject != own:
        note(f"the backup of {when} replaces this installation's database, configuration and users")
        confirm(yes, "nothing was restored")
        for change in saved.restore():
            note(change)
            outcome.changes.append(change)
    client = site.connect()
    found = _missing(client)
    if found["missing"] and not is_new:
        for each in found["missing"]:
            note(f"{label(each)} has no data")
        confirm(yes, "nothing was restored", "Restore these from their backups?")
    if images := [each for each in found["missing"] if each["kind"] == "image"]:
        for image in images:
            outcome.attempt([image], partial(saved.restore_image, image["id"]))
        found = _missing(client)  # a shelved server's disk is an image
    ours = [each for each in snapshots if each.tags["installation"] == chosen.subject]
    missing = {each["id"]: each for each in found["missing"] if each["kind"] != "image"}
    uploads, unsaved = choice.uploads(ours, list(missing.values()), chosen.time if prefix else None)
    for each in unsaved:
        outcome.fail(each, "it has no backup. Delete it")
    for upload in uploads:
        subjects = [missing[key] for key in (*upload.volumes, upload.server) if key]
        outcome.attempt(subjects, partial(_send, client, repository, upload))
    outcome.unknown_hosts = found["unknown_hosts"]
    for host, reason in outcome.unknown_hosts.items():
        warn(
            f"host {host} was left out. {reason}. Repeat this once it, or a new machine of that name, has joined. To"
            f" restore its servers elsewhere, first run: openstack compute service set --down {host} nova-compute"
        )
    outcome.newer = [] if prefix else _newer(ours, chosen, {*found["known"]})
    for key in outcome.newer:
        warn(f"{key} is newer than the saved control plane. To get it back, run: jetbridge backups restore {key}")
    return outcome


def _missing(client: Client) -> Any:
    try:
        return client.get(RESTORES)
    except CliError as error:
        if error.code != UNREACHABLE:
            raise
        text = f"the control plane is in place, but {error.message}. Then repeat this command for the rest"
        raise CliError(text, UNREACHABLE) from None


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
