"""``os-quota-sets`` and ``os-quota-class-sets``: the limits that the Compute API defines."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from typing import Annotated, Any

from fastapi import APIRouter, Response
from pydantic import BeforeValidator, ConfigDict, Field

from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.fields import MAX_INT, Body, Line, _no_boolean
from jetbridge.api.policy import needs
from jetbridge.api.quota_owners import ProjectId, UserId
from jetbridge.api.validation import shorten
from jetbridge.db import quota_usage
from jetbridge.db import quotas as db
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.quota.changes import change_limits, reset_limits
from jetbridge.quota.resources import COMPUTE_RESOURCES, KEY_PAIRS, SERVER_GROUPS, UNLIMITED
from jetbridge.quota.usage import project_usage

router = APIRouter(tags=["limits"])

RULE = "os_compute_api:os-quota-sets"
CLASS_RULE = "os_compute_api:os-quota-class-sets"

LEGACY_RESOURCES = (
    *("fixed_ips", "floating_ips", "security_groups", "security_group_rules"),
    *("injected_files", "injected_file_content_bytes", "injected_file_path_bytes"),
)
"""Resources of old microversions. The Compute API creates none of them, so any limit holds."""

RESOURCES = (*COMPUTE_RESOURCES, *LEGACY_RESOURCES)

QuotaLimit = Annotated[int, BeforeValidator(_no_boolean), Field(ge=UNLIMITED, le=MAX_INT)]


class QuotaSet(Body):
    model_config = ConfigDict(extra="allow")
    __pydantic_extra__: dict[str, QuotaLimit] = Field(init=False)

    force: bool = False


class UpdateQuotaSet(Body):
    quota_set: QuotaSet


class UpdateQuotaClass(Body):
    quota_class_set: dict[str, QuotaLimit]


def limits_of(call: Call, conn: Connection, project_id: str, user_id: str | None = None) -> dict[str, int]:
    """Return every limit of the Compute API. A user without an own limit has the project's."""
    own = db.limits(conn, project_id, user_id) if user_id else {}
    return _fill_unlimited(call.services.quotas.limits_for(conn, project_id) | own)


def used_by(conn: Connection, project_id: str, user_id: str | None = None) -> Counter[str]:
    used = project_usage(conn, project_id, None).total(user_id or None)
    used[SERVER_GROUPS] = quota_usage.group_count(conn, project_id, user_id)
    used[KEY_PAIRS] = quota_usage.key_pair_count(conn, user_id) if user_id else 0
    return used


@router.get("/os-quota-sets/{project}", dependencies=[needs(f"{RULE}:show")])
def show(project_id: ProjectId, call: ComputeCall, user_id: UserId) -> dict[str, Any]:
    call.require(f"{RULE}:show", project_id)
    with call.services.database.read() as conn:
        return {"quota_set": {"id": project_id, **call.shape("quota", limits_of(call, conn, project_id, user_id))}}


@router.get("/os-quota-sets/{project}/defaults", dependencies=[needs(f"{RULE}:defaults")])
def defaults(project_id: ProjectId, call: ComputeCall) -> dict[str, Any]:
    return {"quota_set": {"id": project_id, **_defaults(call, "quota")}}


@router.get("/os-quota-sets/{project}/detail", dependencies=[needs(f"{RULE}:detail")])
def detail(project_id: ProjectId, call: ComputeCall, user_id: UserId) -> dict[str, Any]:
    call.require(f"{RULE}:detail", project_id)
    with call.services.database.read() as conn:
        limits, used = limits_of(call, conn, project_id, user_id), used_by(conn, project_id, user_id)
    full = {name: {"limit": limit, "in_use": used[name], "reserved": 0} for name, limit in limits.items()}
    return {"quota_set": {"id": project_id, **call.shape("quota", full)}}


@router.put("/os-quota-sets/{project}", dependencies=[needs(f"{RULE}:update")])
def update(project_id: ProjectId, body: UpdateQuotaSet, call: ComputeCall, user_id: UserId) -> dict[str, Any]:
    call.require(f"{RULE}:update", project_id)
    changes = body.quota_set.model_extra or {}
    _refuse_unknown("quota_set", changes, call.shape("quota", _fill_unlimited({})))

    def write(conn: Connection) -> dict[str, int]:
        change_limits(conn, call.context, project_id, changes, user_id)
        if not body.quota_set.force:
            _check_range(changes, used_by(conn, project_id, user_id), limits_of(call, conn, project_id))
        return limits_of(call, conn, project_id, user_id)

    return {"quota_set": call.shape("quota", call.services.database.write(write))}


@router.delete(
    "/os-quota-sets/{project}", status_code=202, dependencies=[needs(f"{RULE}:delete")], response_class=Response
)
def delete(project_id: ProjectId, call: ComputeCall, user_id: UserId) -> Response:
    """Revert to the defaults. Limits on devices and image storage stay."""
    call.require(f"{RULE}:delete", project_id)
    call.services.database.write(lambda conn: reset_limits(conn, call.context, project_id, RESOURCES, user_id))
    return Response(status_code=202)


@router.get("/os-quota-class-sets/{class_name}", dependencies=[needs(f"{CLASS_RULE}:show")])
def show_class(class_name: Line, call: ComputeCall) -> dict[str, Any]:
    return {"quota_class_set": {"id": class_name, **_defaults(call, "quota_class")}}


@router.put("/os-quota-class-sets/{class_name}", dependencies=[needs(f"{CLASS_RULE}:update")])
def update_class(class_name: Line, body: UpdateQuotaClass, call: ComputeCall) -> dict[str, Any]:
    if class_name != db.DEFAULT_CLASS:
        raise Invalid(f"Quota class {class_name!r} would apply to no project. Use the class {db.DEFAULT_CLASS}.")
    known = call.shape("quota_class", _fill_unlimited({})) | dict.fromkeys(COMPUTE_RESOURCES)
    _refuse_unknown("quota_class_set", body.quota_class_set, known)
    call.services.database.write(lambda conn: db.set_defaults(conn, body.quota_class_set))
    return {"quota_class_set": _defaults(call, "quota_class")}


def _fill_unlimited(limits: Mapping[str, int]) -> dict[str, int]:
    return {name: limits.get(name, UNLIMITED) for name in RESOURCES}


def _defaults(call: Call, view: str) -> dict[str, Any]:
    with call.services.database.read() as conn:
        return call.shape(view, _fill_unlimited(db.defaults(conn)))


def _refuse_unknown(field: str, changes: Mapping[str, int], known: Mapping[str, object]) -> None:
    if unknown := changes.keys() - known.keys():
        raise Invalid(
            f"Invalid input for field/attribute {field}. Additional properties are not allowed ({shorten(min(unknown))}"
            f" was unexpected): use {', '.join(known)}. Limit devices with `jetbridge quota set`."
        )


def _check_range(changes: Mapping[str, int], used: Counter[str], of_project: Mapping[str, int]) -> None:
    for name, limit in changes.items():
        if UNLIMITED < limit < used[name]:
            raise Invalid(
                f"Quota limit {limit} for {name} is below the {used[name]} in use or waiting. Use force to set it anyway;"
                " waiting requests then still start."
            )
        if of_project[name] != UNLIMITED and not 0 <= limit <= of_project[name]:
            raise Invalid(
                f"Quota limit {limit} for {name} is above the project's {of_project[name]}. Raise that first."
            )
