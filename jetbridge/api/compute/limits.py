"""``limits``: a project's quota and its use, under the names of the original API."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter

from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.quota_sets import limits_of, used_by
from jetbridge.api.policy import needs
from jetbridge.quota import networks as network_quota
from jetbridge.quota.resources import FLOATING_IP, SECURITY_GROUP

router = APIRouter(tags=["limits"])

_LIMITS = {
    "maxServerMeta": "metadata_items",
    "maxTotalInstances": "instances",
    "maxTotalCores": "cores",
    "maxTotalRAMSize": "ram",
    "maxTotalKeypairs": "key_pairs",
    "maxServerGroups": "server_groups",
    "maxServerGroupMembers": "server_group_members",
    "maxImageMeta": "metadata_items",
    "maxPersonality": "injected_files",
    "maxPersonalitySize": "injected_file_content_bytes",
    "maxSecurityGroups": "security_groups",
    "maxSecurityGroupRules": "security_group_rules",
    "maxTotalFloatingIps": "floating_ips",
}


def _project(call: Call, project: str | None) -> str:
    if project is None or project == call.context.project:
        return call.context.project
    call.require("os_compute_api:limits:other_project")
    return project


@router.get("/limits", dependencies=[needs("os_compute_api:limits")])
def limits(call: ComputeCall, tenant_id: str | None = None, reserved: str | None = None) -> dict[str, Any]:
    project = _project(call, tenant_id)
    with call.services.database.read() as conn:
        quota, used = limits_of(call, conn, project), used_by(conn, project)
        network = network_quota.used(conn, project, (SECURITY_GROUP, FLOATING_IP))
    absolute = {
        **{field: quota[resource] for field, resource in _LIMITS.items()},
        "totalInstancesUsed": used["instances"],
        "totalCoresUsed": used["cores"],
        "totalRAMUsed": used["ram"],
        "totalServerGroupsUsed": used["server_groups"],
        "totalSecurityGroupsUsed": network[SECURITY_GROUP],
        "totalFloatingIpsUsed": network[FLOATING_IP],
    }
    return {"limits": {"rate": [], "absolute": call.shape("limits", absolute)}}
