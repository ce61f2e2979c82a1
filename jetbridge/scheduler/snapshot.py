"""Caches host states and reloads those whose generation changed."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any, NamedTuple, TypeVar

from jetbridge.db import aggregates, compute_nodes, generations, kinds, networks, pools, server_arqs, services
from jetbridge.db.clock import utcnow
from jetbridge.db.compute_nodes import Usage
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.generations import Generations
from jetbridge.db.host_states import host_state, io_ops
from jetbridge.model.aggregate import NO_AGGREGATES
from jetbridge.model.host_state import ACCELERATOR, HostState
from jetbridge.placement.records import ProviderSummary
from jetbridge.placement.snapshot import ProviderTrees
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.provider_view import cards_by_host, external_accelerators, with_traits, without_kept

logger = logging.getLogger(__name__)

T = TypeVar("T", bound=Hashable)

FULL_RELOAD_SECONDS = 300.0
"""The interval of a full reload, which picks up rows that were edited by hand without incrementing a generation."""

MAX_INTERNED = 100_000
"""The size of the intern pool, chosen to exceed twice the number of hosts."""


class Interner:
    """Makes equal hosts share their NUMA topology and fingerprint, which saves memory and speeds up comparison."""

    def __init__(self) -> None:
        self._values: dict[Any, Any] = {}

    def intern(self, state: HostState) -> HostState:
        if len(self._values) >= MAX_INTERNED:
            self._values.clear()
        if (numa := self._shared(state.numa)) is not state.numa:
            state = replace(state, numa=numa)
        state.intern_fingerprint(self._shared(state.fingerprint))
        return state

    def _shared(self, value: T) -> T:
        shared: T = self._values.setdefault(value, value)
        return shared


class _Agents(NamedTuple):
    """``hosts`` has the ID of each agent's service, and ``unavailable`` the status of those that are disabled or down."""

    hosts: Mapping[str, int]
    unavailable: Mapping[str, tuple[bool, bool, str | None]]

    def status(self, host: str) -> tuple[bool, bool, str | None]:
        """Return whether the host's agent is enabled and alive, and the reason why it is disabled."""
        return self.unavailable.get(host) or (host in self.hosts, host in self.hosts, None)

    def order(self, state: HostState) -> tuple[int, int]:
        """Sort hosts as they were registered. Agents start in parallel, so the IDs of their compute nodes are in no order."""
        return self.hosts.get(state.host, 0), state.compute_node_id


class SnapshotCache:
    """Caches the host states of one database. Thread-safe.

    PCI devices are read only with ``with_pools``. A read costs two queries, for generations and services; on a database
    server, a checksum of the generations is read first. If hosts changed, it adds one query for each of their tables.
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
        self._service_down_time = service_down_time
        self._with_pools = with_pools
        self._with_io_ops = with_io_ops
        self._full_reload_seconds = full_reload_seconds
        self._monotonic = monotonic
        self._now = now
        self._lock = threading.Lock()  # guards the fields below
        self._fleet = Fleet(())
        self._generations = Generations()
        self._loaded_at: float | None = None
        self._agents = _Agents({}, {})
        self._registered: tuple[int, int] | None = None  # the number of agents, and the newest one's ID
        self._io_ops: Mapping[int, int] = {}
        self._trees: ProviderTrees | None = None
        self._cards: dict[str, Sequence[ProviderSummary]] = {}  # from ``_trees``, by host UUID
        self._external = False
        self._outdated: set[int] = set()  # the hosts whose ``_cards`` changed
        self._interner = Interner()

    def hosts(self) -> Fleet:
        """Return all current hosts, in the order of registration. Unchanged hosts are the same objects as in the last call."""
        with self._database.read() as conn:
            return self.hosts_in(conn)

    def hosts_in(self, conn: Connection) -> Fleet:
        """Return the hosts as ``hosts`` does, but read them in the caller's transaction."""
        with self._lock:
            current, agents = generations.read(conn, self._generations), self._read_agents(conn)
            changed = self._changed_nodes(current)
            loaded = self._load(conn, changed, agents, everything=len(changed) == len(current.ids)) if changed else {}
            if agents is not self._agents:
                loaded = self._with_new_status(agents) | loaded
            if self._with_io_ops:
                loaded = self._with_io_counts(loaded, io_ops(conn))
            fresh = {node: self._interner.intern(state) for node, state in loaded.items()}
            if current.ids != self._generations.ids:
                known = {state.compute_node_id: state for state in self._fleet} | fresh
                self._fleet = Fleet(sorted((known[node] for node in current.ids if node in known), key=agents.order))
            else:
                self._fleet = self._fleet.changed(fresh.values())
            self._generations, self._agents, self._outdated = current, agents, set()
            return self._fleet

    def use_providers(self, trees: ProviderTrees, *, external: bool) -> bool:
        """Take the cards' traits from a copy of Placement, and with ``external`` also the accelerators.

        Return whether any host is affected. A host without free memory is not in the copy, and keeps its old facts.
        """
        with self._lock:
            if trees is self._trees:
                return False
            changed = {
                root: cards for root, cards in cards_by_host(trees).items() if cards != self._cards.get(root, [])
            }
            self._trees, self._external = trees, external
            self._cards |= changed
            self._outdated |= {state.compute_node_id for state in self._fleet if state.uuid in changed}
            return bool(changed)

    def _changed_nodes(self, current: Generations) -> Collection[int]:
        now = self._monotonic()
        if self._loaded_at is None or now - self._loaded_at >= self._full_reload_seconds:
            self._loaded_at = now
            return frozenset(current.ids)
        changed = frozenset() if current is self._generations else current.changed_since(self._generations)
        return changed | self._outdated.intersection(current.ids) if self._outdated else changed

    def _load(
        self, conn: Connection, nodes: Collection[int], agents: _Agents, *, everything: bool
    ) -> dict[int, HostState]:
        node_filter = None if everything else nodes
        usage = compute_nodes.usage(conn, node_filter)
        guests = (
            compute_nodes.guest_topologies(conn, node_filter) if any(used.fitted for used in usage.values()) else {}
        )
        network_names = networks.by_node(conn, node_filter)
        devices = pools.with_installed(conn, node_filter) if self._with_pools else {}
        inventories = kinds.inventories(conn, node_filter)
        arq_counts = server_arqs.count_by_provider(conn, node_filter) if self._external else {}
        has_accelerators = self._external or any(
            each.kind == ACCELERATOR for of_node in inventories.values() for each in of_node
        )
        kept = server_arqs.kept_by_provider(conn, node_filter) if has_accelerators else {}
        memberships = aggregates.memberships(conn, node_filter)
        loaded = {}
        for node in compute_nodes.listing(conn, node_filter):
            if node.id in nodes:
                free, installed = devices.get(node.id, pools.HostPools())
                own, cards = inventories.get(node.id, ()), self._cards.get(node.uuid, ())
                external = external_accelerators(own, cards, arq_counts) if self._external else ()
                loaded[node.id] = host_state(
                    node,
                    usage.get(node.id, Usage()),
                    guests.get(node.id, ()),
                    network_names.get(node.id, frozenset()),
                    free if self._with_pools else None,
                    agents.status(node.host),
                    memberships.get(node.id, NO_AGGREGATES),
                    installed,
                    without_kept((*with_traits(own, cards), *external), kept),
                )
        logger.debug("Loaded %d of the hosts from the database", len(loaded))
        return loaded

    def _read_agents(self, conn: Connection) -> _Agents:
        """Return the agents' status, as the same object if nothing changed. Costs one query while all are healthy."""
        now = self._now()
        heartbeat_cutoff = now - timedelta(seconds=self._service_down_time)
        counts = services.counts(conn, services.COMPUTE, heartbeat_cutoff)
        hosts = self._agents.hosts
        if (counts.services, counts.newest) != self._registered:
            self._registered = counts.services, counts.newest
            hosts = services.ids_by_host(conn, services.COMPUTE)
        rows = services.unavailable(conn, services.COMPUTE, heartbeat_cutoff) if counts.unavailable else {}
        unavailable = {
            host: (not service.disabled, service.is_alive(now, self._service_down_time), service.disabled_reason)
            for host, service in rows.items()
        }
        agents = _Agents(hosts, unavailable)
        return self._agents if agents == self._agents else agents

    def _with_new_status(self, agents: _Agents) -> dict[int, HostState]:
        """Return the cached hosts whose agent's status changed."""
        changed = {}
        for state in self._fleet:
            enabled, alive, reason = status = agents.status(state.host)
            if status != (state.enabled, state.alive, state.disabled_reason):
                changed[state.compute_node_id] = replace(state, enabled=enabled, alive=alive, disabled_reason=reason)
        return changed

    def _with_io_counts(self, loaded: Mapping[int, HostState], counts: Mapping[int, int]) -> dict[int, HostState]:
        """Return the loaded hosts, and those whose count changed, with their current ``io_ops``."""
        cached = {node: state for node, _ in counts.items() ^ self._io_ops.items() if (state := self._fleet.get(node))}
        self._io_ops = counts
        return {node: replace(state, io_ops=counts.get(node, 0)) for node, state in {**cached, **loaded}.items()}
