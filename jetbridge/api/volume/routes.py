"""The embedded Block Storage API at /volume/v3."""

from __future__ import annotations

import re
from typing import Any

from fastapi import APIRouter, Depends, Request, Response
from starlette.exceptions import HTTPException

from jetbridge.api.policy import needs
from jetbridge.api.volume import attachments, quotas, snapshots, views, volumes
from jetbridge.errors import NotFound, NotSupported
from jetbridge.model.local_volume import VOLUME_TYPE, VOLUME_TYPE_ID

MAX_MINOR = 42
"""The standard clients extend an attached volume only from microversion 3.42."""
TYPES = "volume_extension:type_get_all"


async def _microversion(request: Request, response: Response) -> None:
    asked = re.search(r"\bvolume +([^\s,]+)", request.headers.get("OpenStack-API-Version", ""))
    version = asked[1].replace("latest", f"3.{MAX_MINOR}") if asked else "3.0"
    if version not in (f"3.{minor}" for minor in range(MAX_MINOR + 1)):
        raise HTTPException(406, f"Version {version[:20]} is not supported. Use 3.0 to 3.{MAX_MINOR}.")
    request.state.volume_minor = int(version.removeprefix("3."))
    response.headers["OpenStack-API-Version"] = f"volume {version}"


router = APIRouter(prefix="/volume", include_in_schema=False, dependencies=[Depends(_microversion)])
router.include_router(volumes.router)
router.include_router(snapshots.router)
router.include_router(attachments.router)
router.include_router(quotas.router)
external_router = APIRouter(prefix="/volume", include_in_schema=False, dependencies=[Depends(_microversion)])
"""Replaces ``router`` with Cinder."""


@external_router.get("")
@external_router.api_route("/{rest:path}", methods=["GET", "POST", "PUT", "DELETE"])
def elsewhere(rest: str = "") -> Any:
    raise NotFound("Volumes are stored in the Cinder that [cinder] names. Send the request there.")


@router.get("/v3/backups", dependencies=[needs("volume:get_all")])
@router.get("/v3/backups/detail", dependencies=[needs("volume:get_all")])
def backups() -> Any:
    return {"backups": []}


@router.post("/v3/backups", dependencies=[needs("volume:get_all")])
def back_up() -> Any:
    raise NotSupported(
        reason="backups of local volumes. Use `jetbridge export SERVER FILE --volumes`, or"
        " `openstack volume snapshot create` for a copy on the same host."
    )


@router.get("")
@router.get("/v3")
def versions(request: Request) -> Any:
    links = [{"rel": "self", "href": f"{str(request.base_url).rstrip('/')}/volume/v3/"}]
    version = {"id": "v3.0", "status": "CURRENT", "min_version": "3.0", "version": f"3.{MAX_MINOR}"}
    return {"versions": [{**version, "links": links}]}


@router.get("/v3/types", dependencies=[needs(TYPES)])
def types(is_public: str = "") -> Any:
    return {"volume_types": [] if is_public.lower() == "false" else [views.type_view()]}


@router.get("/v3/types/{key}", dependencies=[needs(TYPES)])
def volume_type(key: str) -> Any:
    if key not in ("default", VOLUME_TYPE, VOLUME_TYPE_ID):
        raise NotFound(noun="Volume type", key=key)
    return {"volume_type": views.type_view()}


@router.get("/v3/os-availability-zone", dependencies=[needs(TYPES)])
def zones() -> Any:
    return {"availabilityZoneInfo": [{"zoneName": views.ZONE, "zoneState": {"available": True}}]}
