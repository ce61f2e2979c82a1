"""Forwards /identity to Keystone. The console may contact only its own origin, so it logs in and out here.

Neutron and Cinder find the compute service only in their token's catalog. If they log in here, they reach Jetbridge
without an endpoint in Keystone, which Horizon would offer to every user as a region.
"""

from __future__ import annotations

import json
from typing import Annotated, Any

from fastapi import APIRouter, Body, Request, Response

from jetbridge.api.identity.routes import compute_url, version
from jetbridge.api.logins import run_throttled
from jetbridge.api.middleware.auth import client_of
from jetbridge.errors import NotFound
from jetbridge.identity.keystone import Keystone

router = APIRouter(prefix="/identity", include_in_schema=False)
router.get("/v3")(version)


@router.post("/v3/auth/tokens")
async def login(request: Request, body: Annotated[dict[str, Any] | None, Body()] = None) -> Response:
    """Forward a login. Keystone sees only this server's address, so failed logins are throttled here."""
    throttle, client = request.state.authenticator.throttle, client_of(request)

    def forward() -> Response:
        throttle.admit(client)
        response = tokens(request, body)
        if response.status_code == 401:
            throttle.failed(client)
        return response

    return await run_throttled(forward, request.state.bcrypt_threads)


@router.api_route("/v3/auth/tokens", methods=["GET", "DELETE"])
def tokens(request: Request, body: Annotated[dict[str, Any] | None, Body()] = None) -> Response:
    response = _keystone(request).forward(request.method, request.headers, body)
    headers = {name: response.headers[name] for name in ("content-type", "x-subject-token") if name in response.headers}
    content = response.content
    if request.method == "POST" and response.status_code == 201:
        content = _with_compute_at(compute_url(request), content)
    return Response(content, response.status_code, headers)


def _with_compute_at(url: str, issued: bytes) -> bytes:
    """Point the compute endpoints of a new token's catalog at ``url``."""
    document = json.loads(issued)
    for service in document["token"].get("catalog", ()):
        if service["type"] == "compute":
            service["endpoints"] = [endpoint | {"url": url} for endpoint in service["endpoints"]]
    return json.dumps(document).encode()


@router.get("")
@router.get("/{rest:path}")
def elsewhere(request: Request) -> None:
    raise NotFound(f"Users and projects are in Keystone at {_keystone(request).url}.")


def _keystone(request: Request) -> Keystone:
    keystone: Keystone = request.state.authenticator.keystone
    return keystone
