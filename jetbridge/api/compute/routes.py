"""Registers the routes under /compute."""

from __future__ import annotations

from fastapi import APIRouter

from jetbridge.api.compute import (
    aggregates,
    extensions,
    external_events,
    flavor_extra_specs,
    flavors,
    hypervisors,
    images,
    instance_actions,
    keypairs,
    limits,
    migrations,
    network_lists,
    quota_sets,
    remote_consoles,
    server_actions,
    server_details,
    server_groups,
    server_interfaces,
    server_volumes,
    servers,
    usage,
    zones,
)
from jetbridge.api.compute import services as compute_services
from jetbridge.api.compute import versions as compute_versions

_RESOURCE_MODULES = (
    servers,  # first: routes are tried in order, at every request
    flavors,
    flavor_extra_specs,
    server_actions,
    server_details,
    server_interfaces,
    server_volumes,
    remote_consoles,
    instance_actions,
    migrations,
    hypervisors,
    compute_services,
    keypairs,
    limits,
    usage,
    quota_sets,
    aggregates,
    zones,
    server_groups,
    external_events,
    extensions,
    images,
    network_lists,
)


router = APIRouter()
for _module in _RESOURCE_MODULES:
    router.include_router(_module.router, prefix=compute_versions.VERSION_PREFIX)
router.include_router(compute_versions.router)
