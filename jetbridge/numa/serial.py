"""Converts topologies to and from JSON for ``compute_nodes.numa_topology`` and ``instance_extra.numa_topology``.

The form is stable: keys are only ever added, and a reader uses the default for a missing key.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from jetbridge.jsonform import from_json, to_json
from jetbridge.numa.topology import GuestTopology, HostTopology


def topology_to_json(topology: HostTopology | GuestTopology) -> dict[str, Any]:
    """``{"kind": "host" | "guest", "cells": [...], ...}`` of JSON values only; sets become sorted lists."""
    if isinstance(topology, HostTopology):
        return host_topology_to_json(topology)
    return guest_topology_to_json(topology)


def host_topology_to_json(topology: HostTopology) -> dict[str, Any]:
    return {"kind": "host", **to_json(topology)}


def guest_topology_to_json(topology: GuestTopology) -> dict[str, Any]:
    return {"kind": "guest", **to_json(topology)}


def host_topology_from_json(data: Mapping[str, Any]) -> HostTopology:
    return from_json(HostTopology, data)


def guest_topology_from_json(data: Mapping[str, Any]) -> GuestTopology:
    return from_json(GuestTopology, data)
