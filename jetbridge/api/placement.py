"""Serves Placement at /placement, so that clients reach it with the API's tokens and TLS."""

from __future__ import annotations

from urllib.parse import quote

from fastapi import APIRouter, Request, Response
from keystoneauth1 import exceptions
from starlette.concurrency import run_in_threadpool

from jetbridge.api.call import ServicesOf
from jetbridge.api.policy import needs
from jetbridge.api.services import ApiServices
from jetbridge.errors import NotFound, PlacementUnavailable

PREFIX = "/placement"
VERSION = "openstack-api-version"

router = APIRouter(prefix=PREFIX, include_in_schema=False)


def is_served(services: ApiServices) -> bool:
    """Return whether the API proxies Placement. One that uses Keystone has its own catalog entry and policy."""
    return services.placement is not None and services.settings.placement.auth_type != "password"


@router.get("")
def versions(services: ServicesOf, request: Request) -> Response:
    return _forward(services, request, "", b"")


@router.api_route("/{path:path}", methods=["GET", "POST", "PUT", "DELETE"], dependencies=[needs("jetbridge:placement")])
async def forward(services: ServicesOf, request: Request, path: str) -> Response:
    if {"", ".."} & set(path.split("/")):
        raise NotFound(f"The resource {request.url.path} could not be found.")
    return await run_in_threadpool(_forward, services, request, path, await request.body())


def _forward(services: ApiServices, request: Request, path: str, body: bytes) -> Response:
    assert services.placement is not None
    transport = services.placement.transport
    headers = {name: request.headers[name] for name in ("content-type", "accept") if name in request.headers}
    headers["OpenStack-API-Version"] = request.headers.get(VERSION, "placement 1.0")
    try:
        response = transport.adapter.request(
            f"/{quote(path)}", request.method, params=request.url.query, data=body, headers=headers, microversion=None
        )
    except exceptions.ClientException as error:
        raise PlacementUnavailable(url=transport.url, reason=str(error)) from error
    response_headers = {
        name: response.headers[name] for name in ("content-type", "vary", VERSION) if name in response.headers
    }
    if location := response.headers.get("location"):
        response_headers["location"] = location.replace(
            transport.url.rstrip("/"), f"{str(request.base_url).rstrip('/')}{PREFIX}", 1
        )
    return Response(response.content, response.status_code, response_headers)
