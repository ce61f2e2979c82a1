"""Tracks disabled and down agents without reading every service row."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from jetbridge.db import services
from jetbridge.db.connection import Connection

Facts = tuple[bool, bool, str | None]
"""An agent's status: enabled, alive, and the reason it is disabled."""

_WELL: Facts = (True, True, None)
_NONE: Facts = (False, False, None)


@dataclass(frozen=True)
class Agents:
    """The status of all agents. ``hosts`` have an agent; ``unavailable`` has those whose agent is disabled or down."""

    hosts: frozenset[str] = frozenset()
    unavailable: Mapping[str, Facts] = field(default_factory=dict)

    def of(self, host: str) -> Facts:
        if host in self.unavailable:
            return self.unavailable[host]
        return _WELL if host in self.hosts else _NONE


class AgentWatch:
    """Caches the agents' status. ``service_down_time`` is in seconds. Not thread-safe."""

    def __init__(self, service_down_time: int) -> None:
        self._service_down_time = service_down_time
        self._known = Agents()
        self._registered: tuple[int, int] | None = None

    def look(self, conn: Connection, now: datetime) -> Agents:
        """Return the agents' current status, as the same object if nothing changed.

        Costs one query while all are healthy.
        """
        silent_since = now - timedelta(seconds=self._service_down_time)
        counts = services.counts(conn, services.COMPUTE, silent_since)
        hosts = self._known.hosts
        if (counts.services, counts.newest) != self._registered:
            self._registered = counts.services, counts.newest
            hosts = services.hosts_of(conn, services.COMPUTE)
        unavailable: dict[str, Facts] = {}
        if counts.unavailable:
            for host, service in services.unavailable(conn, services.COMPUTE, silent_since).items():
                alive = service.is_alive(now, self._service_down_time)
                unavailable[host] = (not service.disabled, alive, service.disabled_reason)
        agents = Agents(hosts, unavailable)
        if agents != self._known:
            self._known = agents
        return self._known
