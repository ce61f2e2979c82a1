"""The list of extensions, by which clients older than microversions detect features. It names only what works."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter

from jetbridge.api.policy import needs
from jetbridge.errors import NotFound

router = APIRouter(tags=["lists"], dependencies=[needs("os_compute_api:extensions")])

NAMES = {
    "OS-EXT-AZ": "ExtendedAvailabilityZone",
    "OS-EXT-IPS": "ExtendedIps",
    "OS-EXT-SRV-ATTR": "ExtendedServerAttributes",
    "OS-EXT-STS": "ExtendedStatus",
    "OS-SCH-HNT": "SchedulerHints",
    "OS-SRV-USG": "ServerUsage",
    "os-aggregates": "Aggregates",
    "os-attach-interfaces": "AttachInterfaces",
    "os-availability-zone": "AvailabilityZone",
    "os-config-drive": "ConfigDrive",
    "os-console-output": "ConsoleOutput",
    "os-consoles": "Consoles",
    "os-evacuate": "Evacuate",
    "os-flavor-access": "FlavorAccess",
    "os-flavor-extra-specs": "FlavorExtraSpecs",
    "os-flavor-manage": "FlavorManage",
    "os-hypervisors": "Hypervisors",
    "os-instance-actions": "InstanceActions",
    "os-keypairs": "Keypairs",
    "os-multiple-create": "MultipleCreate",
    "os-quota-sets": "Quotas",
    "os-server-external-events": "ServerExternalEvents",
    "os-server-groups": "ServerGroups",
    "os-services": "Services",
    "os-shelve": "Shelve",
    "os-simple-tenant-usage": "SimpleTenantUsage",
    "os-user-data": "UserData",
}


@router.get("/extensions")
def index() -> dict[str, Any]:
    return {"extensions": [_view(alias) for alias in NAMES]}


@router.get("/extensions/{alias}")
def show(alias: str) -> dict[str, Any]:
    if alias not in NAMES:
        raise NotFound(noun="Extension", key=alias)
    return {"extension": _view(alias)}


def _view(alias: str) -> dict[str, Any]:
    return {
        "alias": alias,
        "name": NAMES[alias],
        "description": "",
        "namespace": "https://docs.openstack.org/api-ref/compute/",
        "updated": "2014-12-03T00:00:00Z",
        "links": [],
    }
