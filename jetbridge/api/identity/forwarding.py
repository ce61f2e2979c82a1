"""/identity in front of Keystone. The console may contact only its own origin, so it logs in and out here."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import APIRouter, Body, Request, Response

from jetbridge.errors import NotFound
from jetbridge.identity.keystone import Keystone

router = APIRouter(prefix="/identity", include_in_schema=False)


@router.api_route("/v3/auth/tokens", methods=["GET", "POST", "DELETE"])
def tokens(request: Request, body: Annotated[dict[str, Any] | None, Body()] = None) -> Response:
    response = _keystone(request).forward(request.method, request.headers, body)
    kept = {name: response.headers[name] for name in ("content-type", "x-subject-token") if name in response.headers}
    return Response(response.content, response.status_code, kept)


@router.get("")
@router.get("/{rest:path}")
def elsewhere(request: Request) -> None:
    raise NotFound(f"Users and projects are in Keystone at {_keystone(request).url}.")


def _keystone(request: Request) -> Keystone:
    keystone: Keystone = request.state.authenticator.keystone
    return keystone
