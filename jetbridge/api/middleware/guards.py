"""Checks the listen address and the Host and Origin headers.

A web page can reach a loopback address, but it cannot forge these headers.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping
from urllib.parse import urlsplit

from starlette.datastructures import Headers
from starlette.types import ASGIApp, Receive, Scope, Send
from starlette.websockets import WebSocketClose

from jetbridge.api.faults import fault
from jetbridge.config.settings import Settings
from jetbridge.errors import Forbidden, InvalidConfiguration, JetbridgeError


def is_loopback(host: str) -> bool:
    """Return whether a host name or address, without port, is a loopback one."""
    name = host.strip("[]").rstrip(".").lower()
    if name == "localhost":
        return True
    try:
        return ipaddress.ip_address(name).is_loopback
    except ValueError:
        return False


def host_of(header: str) -> str:
    """Strip the port and brackets from a Host header."""
    if header.startswith("["):
        return header[1:].partition("]")[0]
    return header.rpartition(":")[0] if header.count(":") == 1 else header


def check_listen(settings: Settings, listen: str) -> None:
    """Refuse to serve without passwords on an address that others can reach. Raises ``InvalidConfiguration``."""
    public = urlsplit(settings.api_public_endpoint or "http://localhost")
    if public.path.strip("/"):
        raise InvalidConfiguration(
            reason=f"[api]public_endpoint={public.geturl()} has a path. Give only scheme, host and port"
        )
    if settings.auth_strategy == "keystone" or (
        settings.auth_strategy == "http_basic" and settings.http_basic_auth_user_file
    ):
        return
    origin = settings.origins.get(("api", "http_basic_auth_user_file"))
    if settings.http_basic_auth_user_file and origin and ("api", "auth_strategy") not in settings.origins:
        raise InvalidConfiguration(
            reason=f"{origin} names a password file, but no [api]auth_strategy, so every caller would be an admin. Set"
            " auth_strategy = http_basic, or auth_strategy = none if that is intended"
        )
    if not is_loopback(public.hostname or ""):
        raise InvalidConfiguration(
            reason=f"[api]public_endpoint={public.geturl()} needs auth_strategy http_basic or keystone"
        )
    if is_loopback(listen):
        return
    raise InvalidConfiguration(
        reason=f"listen={listen} can be reached from other machines and [api]auth_strategy={settings.auth_strategy}"
        f"{'' if settings.http_basic_auth_user_file else ' without [api]http_basic_auth_user_file'} makes every"
        " caller an admin. Listen on 127.0.0.1, or set auth_strategy = http_basic and http_basic_auth_user_file ="
        " FILE in section [api] (lines user:bcrypt:project:roles)"
    )


def api_has_tls(settings: Settings) -> bool:
    """Return whether the API has a certificate, or a proxy that has one."""
    return bool(settings.api_ssl_cert_file) or _is_https(settings.api_public_endpoint)


def check_encrypted(settings: Settings, listen: str) -> None:
    """Refuse to take passwords and tokens in clear from a network, unless the admin has named the API's address."""
    if not api_has_tls(settings):
        _refuse_clear_passwords(
            settings,
            listen,
            "In section [api], set ssl_cert_file and ssl_key_file, or name your TLS proxy with public_endpoint ="
            " https://HOST. To accept the risk, set public_endpoint = http://HOST:PORT",
        )


def check_placement_listen(settings: Settings, listen: str) -> None:
    """Apply the API's rule to Placement's own port, which has no TLS.

    An ``http://`` address is no choice here, because separate services cannot start without an address.
    """
    if not (_is_https(settings.placement.endpoint_override) or settings.placement.insecure):
        _refuse_clear_passwords(
            settings,
            listen,
            "Listen on 127.0.0.1, and give other machines [placement]endpoint_override = https://HOST:8774/placement,"
            " which is this machine's API. To accept the risk, set insecure = true in section [placement]",
        )


def _refuse_clear_passwords(settings: Settings, listen: str, fix: str) -> None:
    """Raise for a port without TLS that a network reaches, unless the admin has given the API an ``http://`` address."""
    is_chosen = settings.api_public_endpoint and not api_has_tls(settings)
    if not (is_loopback(listen) or is_chosen):
        raise InvalidConfiguration(
            reason=f"listen={listen} can be reached from other machines, so passwords and tokens would cross the"
            f" network unencrypted. {fix}"
        )


def _is_https(url: str | None) -> bool:
    return urlsplit(url or "").scheme == "https"


def check_auth_is_chosen(settings: Settings) -> None:
    """Refuse to serve real hosts without passwords, unless a configuration file asks for that."""
    if settings.auth_strategy == "none" and ("api", "auth_strategy") not in settings.origins:
        raise InvalidConfiguration(
            reason="[api]auth_strategy is not set, so every user of this machine would be an admin. Set the machine up"
            " with `jetbridge init`, or simulate hosts with --fleet FILE. Or give --config-file jetbridge.conf, with"
            " auth_strategy = http_basic or keystone in section [api], or none if you trust every local user"
        )


def refusal_reason(host: str | None, origins: Iterable[str], *, loopback: bool) -> str | None:
    """Return the reason to refuse a request, or None.

    On a ``loopback`` address the Host must be a loopback name. An Origin must have the Host's name and port.
    """
    if loopback and host is not None and not is_loopback(host_of(host)):
        return f"the Host {host!r} is not this machine: use localhost, 127.0.0.1 or ::1"
    for origin in origins:
        if host is None or not _same_origin(origin, host):
            return f"requests of the Origin {origin!r} are refused"
    return None


def _same_origin(origin: str, host: str) -> bool:
    try:
        page, target = urlsplit(origin), urlsplit(f"//{host}")
        default = {"http": 80, "https": 443}[page.scheme]
        return (page.hostname, page.port or default) == (target.hostname, target.port or default)
    except (KeyError, ValueError):
        return False


def _embedded_by_another_site(headers: Headers) -> bool:
    """Detect an image or script tag, whose request has no Origin. Links and frames are navigations."""
    return headers.get("sec-fetch-site") in ("cross-site", "same-site") and headers.get("sec-fetch-mode") != "navigate"


def refuse(scope: Scope, error: JetbridgeError, headers: Mapping[str, str] | None = None) -> ASGIApp:
    """Return the response that refuses an HTTP request or a WebSocket handshake."""
    if scope["type"] == "websocket":
        return WebSocketClose(1008)
    return fault(scope["path"], error.http_status, error.message, code=error.code, headers=headers)


class HostGuard:
    """Refuses a foreign Host or Origin. Requests for ``public_endpoint`` may come through a proxy that ends TLS."""

    def __init__(self, app: ASGIApp, listen: str, public_endpoint: str | None = None) -> None:
        self.app = app
        self.loopback = is_loopback(listen)
        self.public = public_endpoint or ""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        app = self.app
        if scope["type"] != "lifespan":
            headers = Headers(scope=scope)
            public = _same_origin(self.public, headers.get("host", ""))
            if public and scope["type"] == "http":
                scope["scheme"] = urlsplit(self.public).scheme
            loopback = self.loopback and not public
            if complaint := refusal_reason(headers.get("host"), headers.getlist("origin"), loopback=loopback):
                app = refuse(scope, Forbidden(complaint))
            elif _embedded_by_another_site(headers):
                app = refuse(scope, Forbidden("requests that another site's page makes are refused"))
        await app(scope, receive, send)
