"""Hosts, their join tokens, and the reload of a simulated fleet."""

from typing import Literal

from typing_extensions import TypedDict

from jetbridge.views.space import SpaceView


class HostFacts(TypedDict):
    """A host without its state and devices, which the console shows in another form."""

    id: int
    uuid: str
    host: str
    hypervisor_type: str
    status: Literal["enabled", "disabled"]
    forced_down: bool
    disabled_reason: str | None
    probe_error: str | None
    """Why the discovery of its devices fails."""
    reported: bool
    """Placement knows its resources."""
    report_error: str | None
    """Why its last report to Placement failed."""
    generation: int
    numa_cells: int
    vcpus: int
    vcpus_used: int
    memory_mb: int
    memory_mb_used: int
    disk_gb: int
    disk_gb_used: int
    space: SpaceView | None
    servers: int
    volumes: int
    """Its local volumes and their snapshots."""
    drain_failed: bool
    """A drain has ended, and the host is neither empty nor enabled again."""


class HostView(HostFacts):
    state: Literal["up", "down"]
    link_problem: str | None
    """Why the controller does not serve its joined agent."""
    devices: dict[str, int]
    """Its PCI devices by status, or by the condition that keeps a free one from being offered."""
    other_devices: dict[str, dict[str, int]]
    """Its other devices by kind and state."""


class HostList(TypedDict):
    hosts: list[HostView]


class JoinTokenView(TypedDict):
    token: str
    host: str
    addresses: list[str]
    """The controllers, as HOST:PORT."""
    expires_at: str
    host_exists: bool


class FleetReload(TypedDict):
    added: list[str]
    removed: list[str]
    changed: list[str]
    kept: list[str]
    """The removed hosts that still have servers."""
    unserved: list[str]
    """The file's hosts that no process runs."""
    waiting: list[str]
    """The changed options that need a restart."""
