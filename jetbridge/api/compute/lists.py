"""The lists of migrations and extensions."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter

from jetbridge.api.call import ComputeCall
from jetbridge.api.policy import needs
from jetbridge.errors import NotFound

router = APIRouter(tags=["lists"])


@router.get("/os-migrations", dependencies=[needs("os_compute_api:os-migrations:index")])
def migrations(call: ComputeCall) -> dict[str, Any]:
    return {"migrations": []}


@router.get("/extensions", dependencies=[needs("os_compute_api:extensions")])
def extensions(call: ComputeCall) -> dict[str, Any]:
    return {"extensions": []}


@router.get("/extensions/{alias}", dependencies=[needs("os_compute_api:extensions")])
def extension(alias: str, call: ComputeCall) -> dict[str, Any]:
    raise NotFound(f"Extension {alias} could not be found: what exists follows from the microversion.")
