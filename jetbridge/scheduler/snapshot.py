"""Caches host states and reloads those whose generation changed."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from datetime import datetime

from jetbridge.db import aggregates, compute_nodes, generations, kinds, networks, pools
from jetbridge.db.clock import utcnow
from jetbridge.db.compute_nodes import Usage
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.generations import Generations
from jetbridge.db.host_states import host_state, io_ops
from jetbridge.model.aggregate import NO_AGGREGATES
from jetbridge.model.host_state import Fingerprint, HostState
from jetbridge.numa.topology import HostTopology
from jetbridge.scheduler.agents import Agents, AgentWatch
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.shared import Shared

logger = logging.getLogger(__name__)

FULL_RELOAD_SECONDS = 300.0
"""The interval of a full reload, which picks up rows that were edited by hand without incrementing a generation."""

MOST_SHARED = 50_000
"""The size of each intern pool, chosen to exceed the number of hosts."""


class SnapshotCache:
    """Caches the host states of one database. Thread-safe.

    Device pools are read only with ``with_pools``. A read costs two queries, for generations and services; on a
    database server, a checksum of the generations is read first. If hosts changed, it adds one query each for hosts,
    usage, guest topologies (if any), networks, aggregates, pools, vGPU cards and accelerators.
    """

    def __init__(
        self,
        database: Database,
        *,
        service_down_time: int,
        with_pools: bool,
        full_reload_seconds: float = FULL_RELOAD_SECONDS,
        monotonic: Callable[[], float] = time.monotonic,
        now: Callable[[], datetime] = utcnow,
        with_io_ops: bool = False,
    ) -> None:
        self._database = database
        self._agents = AgentWatch(service_down_time)
        self._known_agents: Agents | None = None
        self._with_pools = with_pools
        self._with_io_ops = with_io_ops
        self._io_ops: Mapping[int, int] = {}
        self._full_reload_seconds = full_reload_seconds
        self._monotonic = monotonic
        self._now = now
        self._lock = threading.Lock()
        self._fleet = Fleet(())
        self._generations = Generations()
        self._looks: Shared[Fingerprint] = Shared(MOST_SHARED)
        self._topologies: Shared[HostTopology] = Shared(MOST_SHARED)
        self._loaded_at: float | None = None

    def hosts(self) -> Fleet:
        """Return all current hosts, ordered by ID. Unchanged hosts are the same objects as in the previous call."""
        with self._database.read() as conn:
            return self.hosts_in(conn)

    def hosts_in(self, conn: Connection) -> Fleet:
        """Return the hosts as ``hosts`` does, but read them in the caller's transaction."""
        with self._lock:
            now = generations.read(conn, self._generations)
            agents = self._agents.look(conn, self._now())
            moved = self._moved(now)
            loaded = self._load(conn, moved, agents, everything=len(moved) == len(now.ids)) if moved else {}
            if agents is not self._known_agents:
                rest = {state.compute_node_id: self._with_agent(state, agents) for state in self._fleet}
                loaded = rest | loaded
            if self._with_io_ops:
                loaded = self._with_io_counts(loaded, io_ops(conn))
            fresh = {node: self._shared(state) for node, state in loaded.items()}
            if now.ids != self._generations.ids:
                known = {state.compute_node_id: state for state in self._fleet} | fresh
                self._fleet = Fleet(known[node] for node in sorted(now.ids) if node in known)
            else:
                self._fleet = self._fleet.changed(self._places(fresh))
            self._generations, self._known_agents = now, agents
            return self._fleet

    def _with_io_counts(self, loaded: Mapping[int, HostState], counts: Mapping[int, int]) -> dict[int, HostState]:
        """Return the loaded hosts, and those whose count changed, with their current ``io_ops``."""
        changed = {node for node, _ in counts.items() ^ self._io_ops.items()}
        self._io_ops = counts
        cached = {node: self._fleet[place] for node in changed if (place := self._fleet.place_of(node)) is not None}
        return {node: replace(state, io_ops=counts.get(node, 0)) for node, state in {**cached, **loaded}.items()}

    def _places(self, states: Mapping[int, HostState]) -> dict[int, HostState]:
        """Return the states that differ from the cached ones, by their position in the fleet."""
        places = {node: self._fleet.place_of(node) for node in states}
        return {
            place: states[node]
            for node, place in places.items()
            if place is not None and self._fleet[place] is not states[node]
        }

    def _moved(self, generations: Generations) -> Collection[int]:
        now = self._monotonic()
        if self._loaded_at is None or now - self._loaded_at >= self._full_reload_seconds:
            self._loaded_at = now
            return frozenset(generations.ids)
        return () if generations is self._generations else generations.moved(self._generations)

    def _load(
        self, conn: Connection, moved: Collection[int], agents: Agents, *, everything: bool
    ) -> dict[int, HostState]:
        which = None if everything else moved
        usage = compute_nodes.usage(conn, which)
        fitted = any(used.fitted for used in usage.values())
        guests = compute_nodes.guest_topologies(conn, which) if fitted else {}
        names = networks.by_node(conn, which)
        devices = pools.with_installed(conn, which) if self._with_pools else {}
        inventories = kinds.inventories(conn, which)
        memberships = aggregates.memberships(conn, which)
        loaded = {}
        for node in compute_nodes.listing(conn, which):
            if node.id in moved:
                free, installed = devices.get(node.id, pools.HostPools())
                loaded[node.id] = host_state(
                    node,
                    usage.get(node.id, Usage()),
                    guests.get(node.id, ()),
                    names.get(node.id, frozenset()),
                    free if self._with_pools else None,
                    agents.of(node.host),
                    memberships.get(node.id, NO_AGGREGATES),
                    installed,
                    inventories.get(node.id, ()),
                )
        logger.debug("Loaded %d of the hosts from the database", len(loaded))
        return loaded

    def _with_agent(self, state: HostState, agents: Agents) -> HostState:
        facts = agents.of(state.host)
        if facts == (state.enabled, state.alive, state.disabled_reason):
            return state
        enabled, alive, reason = facts
        return replace(state, enabled=enabled, alive=alive, disabled_reason=reason)

    def _shared(self, state: HostState) -> HostState:
        """Intern the state's NUMA topology and fingerprint, so that equal hosts share them."""
        if state.numa is not None and (numa := self._topologies.of(state.numa)) is not state.numa:
            state = replace(state, numa=numa)
        state.intern_fingerprint(self._looks.of(state.fingerprint))
        return state
