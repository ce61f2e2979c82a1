"""Reads device quotas from Keystone's unified limits.

oslo.limit cannot be used: its one connection hangs after the clock was set back, and cannot be replaced.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Mapping
from functools import cached_property
from urllib.parse import quote

from keystoneauth1 import adapter, exceptions, identity, session

from jetbridge.config.sessions import UnthrottledAdapter
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration, ServiceUnavailable

logger = logging.getLogger(__name__)

PREFIX = "class:"
CACHE_SECONDS = 10
TIMEOUT_SECONDS = 5
"""Short, because quota checks run inside a database transaction."""
NOT_DEVICES = frozenset({"class:VCPU", "class:PCPU", "class:MEMORY_MB", "class:DISK_GB"})


class UnifiedLimits:
    """Maps a project to its limits by resource class. While Keystone is down, a project's last limits stay in force."""

    def __init__(self, settings: Settings) -> None:
        if settings.auth_strategy != "keystone":
            raise InvalidConfiguration(reason="[oslo_limit]endpoint_id needs [api]auth_strategy = keystone")
        self._settings = settings
        self._cache: dict[str, tuple[float, Mapping[str, int]]] = {}

    def __call__(self, project_id: str) -> Mapping[str, int]:
        expires, limits = self._cache.get(project_id, (0.0, None))
        if limits is not None and time.monotonic() < expires:
            return limits
        try:
            limits = self._read(project_id)
        except (exceptions.ClientException, KeyError, ValueError) as error:
            if limits is None:
                raise ServiceUnavailable(
                    reason=f"could not read the limits from Keystone: {str(error).rstrip('.')}. Check [oslo_limit]endpoint_id, and that"
                    " the service user has the role reader on the system"
                ) from error
            logger.warning("Could not refresh the limits of project %s from Keystone: %s", project_id, error)
        self._cache[project_id] = (time.monotonic() + CACHE_SECONDS, limits)
        return limits

    def _read(self, project_id: str) -> Mapping[str, int]:
        defaults = self._keystone.get("/registered_limits", params=self._scope).json()["registered_limits"]
        own = self._keystone.get("/limits", params={**self._scope, "project_id": project_id}).json()["limits"]
        found = {each["resource_name"]: each["default_limit"] for each in defaults}
        found |= {each["resource_name"]: each["resource_limit"] for each in own}
        return {
            name.removeprefix(PREFIX): limit
            for name, limit in found.items()
            if name.startswith(PREFIX) and name not in NOT_DEVICES
        }

    @cached_property
    def _scope(self) -> dict[str, str | None]:
        """The service and the region whose limits apply."""
        path = f"/endpoints/{quote(str(self._settings.oslo_limit_endpoint_id), safe='')}"
        endpoint = self._keystone.get(path).json()["endpoint"]
        return {"service_id": endpoint["service_id"], "region_id": endpoint.get("region_id")}

    @cached_property
    def _keystone(self) -> adapter.Adapter:
        keystone = self._settings.keystone_authtoken
        # Keystone shows other projects' limits only to a system-scoped token.
        without_project = {name: value for name, value in keystone.credentials.items() if "project" not in name}
        user = identity.Password(system_scope="all", **without_project)
        return UnthrottledAdapter(
            session.Session(user, verify=keystone.verify, timeout=TIMEOUT_SECONDS),
            service_type="identity",
            version="3",
            interface=self._settings.keystone_authtoken_interface,
            region_name=keystone.region_name,
        )
