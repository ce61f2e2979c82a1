"""Registers the routes under /compute."""

from __future__ import annotations

from fastapi import APIRouter, FastAPI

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
from jetbridge.api.services import ApiServices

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
)


def router(services: ApiServices) -> APIRouter:
    routes = APIRouter()
    install(routes)
    return routes


def install(routes: APIRouter | FastAPI) -> None:
    """Add the routes. Adding them to the application directly saves FastAPI one pass over all of them at start-up."""
    for module in _RESOURCE_MODULES:
        routes.include_router(module.router, prefix=compute_versions.VERSION_PREFIX)
    routes.include_router(compute_versions.router)
