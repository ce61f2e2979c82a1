"""Sends requests to Cinder, and turns its failures into errors that name the cause."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from keystoneauth1 import adapter, exceptions, identity, service_token
from keystoneauth1.plugin import BaseAuthPlugin

from jetbridge.config.service_options import ServiceConnection, ServiceUrl
from jetbridge.config.sessions import on_behalf_of, service_adapter, service_auth
from jetbridge.config.settings import Settings
from jetbridge.errors import Conflict, Forbidden, Invalid, InvalidConfiguration, NotFound, OverQuota, ServiceUnavailable
from jetbridge.model.context import RequestContext

MICROVERSION = "3.44"
"""The first with the action that completes an attachment."""

_REFUSALS = {400: Invalid, 403: Forbidden, 404: NotFound, 409: Conflict, 413: OverQuota}


@dataclass(frozen=True)
class CinderClient:
    """Raises the errors of ``_REFUSALS`` for a refusal, otherwise ``ServiceUnavailable``."""

    settings: Settings

    @cached_property
    def _service(self) -> tuple[BaseAuthPlugin, adapter.Adapter]:
        cinder = self.settings.cinder
        if cinder.auth_type == "v3password":
            cinder = replace(cinder, auth_type="password")
        try:
            _check(cinder)
            auth = service_auth(cinder)
        except InvalidConfiguration as error:
            raise ServiceUnavailable(reason=f"Volumes are unavailable. {error.message}.") from None
        return auth, service_adapter(cinder, "block-storage", auth, self.settings.cinder_timeout)

    def request(self, context: RequestContext | None, method: str, path: str, **arguments: Any) -> Any:
        """Send a request as the caller, if that has a Keystone token, or else as the service user."""
        own_auth, service = self._service
        auth = on_behalf_of(context, own_auth)
        if auth is own_auth and isinstance(own_auth, identity.Password):
            # Without a service token, Cinder refuses to delete an attachment.
            auth = service_token.ServiceTokenAuthWrapper(own_auth, own_auth)
        try:
            # The catalog's URL may end in the service user's project, which is not the caller's.
            endpoint = (service.get_endpoint() or "").rstrip("/")
            response = service.request(
                f"{endpoint.rpartition('/v3')[0] or endpoint}/v3{path}",
                method,
                auth=auth,
                log=False,
                headers={"OpenStack-API-Version": f"volume {MICROVERSION}"},
                connect_retries=2 if method == "GET" else 0,
                global_request_id=context.request_id if context else None,
                **arguments,
            )
            if response.ok:
                return response.json() if response.content else None
        except exceptions.Unauthorized as error:
            reason = "Keystone rejected the user for Cinder. Check its password and project in [cinder]"
            raise ServiceUnavailable(reason=reason) from error
        except (exceptions.ClientException, ValueError) as error:
            cause = "no connection" if isinstance(error, exceptions.ConnectFailure) else str(error)
            raise ServiceUnavailable(reason=f"Cinder is unreachable: {cause}. See [cinder]") from error
        try:
            [fault] = response.json().values()
            message = fault["message"]
        except (ValueError, KeyError, TypeError, AttributeError):
            message = " ".join(response.text.split())[:300]
        raise _REFUSALS.get(response.status_code, ServiceUnavailable)(
            f"Cinder returned {response.status_code}: {message}"
        )

    def list(self, collection: str, **filters: str) -> Iterator[Any]:
        """Yield the matching objects of all projects."""
        filters["all_tenants"] = "1"
        while True:
            page = self.request(None, "GET", f"/{collection}/detail", params=filters)
            yield from page[collection]
            if not page[collection] or all(link["rel"] != "next" for link in page.get(f"{collection}_links", ())):
                return
            filters["marker"] = page[collection][-1]["id"]


def _check(cinder: ServiceConnection) -> None:
    if cinder.auth_type not in ("none", "http_basic", "password"):
        reason = f"[cinder]auth_type = {cinder.auth_type!r}; write none, http_basic or password"
        raise InvalidConfiguration(reason=reason)
    if cinder.auth_type == "none" and cinder.auth_url:
        raise InvalidConfiguration(reason="[cinder]auth_url needs auth_type = password")
    for name, url in (("endpoint_override", cinder.endpoint_override), ("auth_url", cinder.auth_url)):
        try:
            if url is not None:
                ServiceUrl(filled_in=name == "endpoint_override")(url)
        except ValueError as error:
            raise InvalidConfiguration(reason=f"[cinder]{name} = {url!r}: {error}") from None
