"""/jetbridge/v1/flavor-proposals: a flavor for each alias of a GPU, configured or built in, that no flavor asks for."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from fastapi import APIRouter

from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.built_in_aliases import gpu_models, readable_name, selects, with_built_in
from jetbridge.api.policy import needs
from jetbridge.api.services import ApiServices
from jetbridge.db import compute_nodes, flavors, pools
from jetbridge.db.connection import Connection
from jetbridge.model.flavor import Flavor
from jetbridge.model.gpu_flavor import ALIAS_KEY, HostSize, gpu_flavor
from jetbridge.quota import objects

RULE = "os_compute_api:os-flavor-manage:create"


def router(services: ApiServices) -> APIRouter:
    routes = APIRouter(prefix=PREFIX, include_in_schema=False)

    def proposed() -> list[Flavor]:
        with services.database.read() as conn:
            return list(_proposals(services, conn))

    @routes.get("/flavor-proposals", dependencies=[needs(RULE)])
    def show() -> Any:
        return _view(proposed())

    @routes.post("/flavor-proposals", dependencies=[needs(RULE), needs("os_compute_api:os-flavor-extra-specs:create")])
    def create() -> Any:
        new = [replace(flavor, flavorid=services.new_id()) for flavor in proposed()]

        def write(conn: Connection) -> list[Flavor]:
            if new:
                objects.FLAVORS.admit(conn, services.settings, added=len(new))
            return [flavors.create(conn, flavor) for flavor in new]

        return _view(services.database.write(write))

    return routes


def _proposals(services: ApiServices, conn: Connection) -> Iterator[Flavor]:
    existing = flavors.find(conn, is_public=None)
    requested = (part for flavor in existing for part in flavor.extra_specs.get(ALIAS_KEY, "").split(","))
    served = {part.partition(":")[0].strip() for part in requested}
    names = {flavor.name for flavor in existing}
    models = gpu_models(conn)
    gpus = {
        node: [pool for pool in each.installed if (pool.vendor_id, pool.product_id) in models]
        for node, each in pools.with_installed(conn).items()
    }
    nodes = compute_nodes.listing(conn, gpus)
    aliases = with_built_in(services, (pool for each in gpus.values() for pool in each))
    for alias in (each for each in aliases.values() if each.name not in served):
        hosts = {
            (HostSize(node.vcpus, node.memory_mb // 1024, node.local_gb), sum(pool.count for pool in gpus[node.id]))
            for node in nodes
            if selects(services, alias, gpus[node.id])
        }
        name = f"gpu.{alias.name}"
        if alias.name not in services.aliases and (readable := f"gpu.{readable_name(alias)}") not in names:
            name = readable
        if hosts and name not in names:
            names.add(name)
            yield replace(gpu_flavor(alias.name, *hosts), name=name)


def _view(found: list[Flavor]) -> dict[str, Any]:
    return {
        "flavors": [
            {
                "name": each.name,
                "vcpus": each.vcpus,
                "ram": each.memory_mb,
                "disk": each.root_gb,
                "extra_specs": dict(each.extra_specs),
            }
            for each in found
        ]
    }
