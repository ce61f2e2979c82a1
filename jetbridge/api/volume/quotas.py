"""The routes of volume quotas and limits. `jetbridge quota` shows the same numbers."""

from __future__ import annotations

from typing import Any, Literal

from fastapi import APIRouter, Response

from jetbridge.api import policy
from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.compute.quota_sets import QuotaLimit
from jetbridge.api.fields import Body, Line
from jetbridge.api.policy import needs
from jetbridge.api.quota_owners import ProjectId
from jetbridge.api.services import ApiServices
from jetbridge.db import quotas
from jetbridge.quota import volumes
from jetbridge.quota.changes import change_limits, reset_limits
from jetbridge.quota.resources import PER_VOLUME_GIGABYTES, UNLIMITED, VOLUME_RESOURCES, Allowance

SHOW, UPDATE = "volume_extension:quotas:show", "volume_extension:quotas:update"
_WITHOUT_USAGE = (PER_VOLUME_GIGABYTES, "backups", "backup_gigabytes", "groups")
"""There are no backups or groups, so any limit on them holds."""
RESOURCES = (*VOLUME_RESOURCES, *_WITHOUT_USAGE)


class Limits(Body):
    volumes: QuotaLimit | None = None
    snapshots: QuotaLimit | None = None
    gigabytes: QuotaLimit | None = None
    per_volume_gigabytes: QuotaLimit | None = None
    backups: QuotaLimit | None = None
    backup_gigabytes: QuotaLimit | None = None
    groups: QuotaLimit | None = None
    tenant_id: Line | None = None
    id: Line | None = None

    def changes(self) -> quotas.Changes:
        return self.model_dump(include=set(RESOURCES), exclude_none=True)


class UpdateQuotas(Body):
    quota_set: Limits


class UpdateDefaults(Body):
    quota_class_set: Limits


router = APIRouter()


def allowances(services: ApiServices, project_id: str) -> list[Allowance]:
    with services.database.read() as conn:
        return volumes.allowances(conn, project_id)


def default_limits(services: ApiServices) -> dict[str, int]:
    with services.database.read() as conn:
        stored = quotas.defaults(conn)
    return {name: stored.get(name, UNLIMITED) for name in RESOURCES}


@router.get("/v3/limits", dependencies=[needs("limits_extension:used_limits")])
def limits(services: ServicesOf, context: ContextOf, project_id: Line | None = None) -> Any:
    absolute = {"maxTotalBackups": 0, "maxTotalBackupGigabytes": 0}
    absolute |= {"totalBackupsUsed": 0, "totalBackupGigabytesUsed": 0}
    for each in allowances(services, project_id if project_id and context.is_admin else context.project):
        name = each.resource.capitalize()
        absolute[f"maxTotal{name.replace('Gigabytes', 'VolumeGigabytes')}"] = each.limit
        absolute[f"total{name}Used"] = each.used
    return {"limits": {"rate": [], "absolute": absolute}}


@router.get("/v3/os-quota-sets/{project}", dependencies=[needs(SHOW)])
def show(services: ServicesOf, project_id: ProjectId, context: ContextOf, usage: bool = False) -> Any:
    policy.require_own_project(context, project_id, "Quota", project_id)
    with services.database.read() as conn:
        stored = quotas.defaults(conn) | quotas.limits(conn, project_id)
    others = [Allowance(name, stored.get(name, UNLIMITED), 0) for name in _WITHOUT_USAGE]
    found = {
        each.resource: {"limit": each.limit, "in_use": each.used, "reserved": 0} if usage else each.limit
        for each in (*allowances(services, project_id), *others)
    }
    return {"quota_set": {"id": project_id, **found}}


@router.get("/v3/os-quota-sets/{project}/defaults", dependencies=[needs(SHOW)])
def defaults(services: ServicesOf, project_id: ProjectId) -> Any:
    return {"quota_set": {"id": project_id, **default_limits(services)}}


@router.put("/v3/os-quota-sets/{project}", dependencies=[needs(UPDATE)])
def update(services: ServicesOf, project_id: ProjectId, body: UpdateQuotas, context: ContextOf) -> Any:
    services.database.write(lambda conn: change_limits(conn, context, project_id, body.quota_set.changes()))
    return show(services, project_id, context)


@router.delete("/v3/os-quota-sets/{project}", dependencies=[needs("volume_extension:quotas:delete")])
def delete(services: ServicesOf, context: ContextOf, project_id: ProjectId) -> Response:
    services.database.write(lambda conn: reset_limits(conn, context, project_id, RESOURCES))
    return Response()


@router.get("/v3/os-quota-class-sets/{name}", dependencies=[needs(UPDATE)])
def show_defaults(services: ServicesOf, name: Literal["default"]) -> Any:
    return {"quota_class_set": {"id": name, **default_limits(services)}}


@router.put("/v3/os-quota-class-sets/{name}", dependencies=[needs(UPDATE)])
def update_defaults(services: ServicesOf, name: Literal["default"], body: UpdateDefaults) -> Any:
    services.database.write(lambda conn: quotas.set_defaults(conn, body.quota_class_set.changes()))
    return {"quota_class_set": default_limits(services)}
