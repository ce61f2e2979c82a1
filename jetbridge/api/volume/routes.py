"""The embedded Block Storage API at /volume/v3."""

from __future__ import annotations

import re
from typing import Any

from fastapi import APIRouter, Depends, Request, Response
from starlette.exceptions import HTTPException

from jetbridge.api.policy import needs
from jetbridge.api.services import ApiServices
from jetbridge.api.volume import quotas, snapshots, views, volumes
from jetbridge.errors import NotFound, NotSupported
from jetbridge.model.local_volume import VOLUME_TYPE, VOLUME_TYPE_ID
from jetbridge.volume.embedded import EmbeddedVolumes

MAX_MINOR = 42
"""The standard clients extend an attached volume only from microversion 3.42. All versions have the same fields here."""
TYPES = "volume_extension:type_get_all"


def router(services: ApiServices) -> APIRouter:
    """Build the routes under /volume. With Cinder, they only point to it."""
    routes = APIRouter(prefix="/volume", include_in_schema=False, dependencies=[Depends(_microversion)])
    embedded = services.volumes
    if not isinstance(embedded, EmbeddedVolumes):
        _add_external_notice(routes)
        return routes
    _add_documents(routes)
    _add_backup_notice(routes)
    volumes.add_volumes(routes, services, embedded)
    snapshots.add_snapshots(routes, services, embedded)
    quotas.add_quotas(routes, services.database)
    return routes


async def _microversion(request: Request, response: Response) -> None:
    asked = re.search(r"\bvolume +([^\s,]+)", request.headers.get("OpenStack-API-Version", ""))
    version = asked[1].replace("latest", f"3.{MAX_MINOR}") if asked else "3.0"
    if version not in (f"3.{minor}" for minor in range(MAX_MINOR + 1)):
        raise HTTPException(406, f"Version {version[:20]} is not supported. Use 3.0 to 3.{MAX_MINOR}.")
    response.headers["OpenStack-API-Version"] = f"volume {version}"


def _add_external_notice(routes: APIRouter) -> None:
    @routes.get("")
    @routes.api_route("/{rest:path}", methods=["GET", "POST", "PUT", "DELETE"])
    def elsewhere(rest: str = "") -> Any:
        raise NotFound("Volumes are stored in the Cinder that [cinder] names. Send the request there.")


def _add_backup_notice(routes: APIRouter) -> None:
    @routes.get("/v3/backups", dependencies=[needs("volume:get_all")])
    @routes.get("/v3/backups/detail", dependencies=[needs("volume:get_all")])
    def backups() -> Any:
        return {"backups": []}

    @routes.post("/v3/backups", dependencies=[needs("volume:get_all")])
    def back_up() -> Any:
        raise NotSupported(
            reason="backups of local volumes. Use `jetbridge export SERVER FILE --volumes`, or"
            " `openstack volume snapshot create` for a copy on the same host."
        )


def _add_documents(routes: APIRouter) -> None:
    @routes.get("")
    @routes.get("/v3")
    def versions(request: Request) -> Any:
        links = [{"rel": "self", "href": f"{str(request.base_url).rstrip('/')}/volume/v3/"}]
        version = {"id": "v3.0", "status": "CURRENT", "min_version": "3.0", "version": f"3.{MAX_MINOR}"}
        return {"versions": [{**version, "links": links}]}

    @routes.get("/v3/types", dependencies=[needs(TYPES)])
    def types(is_public: str = "") -> Any:
        return {"volume_types": [] if is_public.lower() == "false" else [views.type_view()]}

    @routes.get("/v3/types/{key}", dependencies=[needs(TYPES)])
    def volume_type(key: str) -> Any:
        if key not in ("default", VOLUME_TYPE, VOLUME_TYPE_ID):
            raise NotFound(noun="Volume type", key=key)
        return {"volume_type": views.type_view()}

    @routes.get("/v3/os-availability-zone", dependencies=[needs(TYPES)])
    def zones() -> Any:
        return {"availabilityZoneInfo": [{"zoneName": views.ZONE, "zoneState": {"available": True}}]}
