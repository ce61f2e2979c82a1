"""The web console's fleet page and host page."""

from typing import NotRequired

from typing_extensions import TypedDict

from jetbridge.views.devices import DeviceHealth, DeviceView
from jetbridge.views.holdings import HoldingView
from jetbridge.views.hosts import HostFacts
from jetbridge.views.space import SpaceSummary
from jetbridge.views.states import FleetHostState, ProblemCondition


class DeviceStateCounts(TypedDict):
    free: int
    used: int
    blocked: int
    cleaning: int
    faulty: int
    offline: int


class ModelCount(TypedDict):
    address: str
    """Empty where several devices are counted together."""
    model: str
    kind: str
    states: DeviceStateCounts


class FleetHost(HostFacts):
    state: FleetHostState
    devices: list[ModelCount]


class FleetOverview(TypedDict):
    models: list[ModelCount]
    host_states: dict[str, int]
    servers: dict[str, int]
    """The number of servers in each state."""
    space: SpaceSummary
    matching: int
    """The number of hosts that match the query. ``hosts`` has one page of them."""
    hosts: list[FleetHost]


class HostPciDevice(DeviceView):
    model: str
    kind: str
    states: DeviceStateCounts
    holders: list[HoldingView]


class HostOtherDevice(ModelCount):
    """A card with vGPUs, or an accelerator. Only a faulty one has ``health`` and ``condition``."""

    holders: list[HoldingView]
    health: NotRequired[DeviceHealth | None]
    condition: NotRequired[ProblemCondition]


class HostNumaNode(TypedDict):
    id: int
    cpus: int
    memory_mb: int


class HostDetails(HostFacts):
    state: FleetHostState
    devices: list[HostPciDevice | HostOtherDevice]
    numa_nodes: list[HostNumaNode]
