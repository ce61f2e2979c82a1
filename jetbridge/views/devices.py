"""PCI devices, their health and their NVLink partitions."""

from typing import Literal

from typing_extensions import TypedDict

from jetbridge.views.states import CleaningState, DeviceConditionName, DeviceStatusName, ProblemCondition

DevType = Literal["type-PCI", "type-PF", "type-VF", "vdpa"]
PartitionState = Literal["free", "assigned", "active", "blocked"]


class DeviceHealth(TypedDict):
    """A problem of a device."""

    code: str
    reason: str
    fix: str


class CleaningView(TypedDict):
    state: CleaningState
    """``cut`` if the cleaner was interrupted."""
    command: str | None
    started_at: str
    exit_code: int | None
    seconds: float | None
    output: str | None
    """The cleaner's last lines."""
    reason: str | None
    """Why it failed."""


class PartitionView(TypedDict):
    """The GPUs and NVSwitches, by address, that a server gets together."""

    id: str
    gpus: list[str]
    switches: list[str]


class DeviceView(TypedDict):
    host: str
    address: str
    vendor_id: str
    product_id: str
    product_name: str | None
    dev_type: DevType
    numa_node: int | None
    status: DeviceStatusName
    condition: DeviceConditionName
    """A device is offered only if this is ok."""
    parent_addr: str | None
    instance_uuid: str | None
    server_name: str | None
    server_deleted: bool
    """Its server was deleted while the host was down."""
    request_id: str | None
    """The server's PCI request that it serves."""
    resource_class: str | None
    serial: str | None
    driver: str | None
    iommu_group: str | None
    tags: dict[str, str | None]
    one_time_use: bool
    used: bool
    """It has no server, and must be cleaned before the next one."""
    rp_uuid: str | None
    """Its resource provider in Placement."""
    cleaning: CleaningView | None
    """Its last cleaning."""
    health: DeviceHealth | None
    unit: str | None
    """The lowest address of the functions that always have the same owner as this one."""
    companions: list[str]
    """The functions, such as audio, that are assigned with this GPU."""
    companion_of: str | None
    switch: str | None
    """Its PCIe switch."""
    fabric: str | None
    """Its NVLink group."""
    partitions: list[PartitionView]


class DeviceList(TypedDict):
    devices: list[DeviceView]


class CleaningResult(TypedDict):
    state: Literal["running", "done", "not waiting"]
    """``running`` while the cleaner works, ``done`` if it is clean now, or ``not waiting`` if it needed no cleaning."""


class DeviceChange(TypedDict):
    """A device after it was disabled or enabled."""

    health: DeviceHealth | None
    instance_uuid: str | None
    vgpu_servers: list[str]
    """The IDs of the servers that have a vGPU on it."""


class DeviceReplacement(TypedDict):
    """Two PCI addresses. One is null if the cards have different numbers of functions."""

    old: str | None
    new: str | None


class DeviceReplacementList(TypedDict):
    replaced: list[DeviceReplacement]


class UnhealthyDevice(TypedDict):
    host: str
    address: str
    condition: ProblemCondition
    health: DeviceHealth


class UnhealthyDeviceList(TypedDict):
    devices: list[UnhealthyDevice]


class CardErrorView(TypedDict):
    """The last time that a server has reported one error. ``host`` and ``address`` are the card's at that time."""

    xid: int
    meaning: str
    reported_at: str
    host: str
    address: str
    server_id: str
    server_name: str
    user: str


class CardErrors(TypedDict):
    host: str
    address: str
    product_name: str
    serial: str | None
    """Null if the card has none. The errors are then those of every card of this model that was in the slot."""
    errors: list[CardErrorView]


class CardErrorList(TypedDict):
    cards: list[CardErrors]


class HostPartition(PartitionView):
    host: str
    state: PartitionState
    instance_uuid: str | None


class PartitionList(TypedDict):
    partitions: list[HostPartition]
