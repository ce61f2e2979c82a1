"""Reads device quotas from Keystone's unified limits through oslo.limit."""

from __future__ import annotations

import logging
import time
from collections.abc import Mapping
from functools import cached_property
from typing import Any

from keystoneauth1 import exceptions
from oslo_config import cfg

from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration, ServiceUnavailable
from jetbridge.identity.keystone import configure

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
        from openstack.exceptions import SDKException
        from oslo_limit.exception import SessionInitError

        expires, limits = self._cache.get(project_id, (0.0, None))
        if limits is not None and time.monotonic() < expires:
            return limits
        try:
            limits = self._read(project_id)
        except (exceptions.ClientException, SDKException, SessionInitError, ValueError) as error:
            if limits is None:
                raise ServiceUnavailable(
                    reason=f"could not read the limits from Keystone: {str(error).rstrip('.')}. Check [oslo_limit]endpoint_id, and that"
                    " the service user has the role reader on the system"
                ) from error
            logger.warning("Could not refresh the limits of project %s from Keystone: %s", project_id, error)
        self._cache[project_id] = (time.monotonic() + CACHE_SECONDS, limits)
        return limits

    def _read(self, project_id: str) -> Mapping[str, int]:
        found = (*self._enforcer.get_registered_limits(None), *self._enforcer.get_project_limits(project_id, None))
        return {
            name.removeprefix(PREFIX): limit
            for name, limit in found
            if name.startswith(PREFIX) and name not in NOT_DEVICES
        }

    @cached_property
    def _enforcer(self) -> Any:
        from oslo_limit.limit import Enforcer

        configure(
            cfg.CONF,  # oslo.limit reads only the global options
            "oslo_limit",
            self._settings,
            endpoint_id=self._settings.oslo_limit_endpoint_id,
            valid_interfaces=[self._settings.keystone_authtoken_interface],
            timeout=TIMEOUT_SECONDS,
            # Keystone shows other projects' limits only to a system-scoped token.
            system_scope="all",
            project_name=None,
            project_domain_name=None,
        )
        return Enforcer(lambda project, names: {}, cache=False)
