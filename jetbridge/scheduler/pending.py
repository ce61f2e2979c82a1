"""Predicts host states that the database does not show yet: after pending builds have claimed, or deletes have ended."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from typing import NamedTuple

from jetbridge.db import compute_nodes, pci_devices
from jetbridge.db.connection import Connection
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.device import Status, corrected_statuses
from jetbridge.pci.pool import pools_of
from jetbridge.scheduler.consume import NO_CHOICE, Providers, consumed
from jetbridge.scheduler.fleet import Fleet

CLAIM_TIMEOUT_SECONDS = 60.0
"""A server that has not claimed within this time is no longer counted: its message is presumed lost."""


class _Pending(NamedTuple):
    compute_node_id: int
    spec: RequestSpec
    providers: Providers
    in_batch: bool
    since: float


class _Prediction(NamedTuple):
    """``state`` is ``base`` with the resources of ``servers`` consumed."""

    base: HostState
    servers: list[_Pending]
    state: HostState


class PendingServers:
    """The servers that this process has scheduled and that have not claimed yet. Not thread-safe.

    Counting them keeps concurrent requests from all choosing one host. It is an estimate; only the claim is final.
    """

    def __init__(self, packing: bool, monotonic: Callable[[], float] = time.monotonic) -> None:
        self._packing = packing
        self._monotonic = monotonic
        self._servers: dict[str, _Pending] = {}
        self._predictions: dict[int, _Prediction] = {}

    @property
    def servers(self) -> frozenset[str]:
        return frozenset(self._servers)

    def add(
        self, compute_node_id: int, spec: RequestSpec, providers: Providers = NO_CHOICE, *, in_batch: bool = False
    ) -> None:
        """Count the server on this host, and on no other. ``in_batch`` marks one of a request for several servers."""
        self.remove([spec.instance_uuid])
        self._servers[spec.instance_uuid] = _Pending(compute_node_id, spec, providers, in_batch, self._monotonic())

    def remove(self, uuids: Collection[str]) -> None:
        for uuid in uuids:
            self._servers.pop(uuid, None)

    def keep_only(self, waiting: Collection[str]) -> None:
        """Remove the servers that are not in ``waiting``, and those that have timed out."""
        oldest = self._monotonic() - CLAIM_TIMEOUT_SECONDS
        self._servers = {uuid: one for uuid, one in self._servers.items() if uuid in waiting and one.since > oldest}
        nodes = {one.compute_node_id for one in self._servers.values()}
        self._predictions = {node: known for node, known in self._predictions.items() if node in nodes}

    def applied(self, fleet: Fleet, *, only_batch_hosts: bool = False) -> Fleet:
        """Return the fleet with the pending servers' resources consumed, or the same fleet if there are none."""
        by_node: dict[int, list[_Pending]] = {}
        for one in self._servers.values():
            by_node.setdefault(one.compute_node_id, []).append(one)
        return fleet.changed(
            self._predict(base, servers)
            for node, servers in by_node.items()
            if (base := fleet.get(node)) and (not only_batch_hosts or any(one.in_batch for one in servers))
        )

    def _predict(self, base: HostState, servers: list[_Pending]) -> HostState:
        """Consume the servers' resources. If servers were only added since the last prediction, continue from it."""
        known = self._predictions.get(base.compute_node_id)
        if known is None or known.base is not base or servers[: len(known.servers)] != known.servers:
            known = _Prediction(base, [], base)
        state = known.state
        for one in servers[len(known.servers) :]:
            state = consumed(state, one.spec, self._packing, one.providers)
        self._predictions[base.compute_node_id] = _Prediction(base, servers, state)
        return state


def after_deletes(conn: Connection, fleet: Fleet, deleted: Mapping[str, int]) -> Fleet:
    """Return the fleet with the PCI devices of these servers freed. ``deleted`` maps their UUIDs to compute node IDs.

    All other resources of their hosts count as free. This overestimate is enough to rule out requests that could never
    fit there.
    """

    def emptied(state: HostState) -> HostState:
        devices = {
            device.address: replace(device, status=Status.AVAILABLE, instance_uuid=None)
            if device.instance_uuid in deleted
            else device
            for device in pci_devices.of_host(conn, state.compute_node_id)
        }
        devices |= corrected_statuses(devices)  # also free the PFs and VFs that these devices blocked
        return replace(
            state,
            pools=None if state.pools is None else pools_of(devices.values()),
            inventories=tuple(each if each.withheld else each._replace(free=each.total) for each in state.inventories),
            numa=compute_nodes.get(conn, state.compute_node_id).numa,
            vcpus_used=0,
            memory_mb_used=0,
            memory_mb_pinned=0,
            disk_gb_used=0,
        )

    return fleet.changed(emptied(state) for node in set(deleted.values()) if (state := fleet.get(node)))
