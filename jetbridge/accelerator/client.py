"""The client of the Accelerator API, for the embedded service or an external Cyborg.

Source: Accelerator API v2 and nova.accelerator.cyborg. Errors say "invalid response" if the service rejected a call,
and "could not communicate" if the call did not reach it.
"""

from __future__ import annotations

import json
import logging
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from keystoneauth1 import exceptions, noauth
from keystoneauth1.adapter import Adapter
from requests import Response

from jetbridge.accelerator.service import Binding
from jetbridge.errors import AcceleratorRequestBindingFailed, AcceleratorRequestOpFailed, DeviceProfileError
from jetbridge.journey.spans import HopTracer
from jetbridge.model.accelerator import ArqState, DeviceProfile
from jetbridge.model.context import RequestContext
from jetbridge.model.events import HopKind

logger = logging.getLogger(__name__)

TARGET = "accelerator"
PROJECT_SINCE = "2.1"
"""The first microversion that accepts a project in a binding (Cyborg 5, Victoria)."""
VERSION_HEADERS = (f"accelerator {PROJECT_SINCE}", PROJECT_SINCE)
"""The standard form, and the only one that Cyborg 16 and older parse. Cyborg 17 deprecates the second."""


@dataclass(frozen=True)
class BoundArq:
    """An ARQ as the service returns it. ``handle_uuid`` is the attach handle's UUID, which is also that of an mdev."""

    uuid: str
    state: ArqState
    profile: str
    group_id: int
    hostname: str | None = None
    rp_uuid: str | None = None
    instance_uuid: str | None = None
    project_id: str | None = None
    attach_type: str | None = None
    attach_info: Mapping[str, str] = field(default_factory=dict)
    handle_uuid: str | None = None


class _CallFailed(Exception):
    """A failed call. ``why`` becomes the reason in the operation's error."""

    def __init__(self, why: str, status: int | None = None) -> None:
        super().__init__(why)
        self.why = why
        self.status = status


@dataclass(frozen=True)
class AcceleratorClient:
    """A thread-safe client that a process shares. ``by`` sets the tracing context of its calls."""

    adapter: Adapter
    hops: HopTracer = field(default_factory=HopTracer)
    source: str = "jetbridge"
    request_id: str | None = None
    server: str | None = None
    version_headers: list[str] = field(default_factory=lambda: list(VERSION_HEADERS))  # the last accepted one first

    def by(self, source: str, context: RequestContext | None = None, server: str | None = None) -> AcceleratorClient:
        """Return a copy whose calls are traced as coming from ``source``, for this request and server."""
        return replace(self, source=source, request_id=context.request_id if context else None, server=server)

    @property
    def is_anonymous(self) -> bool:
        """Whether the client sends no credentials."""
        return self.adapter.session is None or isinstance(self.adapter.session.auth, noauth.NoAuth)

    def project(self) -> str | None:
        """Return the service user's project, which owns an ARQ until it is bound, or None if it is unknown."""
        try:
            found = self.adapter.get_project_id()
        except exceptions.ClientException:
            return None
        return None if found is None else str(found)

    def profile(self, name: str) -> DeviceProfile:
        """Return the profile with this name. Raises ``DeviceProfileError`` unless exactly one exists."""
        try:
            response = self._send("GET", "/device_profiles", params={"name": name})
        except _CallFailed as failure:
            raise DeviceProfileError(name=name, reason=failure.why) from failure
        # The service reads a comma as several names.
        found = [each for each in response.get("device_profiles", []) if each.get("name", name) == name]
        if len(found) != 1:
            got = (
                "nothing: create it with `openstack accelerator device profile create`"
                if not found
                else str(len(found))
            )
            raise DeviceProfileError(name=name, reason=f"expected one profile of that name, got {got}")
        (one,) = found
        return DeviceProfile(
            uuid=one["uuid"], name=one["name"], groups=tuple(one["groups"]), description=one.get("description")
        )

    def create(self, profile: str) -> tuple[BoundArq, ...]:
        """Create one ARQ per device of the profile. Raises ``AcceleratorRequestOpFailed``, also if none is created."""
        try:
            created = self._send("POST", "/accelerator_requests", body={"device_profile_name": profile}).get("arqs")
        except _CallFailed as failure:
            raise AcceleratorRequestOpFailed(op="create", reason=failure.why) from failure
        if not created:
            raise AcceleratorRequestOpFailed(op="create", reason=f"device profile {profile!r} produced no requests")
        return _arqs("create", created)

    def bind(self, bindings: Mapping[str, Binding]) -> None:
        """Bind all of a server's ARQs in one call.

        Events report the results. Raises ``AcceleratorRequestBindingFailed``.
        """
        body = {uuid: _patch(binding) for uuid, binding in bindings.items()}
        send = self._send_versioned if any(binding.project_id for binding in bindings.values()) else self._send
        try:
            send("PATCH", "/accelerator_requests", body=body)
        except _CallFailed as failure:
            raise AcceleratorRequestBindingFailed(
                arqs=", ".join(bindings), uuids=tuple(bindings), reason=failure.why
            ) from failure

    def of_server(self, instance_uuid: str, *, only_resolved: bool = False) -> tuple[BoundArq, ...]:
        """Return a server's ARQs. Raises ``AcceleratorRequestOpFailed``, also if it has none.

        With ``only_resolved``, return only those whose binding has finished, which may be none.
        """
        try:
            found = self._send("GET", "/accelerator_requests", params={"instance": instance_uuid}).get("arqs")
        except _CallFailed as failure:
            raise AcceleratorRequestOpFailed(op="get", reason=failure.why) from failure
        if not found:
            raise AcceleratorRequestOpFailed(op="get", reason=f"server {instance_uuid} has none")
        arqs = _arqs("get", found)
        return tuple(arq for arq in arqs if arq.state.resolved) if only_resolved else arqs

    def unbound(self) -> tuple[BoundArq, ...]:
        """Return the ARQs without a server, in all visible projects. Raises ``AcceleratorRequestOpFailed``."""
        try:
            found = self._send("GET", "/accelerator_requests").get("arqs", [])
        except _CallFailed as failure:
            raise AcceleratorRequestOpFailed(op="get", reason=failure.why) from failure
        return tuple(arq for arq in _arqs("get", found) if arq.instance_uuid is None)

    def get(self, uuid: str) -> BoundArq | None:
        """Return an ARQ, or None if it does not exist. Raises ``AcceleratorRequestOpFailed``."""
        try:
            return _arqs("get", [self._send("GET", f"/accelerator_requests/{uuid}")])[0]
        except _CallFailed as failure:
            if failure.status == 404:
                return None
            raise AcceleratorRequestOpFailed(op="get", reason=failure.why) from failure

    def delete_of_server(self, instance_uuid: str) -> None:
        """Delete a server's ARQs, if it has any. Raises ``AcceleratorRequestOpFailed``."""
        try:
            self._send("DELETE", "/accelerator_requests", params={"instance": instance_uuid})
        except _CallFailed as failure:
            raise AcceleratorRequestOpFailed(op="delete", reason=failure.why) from failure

    def delete(self, uuids: Sequence[str]) -> None:
        """Delete ARQs by UUID. A failure is only logged."""
        try:
            self._send("DELETE", "/accelerator_requests", params={"arqs": ",".join(uuids)})
        except _CallFailed as failure:
            logger.warning(
                "Failed to delete accelerator requests %s: %s",
                ", ".join(uuids),
                failure.why,
                extra={"request_id": self.request_id, "server": self.server},
            )

    def _send_versioned(self, method: str, path: str, *, body: object) -> None:
        """Send a request that needs the microversion. Cyborg answers 406 before it changes anything."""
        preferred, other = self.version_headers
        try:
            self._send(method, path, body=body, version=preferred)
        except _CallFailed as failure:
            if failure.status != 406:
                raise
            self._send(method, path, body=body, version=other)
            self.version_headers[:] = other, preferred

    def _send(
        self,
        method: str,
        path: str,
        *,
        params: Mapping[str, str] | None = None,
        body: object = None,
        version: str | None = None,
    ) -> dict[str, Any]:
        with self.hops.span(
            HopKind.REST, self.source, TARGET, f"{method} {path}", request_id=self.request_id, server=self.server
        ) as hop:
            hop.attributes.update(params or {})
            headers = {"Content-Type": "application/json", "Accept": "application/json"}
            try:
                # Catalogs list the endpoint with or without its version.
                root = (self.adapter.get_endpoint() or "").rstrip("/").removesuffix("/v2")
                response: Response = self.adapter.request(
                    f"{root}/v2{path}",
                    method,
                    params=dict(params or {}),
                    data=None if body is None else json.dumps(body),
                    headers=headers | ({"OpenStack-API-Version": version} if version else {}),
                    global_request_id=self.request_id,
                    log=False,
                    # A repeated POST would create requests twice, and a repeated PATCH is refused.
                    connect_retries=(retries := 2 if method in ("GET", "DELETE") else 0),
                    status_code_retries=retries,
                    retriable_status_codes=[500, 502, 503, 504],
                    connect_retry_delay=0.2,
                    status_code_retry_delay=0.2,
                )
            except exceptions.ClientException as error:
                detail = (str(error).splitlines() or [type(error).__name__])[0]
                hop.fail("could not communicate", detail)
                raise _CallFailed(f"could not communicate with the accelerator service: {detail}") from error
            hop.attributes["status"] = str(response.status_code)
            if response.status_code >= 400:
                hop.fail(f"HTTP {response.status_code}")
                raise _CallFailed(
                    f"invalid response of the accelerator service: {response.status_code} {_error_message(response)}",
                    response.status_code,
                )
            content = _content(response)
            if arqs := content.get("arqs"):
                hop.attributes["state"] = ", ".join(sorted({str(arq.get("state")) for arq in arqs}))
            return content


def _patch(binding: Binding) -> list[dict[str, str]]:
    values = {
        "hostname": binding.hostname,
        "device_rp_uuid": binding.device_rp_uuid,
        "instance_uuid": binding.instance_uuid,
    }
    if binding.project_id is not None:
        values["project_id"] = binding.project_id
    return [{"path": f"/{name}", "op": "add", "value": value} for name, value in values.items()]


def _content(response: Response) -> dict[str, Any]:
    if not response.content or response.status_code == 204:
        return {}
    try:
        content = response.json()
    except ValueError as error:
        raise _CallFailed(f"invalid response of the accelerator service: not JSON: {response.text[:100]!r}") from error
    return content if isinstance(content, dict) else {}


def _error_message(response: Response) -> str:
    """Extract the error message from a response of any format."""
    try:
        error = response.json().get("error_message", {})
        error = json.loads(error) if isinstance(error, str) else error
        return str(error.get("faultstring") or response.reason)
    except (ValueError, AttributeError):
        return response.text.strip()[:200] or str(response.reason)


def _arqs(op: str, content: Iterable[Mapping[str, Any]]) -> tuple[BoundArq, ...]:
    try:
        return tuple(_arq(each) for each in content)
    except (KeyError, TypeError, ValueError) as error:
        raise AcceleratorRequestOpFailed(op=op, reason=f"the response is malformed: {error!r}") from error


def _arq(content: Mapping[str, Any]) -> BoundArq:
    info = content.get("attach_handle_info") or {}
    info = json.loads(info) if isinstance(info, str) else info
    return BoundArq(
        uuid=content["uuid"],
        state=ArqState(content["state"]),
        profile=content["device_profile_name"],
        group_id=int(content["device_profile_group_id"]),
        hostname=content.get("hostname"),
        rp_uuid=content.get("device_rp_uuid"),
        instance_uuid=content.get("instance_uuid"),
        project_id=content.get("project_id"),
        attach_type=content.get("attach_handle_type") or None,
        attach_info={str(key): str(value) for key, value in info.items() if value is not None},
        handle_uuid=content.get("attach_handle_uuid"),
    )
