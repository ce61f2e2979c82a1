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
        self.seen: dict[str, Any] | None = None

    def __call__(self, environ: dict[str, Any], start_response: Any) -> Iterable[bytes]:
        self.seen = environ
        start_response("200 OK", [])
        return [b"{}"]


def ask(**environ: str) -> tuple[str, dict[str, Any] | None, dict[str, Any]]:
    """Send a request. Return the status, the environ that the application received, and the response body."""

    def identify(authorization: str | None, client: str) -> Caller:
        if authorization != "Basic right":
            raise Unauthorized(reason="send user and password")
        return Caller("u1", "p1", frozenset({"reader"}))

    inner, statuses = InnerApp(), []
    middleware = AuthMiddleware(
        inner, lambda host, origins: refusal_reason(host, origins, loopback=True), identify, TOKEN
    )
    asked = {"REQUEST_METHOD": "GET", "PATH_INFO": "/resource_providers", "HTTP_HOST": "localhost:8778", **environ}
    body = b"".join(middleware(asked, lambda status, headers: statuses.append(status)))
    return statuses[0], inner.seen, json.loads(body)


def test_a_users_id_project_and_roles_are_passed_on() -> None:
    status, seen, _ = ask(HTTP_AUTHORIZATION="Basic right")
    assert status == "200 OK"
    assert seen is not None
    assert (seen["HTTP_X_AUTH_TOKEN"], seen["HTTP_X_ROLES"]) == ("u1:p1", "reader")
    assert "HTTP_AUTHORIZATION" not in seen


def test_identity_headers_from_the_client_are_removed() -> None:
    variables = {
        "HTTP_X_ROLES": "admin",
        "HTTP_X_USER_ID": "root",
        "HTTP_X_TENANT_ID": "t",
        "HTTP_OPENSTACK_SYSTEM_SCOPE": "all",
    }
    _, seen, _ = ask(HTTP_AUTHORIZATION="Basic right", **variables)
    assert seen is not None
    assert seen["HTTP_X_ROLES"] == "reader"
    assert {"HTTP_X_USER_ID", "HTTP_X_TENANT_ID", "HTTP_OPENSTACK_SYSTEM_SCOPE"}.isdisjoint(seen)


@pytest.mark.parametrize("token", ["", "admin", "admin:admin", TOKEN + "0", "\xff"])
def test_a_wrong_token_is_unauthorized(token: str) -> None:
    status, seen, answer = ask(HTTP_X_AUTH_TOKEN=token)
    assert (status, seen) == ("401 Unauthorized", None)
    assert answer["errors"][0]["status"] == 401


def test_the_service_token_grants_admin_and_service_roles() -> None:
    _, seen, _ = ask(HTTP_X_AUTH_TOKEN=TOKEN)
    assert seen is not None
    assert seen["HTTP_X_ROLES"] == "admin,service"


def test_only_reading_the_version_document_needs_no_authentication() -> None:
    assert ask(PATH_INFO="/")[0] == "200 OK"
    assert ask(PATH_INFO="/", REQUEST_METHOD="POST")[0] == "401 Unauthorized"


@pytest.mark.parametrize("asked", [{"HTTP_HOST": "evil.example:8778"}, {"HTTP_ORIGIN": "http://evil.example"}])
def test_foreign_hosts_and_origins_are_refused_before_anything_else(asked: dict[str, str]) -> None:
    status, seen, answer = ask(PATH_INFO="/", **asked)
    assert (status, seen) == ("403 Forbidden", None)
    assert "evil.example" in answer["errors"][0]["detail"]
