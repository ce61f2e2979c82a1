"""Builds keystoneauth sessions from the connection options of an OpenStack service's section."""

from __future__ import annotations

from contextlib import nullcontext
from typing import Any

import requests
from keystoneauth1 import adapter, http_basic, identity, noauth, service_token, session, token_endpoint
from keystoneauth1.plugin import BaseAuthPlugin

from jetbridge.config.service_options import ServiceConnection
from jetbridge.model.context import RequestContext

TIMEOUT_SECONDS = 60.0
CONNECTIONS = 64
"""The size of the connection pool for each host."""


class UnthrottledAdapter(adapter.Adapter):
    """Goes on after the clock was set back.

    keystoneauth's rate limiter, even without a limit, sleeps until the time at which the adapter was created.
    """

    def request(self, url: str, method: str, **kwargs: Any) -> requests.Response:
        return super().request(url, method, rate_semaphore=nullcontext(), **kwargs)


def service_adapter(
    service: ServiceConnection, service_type: str, auth: BaseAuthPlugin, timeout: float = TIMEOUT_SECONDS
) -> adapter.Adapter:
    """Connect to an external service."""
    return UnthrottledAdapter(
        session.Session(auth, _pooled_connection(), verify=service.verify, timeout=timeout),
        service_type=service_type,
        endpoint_override=service.endpoint_override,
        interface=list(service.valid_interfaces),
        region_name=service.region_name,
        raise_exc=False,
    )


def local_adapter(url: str, service_type: str, auth: BaseAuthPlugin) -> adapter.Adapter:
    """Connect to an embedded service."""
    connection = _pooled_connection()
    connection.trust_env = False  # an HTTP proxy must not see the token
    opened = session.Session(auth, connection, timeout=TIMEOUT_SECONDS)
    return UnthrottledAdapter(opened, service_type=service_type, endpoint_override=url, raise_exc=False)


def _pooled_connection() -> requests.Session:
    """Return an HTTP session with a connection pool for many threads."""
    connection = requests.Session()
    for scheme in ("http://", "https://"):
        connection.mount(scheme, session.TCPKeepAliveAdapter(pool_connections=4, pool_maxsize=CONNECTIONS))
    return connection


def keystone_password(service: ServiceConnection) -> identity.Password:
    """Build the section's Keystone password plug-in. Raises ``InvalidConfiguration`` naming the missing options."""
    service.require(
        auth_url=service.auth_url,
        username=service.username,
        password=service.password,
        project_name=service.project_name,
    )
    return identity.Password(**service.credentials)


def on_behalf_of(context: RequestContext | None, service_user: BaseAuthPlugin) -> BaseAuthPlugin:
    """Authenticate as the caller, if the caller has a Keystone token. Use it with absolute URLs.

    The service user's token is sent too, so that a long operation can outlast the caller's token.
    """
    if context is None or context.token is None:
        return service_user
    caller = token_endpoint.Token("", context.token)
    if isinstance(service_user, identity.Password):
        return service_token.ServiceTokenAuthWrapper(caller, service_user)
    return caller


def service_auth(service: ServiceConnection) -> BaseAuthPlugin:
    """Build the plug-in for the section's ``auth_type``. Raises ``InvalidConfiguration`` naming the missing options."""
    if service.auth_type == "password":
        return keystone_password(service)
    service.require(endpoint_override=service.endpoint_override)
    if service.auth_type != "http_basic":
        return noauth.NoAuth(service.endpoint_override)
    service.require(username=service.username, password=service.password)
    return http_basic.HTTPBasicAuth(service.endpoint_override, service.username, service.password)
