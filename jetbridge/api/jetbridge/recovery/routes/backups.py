"""/jetbridge/v1/backups: what the nightly backup covers, and its results. `jetbridge backups` stores the data itself."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Annotated

from fastapi import APIRouter
from pydantic import AwareDatetime, Field, StringConstraints

from jetbridge import limits
from jetbridge.api.call import ComputeCall
from jetbridge.api.fields import Body, Text, Uuid
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.names import NamesOf
from jetbridge.api.policy import needs
from jetbridge.api.results import returns, returns_nothing
from jetbridge.db import backups, locks, servers, volumes
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import Conflict
from jetbridge.files.backup_notes import BackupNotes
from jetbridge.model.backup import RECENT, Kind, Record, RepositoryState, Subject, left_out
from jetbridge.views.backups import (
    BackupExpiry,
    BackupList,
    BackupOmissions,
    BackupSetting,
    BackupSubject,
    BackupSummary,
    BackupView,
    SomeBackups,
)

SAVE = "jetbridge:backups:save"
_NOT_SET_UP = "The nightly backup of this installation is not set up. Run `jetbridge backups setup`."
NAMED = 10
"""How many subjects a summary names."""

_EARLIEST, _LATEST = datetime(1970, 1, 1, tzinfo=UTC), datetime(9999, 1, 1, tzinfo=UTC)
Message = Annotated[Text, StringConstraints(max_length=2000)]


class Switch(Body):
    enabled: bool


class Result(Body):
    """``volumes`` were saved with the server. If the ``error`` is damage, ``good_at`` is the time of the last good backup."""

    id: Uuid
    kind: Kind
    volumes: Annotated[tuple[Uuid, ...], Field(max_length=limits.EXPORT_FILES.maximum)] = ()
    error: Message | None = None
    good_at: Annotated[AwareDatetime, Field(gt=_EARLIEST, lt=_LATEST)] | None = None


class RepositoryReport(Body):
    checked_at: AwareDatetime | None = None
    damage: Message | None = None
    check_error: Message | None = None
    retention_error: Message | None = None


class Expiry(Body):
    """``forgotten`` are deleted servers and volumes that no longer have snapshots."""

    days: Annotated[int, Field(ge=0, le=limits.KEPT_BACKUPS.maximum)]
    forgotten: tuple[Uuid, ...] = ()


router = APIRouter(prefix=f"{PREFIX}/backups")


@router.get("", dependencies=[needs("jetbridge:backups:list")], **returns(BackupList))
def index(call: ComputeCall, names: NamesOf) -> BackupList:
    """List the last backup of each server and volume.

    A member sees those of the project, without the errors, which may name hosts.
    """
    may_save = call.allowed(SAVE)
    with call.services.database.read() as conn:
        found = covered(conn, call.services.backup_notes, call.context.project_scope)
        installation = backups.control_plane(conn)
    views: list[BackupView] = []
    for subject in found or ():
        view = _view(subject)
        if subject.error and not may_save:
            view["error"] = "An administrator can read why."
        views.append({**view, "project_name": names.projects.get(subject.project_id or "", subject.project_id)})
    return {
        "enabled": found is not None,
        "installation": installation.id if installation and may_save else None,
        "backups": views,
    }


@router.get("/left-out", dependencies=[needs(SAVE)], **returns(BackupOmissions))
def list_left_out(call: ComputeCall) -> BackupOmissions:
    """List the servers and the services whose data the nightly backup does not save."""
    with call.services.database.read() as conn:
        omitted = list(left_out(servers.find(conn, ServerFilter()), volumes.all_without_metadata(conn)))
    texts = [f"server {server.display_name} ({server.uuid}): {reason}" for server, reason in omitted]
    if call.services.settings.cinder.endpoint_override:
        texts.append("the volumes in Cinder")
    if call.services.glance:
        texts.append("the images in Glance, except the disks of shelved servers")
    return {"left_out": texts}


@router.put("", dependencies=[needs(SAVE)], **returns(BackupSetting))
def switch(body: Switch, call: ComputeCall) -> BackupSetting:
    """Begin or cease to expect a backup every night. The installation keeps its ID."""

    def write(conn: Connection) -> str:
        locks.acquire(conn, "backups")
        now = utcnow()
        record = backups.control_plane(conn) or Record(call.services.new_id(), Kind.CONTROL_PLANE, now)
        backups.save(conn, replace(record, ended_at=None if body.enabled else now))
        return record.id

    return {"enabled": body.enabled, "installation": call.services.database.write(write)}


@router.post("/results", dependencies=[needs(SAVE)], **returns_nothing())
def record_result(body: Result, call: ComputeCall) -> None:
    """Record that a server or volume was saved, with these ``volumes``, or the ``error``."""
    call.services.database.write(partial(_record, body))


@router.post("/repository", dependencies=[needs(SAVE)], **returns_nothing())
def record_repository(body: RepositoryReport, call: ComputeCall) -> None:
    """Record damage to the repository, and how its last check and retention ended. An absent field keeps its value."""

    def write(conn: Connection) -> None:
        locks.acquire(conn, "backups")
        if (installation := backups.control_plane(conn)) is None:
            raise Conflict(_NOT_SET_UP)
        given = body.model_dump(mode="json", exclude_unset=True)
        state = replace(installation.repository or RepositoryState(), **given)
        backups.save(conn, replace(installation, repository=state))

    call.services.database.write(write)


@router.post("/expiry", dependencies=[needs(SAVE)], **returns(BackupExpiry))
def expire(body: Expiry, call: ComputeCall) -> BackupExpiry:
    """Return the servers and volumes that have been deleted for ``days``, and all others that have backups."""

    def write(conn: Connection) -> BackupExpiry:
        backups.forget(conn, body.forgotten)
        now = utcnow()
        expired = backups.deleted_before(conn, now, now - timedelta(days=body.days))
        return {"expired": expired, "retained": sorted(backups.recorded(conn).difference(expired))}

    return call.services.database.write(write)


def _record(result: Result, conn: Connection) -> None:
    locks.acquire(conn, "backups")
    now, installation = utcnow(), backups.control_plane(conn)
    if installation is None or (result.kind is Kind.CONTROL_PLANE) != (result.id == installation.id):
        raise Conflict(_NOT_SET_UP)
    for key, kind in ((result.id, result.kind), *((each, Kind.VOLUME) for each in result.volumes)):
        record = backups.find(conn, key) or Record(key, kind, now)
        saved_at = record.saved_at if result.error else now
        if "good_at" in result.model_fields_set:
            saved_at = result.good_at.astimezone(UTC).replace(tzinfo=None) if result.good_at else None
        backups.save(conn, replace(record, error=result.error, saved_at=saved_at))


def covered(conn: Connection, notes: BackupNotes | None, project_id: str | None = None) -> list[Subject] | None:
    """Like ``backups.subjects``. A night that could not begin or end counts as a failure of the control plane."""
    return _covered(conn, notes.failure() if notes and project_id is None else None, project_id)


def _covered(conn: Connection, failure: str | None, project_id: str | None = None) -> list[Subject] | None:
    found = backups.subjects(conn, utcnow(), project_id)
    if found and failure:
        found[-1] = replace(found[-1], error=failure)
    return found


def repository_state(conn: Connection) -> RepositoryState:
    installation = backups.control_plane(conn)
    return (installation and installation.repository) or RepositoryState()


def summary(conn: Connection, notes: BackupNotes | None = None) -> BackupSummary:
    """Return the part of the service's status."""
    failure, own_disk = (notes.failure(), notes.folder_on_own_disk()) if notes else (None, None)
    found = _covered(conn, failure)
    if found is None:
        failure = own_disk = None
    due = [each for each in found or () if not each.opted_out]
    overdue, failed = [each for each in due if each.overdue], [each for each in due if each.error]
    repository = repository_state(conn)
    return {
        "enabled": found is not None,
        "recent_hours": RECENT // timedelta(hours=1),
        "covered": len(due),
        "saved": sum(each.saved_at is not None and not each.overdue for each in due),
        "opted_out": len(found or ()) - len(due),
        "overdue": _some(overdue),
        "failed": _some(failed),
        "night_error": failure,
        "on_own_disk": own_disk,
        "repository": {
            "checked_at": repository.checked_at,
            "damage": repository.damage,
            "check_error": repository.check_error,
            "retention_error": repository.retention_error,
        },
    }


def _some(subjects: Sequence[Subject]) -> SomeBackups:
    return {"count": len(subjects), "first": [_view(each) for each in subjects[:NAMED]]}


def _view(subject: Subject) -> BackupSubject:
    return {
        "id": subject.id,
        "kind": subject.kind,
        "name": subject.name,
        "project_id": subject.project_id,
        "user_id": subject.user_id,
        "volumes": list(subject.volumes),
        "opted_out": subject.opted_out,
        "saved_at": f"{subject.saved_at:%Y-%m-%dT%H:%M:%SZ}" if subject.saved_at else None,
        "error": subject.error,
        "overdue": subject.overdue,
    }
