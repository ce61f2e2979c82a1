"""The connection to a Placement: one adapter per process, whose connections stay open."""

from __future__ import annotations

from dataclasses import dataclass

from keystoneauth1 import adapter, token_endpoint

from jetbridge.config.sessions import local_adapter, service_adapter, service_auth
from jetbridge.config.settings import Settings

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
        opened = local_adapter(embedded.url, "placement", token_endpoint.Token(embedded.url, embedded.own_token))
    elif settings.placement.auth_type == "none":
        settings.placement.require(endpoint_override=settings.placement.endpoint_override)
        # Placement's noauth2 strategy treats this token as the administrator, and takes the roles from a header.
        # Reshaping needs the service role.
        opened = service_adapter(
            settings.placement, "placement", token_endpoint.Token(settings.placement.endpoint_override, "admin")
        )
        opened.additional_headers["X-Roles"] = "admin,service"
    else:
        opened = service_adapter(settings.placement, "placement", service_auth(settings.placement))
    opened.default_microversion = MICROVERSION
    return opened
