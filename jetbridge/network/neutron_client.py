"""Sends requests to Neutron, and turns its failures into errors that name the cause."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable
from functools import wraps
from typing import Any, ParamSpec, TypeVar

from keystoneauth1 import exceptions, identity

from jetbridge.config.sessions import on_behalf_of, service_adapter, service_auth
from jetbridge.config.settings import Settings
from jetbridge.errors import NetworkServiceFailed
from jetbridge.model.context import RequestContext

logger = logging.getLogger(__name__)

ROLES = ("admin", "service")
"""Neutron shows provider attributes only to the first, and takes a binding profile only from the second."""
RETRY_PAUSES = (0.2, 1.0)

P = ParamSpec("P")
T = TypeVar("T")


def status_of(error: NetworkServiceFailed) -> int:
    """Return Neutron's HTTP status, or 503 if there was no response."""
    return int(str(error.facts.get("status", 503)))


def retried(operation: Callable[P, T]) -> Callable[P, T]:
    """Repeat an operation after an outage or a revision conflict. It must read Neutron's state before it writes."""

    @wraps(operation)
    def attempt(*args: P.args, **kwargs: P.kwargs) -> T:
        for pause in RETRY_PAUSES:
            try:
                return operation(*args, **kwargs)
            except NetworkServiceFailed as error:
                if status_of(error) < 500 and status_of(error) != 412:
                    raise
                logger.warning("Retrying in %g s: %s", pause, error)
            time.sleep(pause)
        return operation(*args, **kwargs)

    return attempt


class NeutronClient:
    """Methods raise ``NetworkServiceFailed``. The constructor raises ``InvalidConfiguration``."""

    def __init__(self, settings: Settings) -> None:
        self.url = settings.neutron.endpoint_override or f"the endpoint in the catalog of {settings.neutron.auth_url}"
        self._auth = service_auth(settings.neutron)
        self._adapter = service_adapter(settings.neutron, "network", self._auth, settings.neutron_timeout)

    def request(self, method: str, path: str, context: RequestContext | None = None, **arguments: Any) -> Any:
        """Send a request as the caller of ``context``, if that has a Keystone token, or else as the service user."""
        try:
            root = (self._adapter.get_endpoint() or "").rstrip("/").removesuffix("/v2.0")
            auth = on_behalf_of(context, self._auth)
            response = self._adapter.request(f"{root}/v2.0/{path}", method, auth=auth, log=False, **arguments)
            if response.ok:
                return response.json() if response.content else None
        except (exceptions.ClientException, ValueError) as error:
            cause = "no connection" if isinstance(error, exceptions.ConnectFailure) else str(error)
            raise NetworkServiceFailed(url=self.url, reason=cause) from error
        if response.status_code == (403 if auth is self._auth else 401):  # 401: the service token was refused
            self.require_roles()
        try:
            message = response.json()["NeutronError"]["message"]
        except (ValueError, KeyError, TypeError):
            message = " ".join(response.text.split())[:200]
        raise NetworkServiceFailed(
            url=self.url, reason=f"{response.status_code}: {message}", status=response.status_code
        )

    def list(self, collection: str, context: RequestContext | None = None, **filters: Any) -> list[Any]:
        key, found = collection.replace("-", "_"), []
        while True:
            page = self.request("GET", collection, context, params=filters)
            found += page[key]
            if not page[key] or all(link["rel"] != "next" for link in page.get(f"{key}_links", ())):
                return found
            filters["marker"] = found[-1]["id"]

    def require_roles(self) -> None:
        """Raise if the service user lacks a role. Call it only after a request failed: Neutron's policy may need fewer."""
        access = self._auth.auth_ref if isinstance(self._auth, identity.Password) else None
        for role in ROLES:
            if access is not None and role not in (access.role_names or ()):
                raise NetworkServiceFailed(
                    f"The [neutron] user {access.username} lacks the role {role}. Run"
                    f" `openstack role add --user {access.username} --project {access.project_name} {role}`",
                    status=403,
                )
