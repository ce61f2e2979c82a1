"""Connects to the embedded accelerator service, or to the one in ``[cyborg]``."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from keystoneauth1 import adapter, service_token
from keystoneauth1.plugin import BaseAuthPlugin

from jetbridge.config.sessions import local_adapter, service_adapter, service_auth
from jetbridge.config.settings import Settings

NEEDS_ENDPOINT = (
    "[cyborg]endpoint_override is not set, and separate services need it for device profiles. In jetbridge.conf, set"
    " it to http://API-HOST:8774/accelerator/v2 for the service in `jetbridge api`, or to the URL of a Cyborg"
)


class InternalTokenAuth(BaseAuthPlugin):
    """Authenticates to the embedded service. ``issue`` creates a new token of ``project`` for each request."""

    def __init__(self, url: str, issue: Callable[[], str], project: str) -> None:
        super().__init__()
        self._url = url
        self._issue = issue
        self._project = project

    def get_project_id(self, session: Any, **kwargs: Any) -> str:
        return self._project

    def get_token(self, session: Any, **kwargs: Any) -> str:
        return self._issue()

    def get_endpoint(self, session: Any, **kwargs: Any) -> str:
        return self._url


def embedded_adapter(url: str, issue: Callable[[], str], project: str) -> adapter.Adapter:
    return local_adapter(url.rstrip("/"), "accelerator", InternalTokenAuth(url, issue, project))


def external_adapter(settings: Settings) -> adapter.Adapter:
    """Build an adapter from ``[cyborg]``. Raises ``InvalidConfiguration`` naming the missing options."""
    auth = service_auth(settings.cyborg)
    if settings.cyborg.auth_type == "password":
        # Cyborg requires a service token to bind and delete.
        auth = service_token.ServiceTokenAuthWrapper(user_auth=auth, service_auth=auth)
    opened = service_adapter(settings.cyborg, "accelerator", auth)
    opened.endpoint_override = opened.endpoint_override and opened.endpoint_override.rstrip("/")
    return opened
