"""/jetbridge/v1/quotas: all limits of a project, including devices and image storage, with their use."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Mapping
from contextlib import suppress

from fastapi import APIRouter

from jetbridge.api.call import ComputeCall, ServicesOf
from jetbridge.api.compute.quota_sets import QuotaLimit
from jetbridge.api.fields import Body, Line
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.device_names import DeviceNames
from jetbridge.api.jetbridge.names import Names, NamesOf
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.api.services import ApiServices
from jetbridge.config.volume_options import uses_cinder
from jetbridge.db import queue, quota_usage, volumes
from jetbridge.db import quotas as db
from jetbridge.db.connection import Connection
from jetbridge.db.kinds import inventories
from jetbridge.errors import Invalid
from jetbridge.pci.alias import find_alias
from jetbridge.pci.parsing import nearest
from jetbridge.placement.groups import SIZES
from jetbridge.placement.names import is_resource_class
from jetbridge.quota import demand, disk_growth, images, networks, waiting
from jetbridge.quota.changes import change_limits
from jetbridge.quota.resources import (
    COMPUTE_RESOURCES,
    DISK_GROWTH,
    FLOATING_IP,
    IMAGE_SIZE,
    IN_MIB,
    NETWORK_RESOURCES,
    PER_VOLUME_GIGABYTES,
    SERVER_GROUPS,
    SERVER_RESOURCES,
    UNLIMITED,
    VOLUME_RESOURCES,
    is_device_class,
)
from jetbridge.quota.usage import project_usage
from jetbridge.views.quotas import ProjectQuotas, QuotaList, QuotaView, RequestOverLimit

SHOW, UPDATE = "jetbridge:quotas:show", "jetbridge:quotas:update"
_NON_DEVICE_RESOURCES = (
    *COMPUTE_RESOURCES,
    IMAGE_SIZE,
    DISK_GROWTH,
    *VOLUME_RESOURCES,
    PER_VOLUME_GIGABYTES,
    *NETWORK_RESOURCES,
)
_ALWAYS_SHOWN = (*SERVER_RESOURCES, IMAGE_SIZE)


class QuotaChanges(Body):
    """A null limit reverts to the default."""

    limits: dict[Line, QuotaLimit | None]


router = APIRouter(prefix=PREFIX)


@router.get("/quotas", dependencies=[needs(SHOW)], **returns(ProjectQuotas))
def own(call: ComputeCall, names: NamesOf) -> ProjectQuotas:
    """Show the limits and the usage of the caller's project."""
    return _of_project(call.services, names, call.context.project)


@router.get("/quotas/{project}", dependencies=[needs(SHOW)], **returns(ProjectQuotas))
def show(project: Line, call: ComputeCall, names: NamesOf) -> ProjectQuotas:
    """Show the limits and the usage of a project."""
    return _of_project(call.services, names, names.project_id(call, project))


@router.put("/quotas/{project}", dependencies=[needs(UPDATE)], **returns(ProjectQuotas))
def update(project: Line, body: QuotaChanges, call: ComputeCall, names: NamesOf) -> ProjectQuotas:
    """Change a project's limits. A null limit reverts to the default."""
    project_id, changes = names.project_id(call, project), _resolved(call.services, body.limits)
    call.services.database.write(lambda conn: change_limits(conn, call.context, project_id, changes))
    return _of_project(call.services, names, project_id)


@router.get("/default-quotas", dependencies=[needs("os_compute_api:os-quota-sets:defaults")], **returns(QuotaList))
def defaults(services: ServicesOf) -> QuotaList:
    """Show the limits of projects that have none of their own."""
    with services.database.read() as conn:
        return {"quotas": _rows(services, conn, db.defaults(conn), None, None), "waiting_over_limit": []}


@router.put("/default-quotas", dependencies=[needs("os_compute_api:os-quota-class-sets:update")], **returns(QuotaList))
def update_defaults(services: ServicesOf, body: QuotaChanges, names: NamesOf) -> QuotaList:
    """Change the limits of projects that have none of their own."""
    changes = _resolved(services, body.limits)
    services.database.write(lambda conn: db.set_defaults(conn, changes))
    with services.database.read() as conn:
        over_limit = _waiting_over_limit(services, conn, names, None)
    return {**defaults(services), "waiting_over_limit": over_limit}


def _of_project(services: ApiServices, names: Names, project_id: str) -> ProjectQuotas:
    with services.database.read() as conn:
        used = project_usage(conn, project_id, quota_usage.device_kinds(conn)).total()
        used[IMAGE_SIZE] = images.used_mib(conn, project_id)
        used[DISK_GROWTH] = disk_growth.used_gb(conn, project_id)
        used.update(dict(zip(VOLUME_RESOURCES, volumes.usage(conn, project_id), strict=True)))
        used.update(networks.used(conn, project_id))
        used[SERVER_GROUPS] = quota_usage.group_count(conn, project_id)
        rows = _rows(services, conn, services.quotas.limits_for(conn, project_id), used, db.limits(conn, project_id))
        is_over = any(UNLIMITED < row["limit"] < (row["used"] or 0) for row in rows)
        over_limit = _waiting_over_limit(services, conn, names, project_id) if is_over else []
    project = names.projects.get(project_id, project_id)
    return {"project": project, "project_id": project_id, "quotas": rows, "waiting_over_limit": over_limit}


def _waiting_over_limit(
    services: ApiServices, conn: Connection, names: Names, project_id: str | None
) -> list[RequestOverLimit]:
    """List the requests of one project, or of all."""
    by_project: dict[str, list[queue.QueuedRequest]] = {}
    for request in queue.listing(conn, project_id):
        by_project.setdefault(request.spec.project_id, []).append(request)
    return [
        {"id": request.spec.instance_uuid, "name": request.name, "project": names.projects.get(project, project)}
        for project, requests in by_project.items()
        for request in waiting.over_limit(conn, project, requests, services.quotas.limits_for(conn, project))
    ]


def _rows(
    services: ApiServices,
    conn: Connection,
    limits: Mapping[str, int],
    used: Counter[str] | None,
    own: Container[str] | None,
) -> list[QuotaView]:
    """``used`` and ``own``, the resources with a limit of the project's own, are None for the defaults."""
    names = DeviceNames.read(conn)
    kinds, models = names.pools, names.by_class()

    def is_inherited(name: str) -> bool:
        return own is not None and name not in own

    offered = {each.resource_class for of_host in inventories(conn).values() for each in of_host}.union(
        *(demand.device_classes(kind.resource_class, kind.vendor_id, kind.product_id) for kind in kinds)
    )
    aliases: dict[str, list[str]] = {}
    for name in sorted(services.aliases):
        with suppress(Invalid):  # the alias has no single class
            aliases.setdefault(_resource(services, name), []).append(name)
    classes = sorted(filter(is_device_class, {*offered, *limits, *(used or ())}))
    shown = {
        *_ALWAYS_SHOWN,
        *limits,
        *(name for name in (*VOLUME_RESOURCES, DISK_GROWTH, FLOATING_IP) if used and used[name]),
    }
    with_usage = {*classes, *_ALWAYS_SHOWN, *VOLUME_RESOURCES, *NETWORK_RESOURCES, SERVER_GROUPS, DISK_GROWTH}
    return [
        {
            "resource": name,
            "limit": limits.get(name, 0 if name == DISK_GROWTH else UNLIMITED),
            "used": used[name] if used is not None and name in with_usage else None,
            "unit": "MiB" if name in IN_MIB else None,
            "aliases": aliases.get(name, []),
            "models": sorted(models.get(name, ())),
            "inherited": is_inherited(name),
            "offered": name in offered or name in _NON_DEVICE_RESOURCES,
        }
        for name in (*classes, *(name for name in _NON_DEVICE_RESOURCES if name in shown))
    ]


def _resolved(services: ApiServices, limits: db.Changes) -> db.Changes:
    changes: dict[str, int | None] = {}
    for name, limit in limits.items():
        resource = _resource(services, name)
        if changes.setdefault(resource, limit) != limit:
            raise Invalid(f"{name} is {resource}, which the request also gives another limit. Give one limit.")
    return changes


def _resource(services: ApiServices, name: str) -> str:
    """Return the resource that a name or alias stands for. Raises ``Invalid``."""
    if name in SIZES:
        raise Invalid(f"{name} cannot be limited. Use cores, ram, instances or the resource class of a device.")
    if name in (*VOLUME_RESOURCES, PER_VOLUME_GIGABYTES) and uses_cinder(services.settings):
        raise Invalid(f"Cinder keeps the quota for {name}. Run `openstack quota set --{name}`.")
    if name in NETWORK_RESOURCES and services.neutron is not None:
        raise Invalid(f"Neutron keeps the quota for {name}. Run `openstack quota set`.")
    if name in _NON_DEVICE_RESOURCES:
        return name
    if alias := find_alias(name, services.aliases):
        return demand.class_of_alias(alias, pci_in_placement=services.settings.pci_in_placement)
    if is_resource_class(name):
        return name
    known = (*sorted(services.aliases), *_NON_DEVICE_RESOURCES)
    near = name.upper() if is_resource_class(name.upper()) else nearest(name, known)
    raise Invalid(
        f"Unknown quota resource {name!r}{f' (did you mean {near}?)' if near else ''}. Use a resource class such as "
        f"CUSTOM_PCI_10DE_1EB8 or VGPU, or one of: {', '.join(known)}."
    )
