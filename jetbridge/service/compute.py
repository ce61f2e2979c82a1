"""jetbridge compute: the agent of this machine, or those of a simulated fleet or a part of it."""

from __future__ import annotations

import fnmatch
import logging
from collections.abc import Collection, Sequence
from dataclasses import replace
from pathlib import Path

from jetbridge.config.fleet import Fleet
from jetbridge.config.settings import Settings
from jetbridge.db.services import COMPUTE
from jetbridge.errors import InvalidFleet, JetbridgeError, NotSupported
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.events import EventSink, no_events
from jetbridge.service.fleet_agents import FleetAgents
from jetbridge.service.separate import SeparateProcess
from jetbridge.steps.observer import Observer, no_observer

logger = logging.getLogger(__name__)


class ComputeProcess(SeparateProcess):
    """The process of one or more compute agents, which share its threads and its RabbitMQ connection.

    ``hosts`` selects the fleet's hosts by name or by a pattern such as ``gpu0*``. The default is all of them.
    """

    role = "compute"

    def __init__(
        self,
        settings: Settings,
        fleet: Fleet | None,
        state_dir: Path,
        hosts: Sequence[str] = (),
        *,
        events: EventSink = no_events,
        observe: Observer = no_observer,
    ) -> None:
        super().__init__(settings, fleet, state_dir, events=events, observe=observe)
        if hosts and fleet is None:
            raise NotSupported(reason="--host picks hosts of a fleet file: give --fleet FILE as well, or leave it out")
        self._patterns = tuple(hosts)
        self._fleet_agents: FleetAgents | None = None

    def _start(self) -> str:
        self._open()
        self._start_heartbeat()  # before the agents: a fleet starts slowly, and its heartbeat must not time out meanwhile
        self._fleet_agents = self._open_agents(lock_hosts=self._lock_hosts, select_hosts=self._select_hosts)
        self._wait_for_reports()
        return self.name

    def reload(self) -> None:
        """Reload the fleet file. Errors are logged, not raised."""
        if self._fleet_agents is None:
            return
        context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "req-reload")
        try:
            self._fleet_agents.reload(context, {})
        except JetbridgeError as error:
            logger.error("The fleet was not reloaded: %s", error)

    def _lock_hosts(self, hosts: Collection[str]) -> None:
        """Lock the hosts against other processes on this machine, and refuse those that are served elsewhere."""
        for host in hosts:
            self.state.lock_host(host)
        self._refuse_served(COMPUTE, hosts)

    def _select_hosts(self, fleet: Fleet) -> Fleet:
        """Return the part of the fleet that this process serves. Raises ``InvalidFleet`` if it is empty."""
        if not self._patterns:
            return fleet
        chosen = tuple(
            host for host in fleet.hosts if any(fnmatch.fnmatchcase(host.name, pattern) for pattern in self._patterns)
        )
        if not chosen:
            known = ", ".join(host.name for host in fleet.hosts[:5])
            raise InvalidFleet(
                path=fleet.path, reason=f"no host is named {' or '.join(self._patterns)}; its hosts are {known}, ..."
            )
        return replace(fleet, hosts=chosen)
