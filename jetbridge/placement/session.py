"""The connection to a Placement: one adapter per process, whose connections stay open."""

from __future__ import annotations

from dataclasses import dataclass

from keystoneauth1 import adapter, session, token_endpoint
from keystoneauth1.plugin import BaseAuthPlugin

from jetbridge.config.settings import Settings
from jetbridge.sessions import (
    TIMEOUT_SECONDS,
    basic_auth,
    keystone_password,
    pooled_connection,
    require_options,
    verify,
)

GROUP = "placement"

MICROVERSION = "1.36"
"""The requested microversion. It dates from 2019 (Train), so every supported Placement has it."""


@dataclass(frozen=True)
class Endpoint:
    """The embedded Placement's URL, and the token that identifies Jetbridge to it."""

    url: str
    own_token: str


def placement_adapter(settings: Settings, embedded: Endpoint | None = None) -> adapter.Adapter:
    """Connect to ``embedded``, or else as ``[placement]`` says. Raises ``InvalidConfiguration`` for missing options."""
    if embedded is not None:
        connection = pooled_connection()
        connection.trust_env = False  # an HTTP proxy must not see the token
        auth = token_endpoint.Token(embedded.url, embedded.own_token)
        return adapter.Adapter(
            session.Session(auth=auth, session=connection, timeout=TIMEOUT_SECONDS),
            service_type="placement",
            endpoint_override=embedded.url,
            default_microversion=MICROVERSION,
            raise_exc=False,
        )
    new_adapter = adapter.Adapter(
        session.Session(
            auth=_auth(settings), session=pooled_connection(), verify=verify(settings, GROUP), timeout=TIMEOUT_SECONDS
        ),
        service_type="placement",
        interface=list(settings.placement_valid_interfaces),
        region_name=settings.placement_region_name,
        endpoint_override=settings.placement_endpoint_override,
        default_microversion=MICROVERSION,
        raise_exc=False,
    )
    if settings.placement_auth_type == "none":
        # Reshaping needs the service role. Without Keystone, Placement takes the roles from this header.
        new_adapter.additional_headers["X-Roles"] = "admin,service"
    return new_adapter


def _auth(settings: Settings) -> BaseAuthPlugin:
    if settings.placement_auth_type == "password":
        return keystone_password(settings, GROUP)
    require_options(settings, GROUP, "endpoint_override")
    if settings.placement_auth_type == "http_basic":
        return basic_auth(settings, GROUP)
    # Placement's noauth2 strategy treats this token as the administrator.
    return token_endpoint.Token(settings.placement_endpoint_override, "admin")
