"""Checks whether a request would fit once pending deletes finish."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from jetbridge.db import compute_nodes, pci_devices
from jetbridge.db.connection import Connection
from jetbridge.model.host_state import HostState
from jetbridge.pci.device import Status, settled
from jetbridge.pci.pool import pools_of
from jetbridge.scheduler.fleet import Fleet


def emptied(conn: Connection, fleet: Fleet, leaving: Mapping[str, int]) -> Fleet:
    """Return the fleet with the devices of the ``leaving`` servers freed, or the same fleet if there are none.

    ``leaving`` maps server UUIDs to compute node IDs. All CPU, memory and disk of those hosts count as free. This
    overestimate is enough to rule out requests that could never fit there.
    """
    changed = {}
    for node in set(leaving.values()):
        place = fleet.place_of(node)
        if place is not None:
            changed[place] = _emptied(conn, fleet[place], leaving)
    return fleet.changed(changed)


def _emptied(conn: Connection, state: HostState, leaving: Mapping[str, int]) -> HostState:
    devices = {
        device.address: replace(device, status=Status.AVAILABLE, instance_uuid=None)
        if device.instance_uuid in leaving
        else device
        for device in pci_devices.of_host(conn, state.compute_node_id)
    }
    devices |= settled(devices)  # also free the PFs and VFs that these devices blocked
    return replace(
        state,
        pools=None if state.pools is None else pools_of(devices.values()),
        numa=compute_nodes.get(conn, state.compute_node_id).numa,
        vcpus_used=0,
        memory_mb_used=0,
        memory_mb_pinned=0,
        disk_gb_used=0,
    )
