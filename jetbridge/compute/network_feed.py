"""Reads the routed network's changes once for all agents of a process, and wakes the agents whose hosts need them."""

from __future__ import annotations

import threading
from collections.abc import Callable
from dataclasses import dataclass

from jetbridge.db import routed_state, wireguard_peers
from jetbridge.db.engine import Database
from jetbridge.model.networks.host_network import NetworkUpdate
from jetbridge.model.networks.host_network_plan import Planner
from jetbridge.model.networks.routed import RoutedState

POLL_SECONDS = 1.0


@dataclass(frozen=True)
class Planned:
    """An update, and the feed's serial when it was built."""

    serial: int
    update: NetworkUpdate


class NetworkFeed:
    def __init__(self, database: Database | None = None) -> None:
        self._database = database
        self._lock = threading.Lock()
        self._planner = Planner()
        self._listeners: dict[str, Callable[[], None]] = {}

    def listen(self, host: str, on_poll: Callable[[], None]) -> None:
        """``on_poll`` replaces the host's earlier listener, and must be quick."""
        self._listeners[host] = on_poll

    def leave(self, host: str, on_poll: Callable[[], None]) -> None:
        if self._listeners.get(host) == on_poll:
            self._listeners.pop(host, None)

    def poll(self) -> None:
        """Costs one query while nothing changes, and none without a routed network."""
        if self._listeners and self._database is not None:
            self.refresh(self._database)
            for on_poll in list(self._listeners.values()):
                on_poll()

    def refresh(self, database: Database) -> RoutedState | None:
        """Return the current state, or None without a routed network."""
        # Take the connection first: a thread that waits for one must not block those that have one.
        with database.read() as conn, self._lock:
            before = self._planner.state
            state = routed_state.read(conn, before)
            if state is not None and state is not before:
                has_same_hosts = before is not None and state.host_addresses is before.host_addresses
                self._planner.follow(state, None if has_same_hosts else wireguard_peers.by_host(conn))
            return state

    def is_urgent(self, host: str, accepted: Planned) -> bool:
        """Return whether the host lacks a change that matters. The directory does not matter to a host without guests."""
        planner = self._planner
        has_guests = planner.has_ports(host) or bool(accepted.update.local and accepted.update.local.ports)
        return accepted.serial < (planner.serial if has_guests else planner.machines_serial)

    def plan(self, host: str, wireguard_port: int, accepted: Planned | None, *, whole: bool = False) -> Planned:
        """Return the changes after ``accepted``. Without it, assume that the host is up to date, as after a restart."""
        with self._lock:
            planner = self._planner
            since = (accepted.serial, accepted.update.version) if accepted else (planner.serial, planner.version)
            return Planned(planner.serial, planner.update(host, wireguard_port, None if whole else since))
