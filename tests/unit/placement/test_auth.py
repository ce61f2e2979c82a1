"""Authentication in front of the embedded Placement."""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import Any

import pytest

from jetbridge.api.middleware.guards import refusal_reason
from jetbridge.errors import Unauthorized
from jetbridge.placement.auth import AuthMiddleware, Caller

TOKEN = "0123456789"


class InnerApp:
    """A fake WSGI application that records the request it receives."""

    def __init__(self) -> None:
        self.environ: dict[str, Any] | None = None

    def __call__(self, environ: dict[str, Any], start_response: Any) -> Iterable[bytes]:
        self.environ = environ
        start_response("200 OK", [])
        return [b"{}"]


def send(**environ: str) -> tuple[str, dict[str, Any] | None, dict[str, Any]]:
    """Send a request. Return the status, the environ that the application received, and the response body."""

    def identify(authorization: str | None, client: str) -> Caller:
        if authorization != "Basic right":
            raise Unauthorized(reason="send user and password")
        return Caller("u1", "p1", frozenset({"reader"}))

    inner, statuses = InnerApp(), []
    middleware = AuthMiddleware(
        inner, lambda host, origins: refusal_reason(host, origins, loopback=True), identify, TOKEN
    )
    variables = {"REQUEST_METHOD": "GET", "PATH_INFO": "/resource_providers", "HTTP_HOST": "localhost:8778", **environ}
    body = b"".join(middleware(variables, lambda status, headers: statuses.append(status)))
    return statuses[0], inner.environ, json.loads(body)


def test_a_users_id_project_and_roles_are_passed_on() -> None:
    status, forwarded, _ = send(HTTP_AUTHORIZATION="Basic right")
    assert status == "200 OK"
    assert forwarded is not None
    assert (forwarded["HTTP_X_AUTH_TOKEN"], forwarded["HTTP_X_ROLES"]) == ("u1:p1", "reader")
    assert "HTTP_AUTHORIZATION" not in forwarded


def test_identity_headers_from_the_client_are_removed() -> None:
    variables = {
        "HTTP_X_ROLES": "admin",
        "HTTP_X_USER_ID": "root",
        "HTTP_X_TENANT_ID": "t",
        "HTTP_OPENSTACK_SYSTEM_SCOPE": "all",
    }
    _, forwarded, _ = send(HTTP_AUTHORIZATION="Basic right", **variables)
    assert forwarded is not None
    assert forwarded["HTTP_X_ROLES"] == "reader"
    assert {"HTTP_X_USER_ID", "HTTP_X_TENANT_ID", "HTTP_OPENSTACK_SYSTEM_SCOPE"}.isdisjoint(forwarded)


@pytest.mark.parametrize("token", ["", "admin", "admin:admin", TOKEN + "0", "\xff"])
def test_a_wrong_token_is_unauthorized(token: str) -> None:
    status, forwarded, response = send(HTTP_X_AUTH_TOKEN=token)
    assert (status, forwarded) == ("401 Unauthorized", None)
    assert response["errors"][0]["status"] == 401


def test_the_service_token_grants_admin_and_service_roles() -> None:
    _, forwarded, _ = send(HTTP_X_AUTH_TOKEN=TOKEN)
    assert forwarded is not None
    assert forwarded["HTTP_X_ROLES"] == "admin,service"


def test_only_reading_the_version_document_needs_no_authentication() -> None:
    assert send(PATH_INFO="/")[0] == "200 OK"
    assert send(PATH_INFO="/", REQUEST_METHOD="POST")[0] == "401 Unauthorized"


@pytest.mark.parametrize("variables", [{"HTTP_HOST": "evil.example:8778"}, {"HTTP_ORIGIN": "http://evil.example"}])
def test_foreign_hosts_and_origins_are_refused_before_anything_else(variables: dict[str, str]) -> None:
    status, forwarded, response = send(PATH_INFO="/", **variables)
    assert (status, forwarded) == ("403 Forbidden", None)
    assert "evil.example" in response["errors"][0]["detail"]
