"""Chooses the snapshots that a restore reads. Pure. Each function takes complete snapshots, oldest first."""

from __future__ import annotations

from collections.abc import Sequence

from jetbridge.cli.machine.backups.restic import Snapshot
from jetbridge.cli.shared.failures import NOT_FOUND, USAGE, CliError
from jetbridge.cli.shared.output import cell
from jetbridge.cli.shared.times import local_time
from jetbridge.model.backup import Kind


def _subjects_named(snapshots: Sequence[Snapshot], key: str) -> set[str]:
    if any(key in (each.subject, *each.volumes) for each in snapshots):
        return {key}
    subjects = {each.subject for each in snapshots if key == (each.tags.get("name") or each.tags["kind"])}
    if not subjects:
        raise CliError(_why_none(snapshots, key), NOT_FOUND)
    return subjects


def subject_named(snapshots: Sequence[Snapshot], key: str, prefix: str | None = None) -> str:
    """Return the ID of the server or volume that has this ID, or once had this name.

    The ``prefix`` of a snapshot's ID decides between namesakes.
    """
    newest = {each.subject: each for each in snapshots}
    subjects = _subjects_named(snapshots, key)
    if prefix and (chosen := subjects & {each.subject for each in snapshots if each.id.startswith(prefix)}):
        subjects = chosen
    if len(subjects) > 1:
        choices = sorted((newest[each] for each in subjects), key=lambda each: each.time, reverse=True)
        raise CliError(
            f"several have the name {key!r}: use one of the IDs {', '.join(map(_with_origin, choices))}", USAGE
        )
    return subjects.pop()


def named(snapshots: Sequence[Snapshot], key: str) -> list[Snapshot]:
    """Return the snapshots that hold any server or volume with this ID or name.

    A volume's include those of the servers that had it.
    """
    subjects = _subjects_named(snapshots, key)
    return [each for each in snapshots if subjects & {each.subject, *each.volumes}]


def _with_origin(snapshot: Snapshot) -> str:
    project = cell(snapshot.tags.get("project_name") or snapshot.tags.get("project_id"))
    return f"{snapshot.subject} ({snapshot.tags['kind']} of project {project}, last saved {local_time(snapshot.time)})"


def _why_none(snapshots: Sequence[Snapshot], key: str) -> str:
    for each in reversed(snapshots):
        if key in (each.id, each.id[:8]):
            return f"{key} is a snapshot. Name what it holds: jetbridge backups restore {each.subject} --snapshot {key}"
    if key.endswith(".tar.gz"):
        return f"{cell(key)} has no backup. If it is a file of `jetbridge backup`, add --all"
    return (
        f"{cell(key)} has no backup. `jetbridge backups list` shows the names and IDs. Name an attached volume by"
        " its ID, which is in `jetbridge backups list SERVER --json`"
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
            choices = ", ".join(f"{each.subject} (last saved {local_time(each.time)})" for each in (chosen, *others))
            raise CliError(f"the repository holds several installations. Give one with --snapshot: {choices}", USAGE)
    if in_use and chosen.subject != own:
        raise CliError(
            "nothing was restored: this installation has servers or volumes of its own, and the backup is of another."
            " Restore on a new installation, or restore each server by its name"
        )
    return chosen
