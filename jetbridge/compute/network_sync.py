"""Keeps one host's part of the routed network up to date, and records the host's addresses and WireGuard key."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING

from jetbridge.compute.network_feed import Planned
from jetbridge.db import host_addresses, host_credentials, routed, wireguard_peers
from jetbridge.db.connection import Connection
from jetbridge.errors import HypervisorError, JetbridgeError
from jetbridge.model.networks import host_network_plan as plan
from jetbridge.model.networks.host_network import KEY_PATTERN, HostFacts, LocalNetwork, Peer
from jetbridge.model.networks.routed import HOST_NETWORK, RoutedState

if TYPE_CHECKING:
    from jetbridge.compute.host import AgentHost

logger = logging.getLogger(__name__)

RETRY_SECONDS = 5.0
MAX_PROBLEM_CHARACTERS = 500
EARLIER_NETWORK = (
    "it has the routed network of an earlier database, whose guests another subnet would cut off. Run"
    " `jetbridge network adopt`, and repeat an earlier --subnet"
)


class NetworkSync:
    """``problem`` says why the last attempt failed. ``is_offered`` is False without a routed network."""

    def __init__(self, host: AgentHost) -> None:
        self._host, self._feed = host, host.network_feed
        self._lock = threading.Lock()
        self._accepted: Planned | None = None
        self._local: LocalNetwork | None = None  # what the host is known to have
        self._background: Callable[[Callable[[], None]], None] | None = None
        self._is_queued, self._retry_at = False, 0.0
        self.problem: str | None = None
        self.is_offered = False

    def start(self, background: Callable[[Callable[[], None]], None]) -> None:
        self._background = background
        self.reconcile()

    def request_if_missing(self) -> None:
        """On a real host, have the API create the routed network. Call it once the agent answers the API's check."""
        host = self._host
        if host.neutron is not None or self.is_offered:
            return
        with host.database.read() as conn:
            is_missing = routed.can_request_adoption(conn)
        if is_missing and host.is_real():
            host.database.write(routed.request_adoption)

    def obstacles(self) -> list[str]:
        """Say why the routed network should not be created without an admin."""
        connection = self._host.connection
        if any(each.name == HOST_NETWORK and each.active for each in connection.networks()):
            return [EARLIER_NETWORK]
        return list(connection.routing.obstacles())

    def stop(self) -> None:
        self._background = None
        self._feed.leave(self._host.name, self._on_poll)

    def reconcile(self) -> None:
        """Do the work of a periodic pass. Errors are logged."""
        self._attempt(self._reconcile)

    def require(self) -> None:
        """Return once the host enforces all that is committed. Call before a guest is connected."""
        self._send(even_if_unchanged=True)

    def catch_up(self) -> None:
        """Send the changes, if there are any. Errors are logged."""
        self._is_queued = False
        self._attempt(self._send)

    def _on_poll(self) -> None:
        accepted, background = self._accepted, self._background
        if self._is_queued or background is None or time.monotonic() < self._retry_at:
            return
        if accepted is not None and self._feed.is_urgent(self._host.name, accepted):
            self._is_queued = True
            background(self.catch_up)

    def _attempt(self, work: Callable[[], None]) -> None:
        try:
            work()
        except JetbridgeError as error:
            problem = error.message[:MAX_PROBLEM_CHARACTERS]
            if problem != self.problem:
                logger.error("Could not update the routed network on host %s: %s", self._host.name, problem)
            self.problem, self._retry_at = problem, time.monotonic() + RETRY_SECONDS
        else:
            self.problem = None

    def _reconcile(self) -> None:
        host = self._host
        if host.neutron is not None or (state := self._feed.refresh(host.database)) is None:
            return
        facts = host.connection.routing.facts()
        self.is_offered = True
        if self._background is not None:
            self._feed.listen(host.name, self._on_poll)
        try:
            self._send(even_if_unchanged=True)
            if facts.key is None:  # the first update has created it
                facts = host.connection.routing.facts()
        finally:  # other hosts' guests must not reach a host that is not on the network either
            self._record(state, facts)

    def _send(self, *, even_if_unchanged: bool = False) -> None:
        host, port = self._host, self._host.settings.wireguard_port
        with self._lock:
            if self._feed.refresh(host.database) is None:
                return
            planned = self._feed.plan(host.name, port, self._accepted)
            update, local, self._local = planned.update, self._local, None  # unknown, if the call fails
            if update.local == local and not even_if_unchanged:
                update = replace(update, local=None)
            if (update.local or update.base != update.version) and not host.connection.routing.apply(update):
                planned = self._feed.plan(host.name, port, None, whole=True)
                if not host.connection.routing.apply(planned.update):
                    raise HypervisorError(operation="routing", host=host.name, reason="it refused a complete update")
            self._accepted = Planned(planned.serial, replace(planned.update, directory={}))
            self._local = planned.update.local

    def _record(self, state: RoutedState, facts: HostFacts) -> None:
        """Write only what has changed, because every host must follow."""
        host, settings = self._host, self._host.settings
        with host.database.read() as conn:
            credential = host_credentials.find(conn, host.name) if host.joined else None
            stored = wireguard_peers.find(conn, host.name)
        seen_as = plan.ipv4(credential.address if credential else None)
        addresses, peer = plan.host_addresses(facts, state.network.cidr), None
        if facts.key is not None and KEY_PATTERN.fullmatch(facts.key):
            address = plan.endpoint_address(settings.wireguard_address, addresses, seen_as)
            peer = Peer(facts.key, address, settings.wireguard_port)
        is_new = peer is not None and peer != stored

        def write(conn: Connection) -> None:
            routed.touch(conn)  # also waits for a revocation in progress
            if host.joined and not host_credentials.has_joined(conn, host.name):
                return
            host_addresses.replace(conn, host.name, addresses)
            if peer is not None and is_new:
                wireguard_peers.save(conn, host.name, peer)

        if is_new or set(addresses) != set(state.host_addresses.get(host.name, ())):
            host.database.write(write)
