"""/jetbridge/v1/flavor-proposals: a flavor for each alias of a GPU that no flavor asks for."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from fastapi import APIRouter

from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.services import ApiServices
from jetbridge.db import compute_nodes, flavors, pci_devices, pools
from jetbridge.db.connection import Connection
from jetbridge.model.flavor import Flavor
from jetbridge.model.gpu_flavor import ALIAS_KEY, HostSize, gpu_flavor
from jetbridge.pci.assessment import is_for_compute
from jetbridge.pci.request import PciRequest
from jetbridge.placement.groups import pci_groups
from jetbridge.quota import demand, objects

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
    if not (
        aliases := [
            each for name, each in services.aliases.items() if name not in served and f"gpu.{name}" not in names
        ]
    ):
        return
    models = {
        (vendor, product)
        for vendor, product, pci_class in pci_devices.models(conn)
        if is_for_compute({"vendor_id": vendor, "product_id": product, "class": pci_class})
    }
    gpus = {
        node: [pool for pool in each.installed if (pool.vendor_id, pool.product_id) in models]
        for node, each in pools.with_installed(conn).items()
    }
    nodes = compute_nodes.listing(conn, gpus)
    for alias in aliases:
        request = PciRequest(alias.name, 1, alias.properties, alias.name)
        groups = pci_groups([request]) if services.settings.pci_in_placement else ()
        hosts = {
            (HostSize(node.vcpus, node.memory_mb // 1024, node.local_gb), sum(pool.count for pool in gpus[node.id]))
            for node in nodes
            if demand.candidates(request, gpus[node.id], groups)
        }
        if hosts:
            yield gpu_flavor(alias.name, *hosts)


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
