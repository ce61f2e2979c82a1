"""Quotas of the embedded Network API."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from fastapi import APIRouter, Response

from jetbridge.api import policy
from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.compute.quota_sets import QuotaSet
from jetbridge.api.fields import Body
from jetbridge.api.policy import needs
from jetbridge.api.quota_owners import ProjectId
from jetbridge.api.validation import shorten
from jetbridge.db import quotas as db
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.quota import networks as quota
from jetbridge.quota.changes import change_limits, reset_limits
from jetbridge.quota.resources import NETWORK_RESOURCES, UNLIMITED

RESOURCES = (*NETWORK_RESOURCES, "router", "router_route", "subnetpool", "rbac_policy")
"""Clients set all of Neutron's limits together. None of the last four can be created here, so any limit holds."""


class Quota(QuotaSet):
    check_limit: bool = False


class UpdateQuota(Body):
    quota: Quota


router = APIRouter(prefix="/v2.0/quotas/{project}")


@router.get("")
def show(services: ServicesOf, project_id: ProjectId, context: ContextOf) -> Any:
    policy.require_own_project(context, project_id, "Quota", project_id)
    with services.database.read() as conn:
        return {"quota": _filled(quota.limits(conn, project_id))}


@router.get("/default")
def defaults(services: ServicesOf, project_id: ProjectId) -> Any:
    with services.database.read() as conn:
        return {"quota": _filled(db.defaults(conn))}


@router.get("/details")
@router.get("/details.json")
def details(services: ServicesOf, project_id: ProjectId, context: ContextOf) -> Any:
    policy.require_own_project(context, project_id, "Quota", project_id)
    with services.database.read() as conn:
        limits, used = _filled(quota.limits(conn, project_id)), quota.used(conn, project_id)
    return {
        "quota": {name: {"limit": limit, "used": used.get(name, 0), "reserved": 0} for name, limit in limits.items()}
    }


@router.put("", dependencies=[needs("update_quota")])
def update(services: ServicesOf, context: ContextOf, project_id: ProjectId, body: UpdateQuota) -> Any:
    changes = body.quota.model_extra or {}
    if unknown := changes.keys() - set(RESOURCES):
        raise Invalid(f"Unknown quota resource {shorten(min(unknown))}: use {', '.join(RESOURCES)}.")

    def write(conn: Connection) -> dict[str, int]:
        for name, used in () if body.quota.force else quota.used(conn, project_id).items():
            if UNLIMITED < changes.get(name, UNLIMITED) < used:
                raise Invalid(
                    f"Quota limit {changes[name]} for {name} is below the {used} in use. Use force to set it anyway."
                )
        change_limits(conn, context, project_id, changes)
        return _filled(quota.limits(conn, project_id))

    return {"quota": services.database.write(write)}


@router.delete("", dependencies=[needs("delete_quota")])
def delete(services: ServicesOf, context: ContextOf, project_id: ProjectId) -> Response:
    """Revert to the defaults."""
    services.database.write(lambda conn: reset_limits(conn, context, project_id, RESOURCES))
    return Response(status_code=204)


def _filled(limits: Mapping[str, int]) -> dict[str, int]:
    return {name: limits.get(name, UNLIMITED) for name in RESOURCES}
