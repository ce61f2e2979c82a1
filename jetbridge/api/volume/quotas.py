"""The routes of volume quotas and limits. `jetbridge quota` shows the same numbers."""

from __future__ import annotations

from typing import Any, Literal

from fastapi import APIRouter, Response

from jetbridge.api import policy
from jetbridge.api.call import ContextOf
from jetbridge.api.compute.quota_sets import QuotaLimit
from jetbridge.api.fields import Body, Line
from jetbridge.api.policy import needs
from jetbridge.db import quotas
from jetbridge.db.engine import Database
from jetbridge.quota import volumes
from jetbridge.quota.resources import UNLIMITED, VOLUME_RESOURCES, Allowance

SHOW, UPDATE = "volume_extension:quotas:show", "volume_extension:quotas:update"


class Limits(Body):
    volumes: QuotaLimit | None = None
    snapshots: QuotaLimit | None = None
    gigabytes: QuotaLimit | None = None
    tenant_id: Line | None = None

    def changes(self) -> quotas.Changes:
        return self.model_dump(include=set(VOLUME_RESOURCES), exclude_none=True)


class UpdateQuotas(Body):
    quota_set: Limits


class UpdateDefaults(Body):
    quota_class_set: Limits


def add_quotas(routes: APIRouter, database: Database) -> None:
    def allowances(project: str) -> list[Allowance]:
        with database.read() as conn:
            return volumes.allowances(conn, project)

    def default_limits() -> dict[str, int]:
        with database.read() as conn:
            stored = quotas.defaults(conn)
        return {name: stored.get(name, UNLIMITED) for name in VOLUME_RESOURCES}

    @routes.get("/v3/limits", dependencies=[needs("limits_extension:used_limits")])
    def limits(context: ContextOf, project_id: Line | None = None) -> Any:
        absolute = {"maxTotalBackups": 0, "maxTotalBackupGigabytes": 0}
        absolute |= {"totalBackupsUsed": 0, "totalBackupGigabytesUsed": 0}
        for each in allowances(project_id if project_id and context.is_admin else context.project):
            name = each.resource.capitalize()
            absolute[f"maxTotal{name.replace('Gigabytes', 'VolumeGigabytes')}"] = each.limit
            absolute[f"total{name}Used"] = each.used
        return {"limits": {"rate": [], "absolute": absolute}}

    @routes.get("/v3/os-quota-sets/{project}", dependencies=[needs(SHOW)])
    def show(project: Line, context: ContextOf, usage: bool = False) -> Any:
        policy.require_own_project(context, project, "Quota", project)
        found = {
            each.resource: {"limit": each.limit, "in_use": each.used, "reserved": 0} if usage else each.limit
            for each in allowances(project)
        }
        return {"quota_set": {"id": project, **found}}

    @routes.get("/v3/os-quota-sets/{project}/defaults", dependencies=[needs(SHOW)])
    def defaults(project: Line) -> Any:
        return {"quota_set": {"id": project, **default_limits()}}

    @routes.put("/v3/os-quota-sets/{project}", dependencies=[needs(UPDATE)])
    def update(project: Line, body: UpdateQuotas, context: ContextOf) -> Any:
        database.write(lambda conn: quotas.set_limits(conn, project, body.quota_set.changes()))
        return show(project, context)

    @routes.delete("/v3/os-quota-sets/{project}", dependencies=[needs("volume_extension:quotas:delete")])
    def delete(project: Line) -> Response:
        database.write(lambda conn: quotas.reset(conn, project, VOLUME_RESOURCES))
        return Response()

    @routes.put("/v3/os-quota-class-sets/{name}", dependencies=[needs(UPDATE)])
    def update_defaults(name: Literal["default"], body: UpdateDefaults) -> Any:
        database.write(lambda conn: quotas.set_defaults(conn, body.quota_class_set.changes()))
        return {"quota_class_set": default_limits()}
