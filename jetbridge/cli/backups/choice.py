"""Chooses the snapshots that a restore reads. Pure. Each function takes complete snapshots, oldest first."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from jetbridge.cli.backups.restic import Snapshot
from jetbridge.cli.failures import NOT_FOUND, USAGE, CliError
from jetbridge.cli.output import cell
from jetbridge.model.backup import Kind


@dataclass
class Upload:
    """One reading of a snapshot, from which a server and some volumes get their data."""

    snapshot: Snapshot
    server: str | None = None
    volumes: list[str] = field(default_factory=list)


def named(snapshots: Sequence[Snapshot], key: str) -> list[Snapshot]:
    """Return the snapshots of the server or volume that has this ID, or once had this name."""
    subjects = {each.subject for each in snapshots if each.subject == key} or {
        each.subject for each in snapshots if key == (each.tags.get("name") or each.tags["kind"])
    }
    if len(subjects) > 1:
        newest = {each.subject: each for each in snapshots if each.subject in subjects}.values()
        choices = ", ".join(map(_with_origin, sorted(newest, key=lambda each: each.time, reverse=True)))
        raise CliError(f"several have the name {key!r}: use one of the IDs {choices}", USAGE)
    if not subjects:
        raise CliError(_why_none(snapshots, key), NOT_FOUND)
    return [each for each in snapshots if each.subject in subjects]


def _with_origin(snapshot: Snapshot) -> str:
    project = cell(snapshot.tags.get("project_name") or snapshot.tags.get("project_id"))
    when = f"{snapshot.time.astimezone():%Y-%m-%d %H:%M}"
    return f"{snapshot.subject} ({snapshot.tags['kind']} of project {project}, last saved {when})"


def _why_none(snapshots: Sequence[Snapshot], key: str) -> str:
    for each in reversed(snapshots):
        if key in each.volumes:
            return f"{key} has no backup of its own. It is in the backups of server {each.subject}"
        if key in (each.id, each.id[:8]):
            return f"{key} is a snapshot. Name what it holds: jetbridge backups restore {each.subject} --snapshot {key}"
    if key.endswith(".tar.gz"):
        return f"{cell(key)} has no backup. If it is a file of `jetbridge backup`, add --all"
    return (
        f"{cell(key)} has no backup. `jetbridge backups list` shows the names and IDs. An attached volume is in the"
        " backups of its server"
    )


def with_id(snapshots: Sequence[Snapshot], prefix: str, list_command: str) -> Snapshot:
    matches = [each for each in snapshots if each.id.startswith(prefix)]
    if len(matches) != 1:
        raise CliError(f"--snapshot {prefix!r} names none of those that `{list_command}` shows, or several", NOT_FOUND)
    return matches[0]


def control_plane(snapshots: Sequence[Snapshot], own: str | None, *, in_use: bool, prefix: str | None) -> Snapshot:
    """Return the control plane to restore. ``own`` is the ID of this installation, if backups were set up for it."""
    saved = [each for each in snapshots if each.tags["kind"] == Kind.CONTROL_PLANE]
    newest = {each.subject: each for each in saved}
    if not saved:
        raise CliError("the repository has no backup of a control plane. Restore each server by its name", NOT_FOUND)
    if prefix is not None:
        chosen = with_id(saved, prefix, "jetbridge backups list")
    elif in_use and own in newest:
        chosen = newest[str(own)]
    else:
        chosen, *others = [each for key, each in newest.items() if key != own] or newest.values()
        if others and not in_use:
            choices = ", ".join(f"{each.id[:8]} ({each.time:%Y-%m-%d %H:%M})" for each in (chosen, *others))
            raise CliError(f"the repository holds several installations. Give one with --snapshot: {choices}", USAGE)
    if in_use and chosen.subject != own:
        raise CliError(
            "nothing was restored: this installation has servers or volumes of its own, and the backup is of another."
            " Restore on a new installation, or restore each server by its name"
        )
    return chosen


def uploads(
    snapshots: Sequence[Snapshot], missing: Sequence[Mapping[str, Any]], until: datetime | None
) -> tuple[list[Upload], list[Mapping[str, Any]]]:
    """Return the uploads in their order, and the ``missing`` servers and volumes that have no backup.

    Each gets its last backup before ``until``, or else its first. A server needs its volumes, so those that come from
    another snapshot go first.
    """
    candidates: dict[str, list[Snapshot]] = {}
    for snapshot in snapshots:
        for key in {snapshot.subject, *snapshot.volumes}:
            candidates.setdefault(key, []).append(snapshot)

    def best(key: str) -> Snapshot:
        earlier = [each for each in candidates[key] if until is None or each.time <= until]
        return earlier[-1] if earlier else candidates[key][0]

    saved = [each for each in missing if each["id"] in candidates]
    servers = {each["id"]: Upload(best(each["id"]), each["id"]) for each in saved if each["kind"] == Kind.SERVER}
    others: dict[str, Upload] = {}
    for volume in (each for each in saved if each["kind"] == Kind.VOLUME):
        snapshot, upload = best(volume["id"]), servers.get(volume["server_id"])
        if upload is None or upload.snapshot != snapshot:
            upload = others.setdefault(snapshot.id, Upload(snapshot))
        upload.volumes.append(volume["id"])
    return [*others.values(), *servers.values()], [each for each in missing if each["id"] not in candidates]
