"""Authenticates requests to the embedded Placement.

Without Keystone, Placement trusts identity headers. This middleware replaces them with the verified identity.
"""

from __future__ import annotations

import hmac
import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from jetbridge.errors import Forbidden, JetbridgeError, TooManyLogins, Unauthorized

Environ = dict[str, Any]
StartResponse = Callable[..., Any]
Application = Callable[[Environ, StartResponse], Iterable[bytes]]

OWN_USER = "jetbridge"
_FORWARDED_HEADERS = frozenset({"HTTP_X_OPENSTACK_REQUEST_ID"})
_TITLES = {401: "Unauthorized", 403: "Forbidden", 429: "Too Many Requests"}


@dataclass(frozen=True)
class Caller:
    """The caller's user id, project id and roles."""

    user: str
    project: str
    roles: frozenset[str]


@dataclass(frozen=True)
class AuthMiddleware:
    """The authentication middleware. A request with ``own_token`` comes from Jetbridge itself.

    ``check_headers`` returns the reason to reject the Host and Origin headers, or None. ``identify`` returns the caller for
    an Authorization header and client address, or raises ``Unauthorized``.
    """

    application: Application
    check_headers: Callable[[str | None, Sequence[str]], str | None]
    identify: Callable[[str | None, str], Caller]
    own_token: str

    def __call__(self, environ: Environ, start_response: StartResponse) -> Iterable[bytes]:
        try:
            self._check_host(environ)
            caller = None if _is_version_document(environ) else self._caller(environ)
        except JetbridgeError as error:
            return _error_response(error, start_response)
        return self.application(_with_identity(environ, caller), start_response)

    def _check_host(self, environ: Mapping[str, Any]) -> None:
        origin = environ.get("HTTP_ORIGIN")
        reason = self.check_headers(environ.get("HTTP_HOST"), [] if origin is None else [origin])
        if reason is not None:
            raise Forbidden(reason=reason)

    def _caller(self, environ: Mapping[str, Any]) -> Caller:
        token = environ.get("HTTP_X_AUTH_TOKEN", "")
        if hmac.compare_digest(token.encode("latin-1"), self.own_token.encode()):
            return Caller(OWN_USER, OWN_USER, frozenset({"admin", "service"}))
        return self.identify(environ.get("HTTP_AUTHORIZATION"), environ.get("REMOTE_ADDR", "an unknown address"))


def _is_version_document(environ: Mapping[str, Any]) -> bool:
    return environ.get("PATH_INFO") in ("", "/") and environ.get("REQUEST_METHOD") in ("GET", "HEAD")


def _with_identity(environ: Mapping[str, Any], caller: Caller | None) -> Environ:
    sanitised = {
        name: value
        for name, value in environ.items()
        if not name.startswith(("HTTP_X_", "HTTP_OPENSTACK_SYSTEM_SCOPE", "HTTP_AUTHORIZATION"))
        or name in _FORWARDED_HEADERS
    }
    if caller is not None:
        sanitised["HTTP_X_AUTH_TOKEN"] = f"{caller.user}:{caller.project}"
        sanitised["HTTP_X_ROLES"] = ",".join(sorted(caller.roles))
    return sanitised


def _error_response(error: JetbridgeError, start_response: StartResponse) -> Iterable[bytes]:
    # Use Placement's error format.
    title = _TITLES[error.http_status]
    body = json.dumps({"errors": [{"status": error.http_status, "title": title, "detail": error.message}]}).encode()
    headers = [("Content-Type", "application/json"), ("Content-Length", str(len(body)))]
    if isinstance(error, Unauthorized):
        headers.append(("WWW-Authenticate", 'Basic realm="jetbridge"'))
    if isinstance(error, TooManyLogins):
        headers.append(("Retry-After", str(error.facts["seconds"])))
    start_response(f"{error.http_status} {title}", headers)
    return [body]
