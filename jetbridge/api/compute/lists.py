"""The list of migrations."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter

from jetbridge.api.call import ComputeCall
from jetbridge.api.policy import needs

router = APIRouter(tags=["lists"])


@router.get("/os-migrations", dependencies=[needs("os_compute_api:os-migrations:index")])
def migrations(call: ComputeCall) -> dict[str, Any]:
    return {"migrations": []}
