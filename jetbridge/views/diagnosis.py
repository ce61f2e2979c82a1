"""What an agent finds when it examines its host."""

from typing_extensions import TypedDict

from jetbridge.views.findings import FindingView


class DoctorDevice(TypedDict):
    address: str
    ids: str
    driver: str | None
    iommu_group: str | None
    deliverable: bool
    """No error keeps a guest from getting it."""


class DoctorReport(TypedDict):
    host: str
    checks: dict[str, str]
    """The outcome of each check, by its title."""
    devices: list[DoctorDevice]
    findings: list[FindingView]


class NetworkProbeStep(TypedDict):
    name: str
    passed: bool
    result: str


class NetworkProbeView(TypedDict):
    steps: list[NetworkProbeStep]


class HostRecording(TypedDict):
    files: dict[str, str]
    """The text of each file, by name."""


class BarView(TypedDict):
    index: int
    start: str
    """In hexadecimal."""
    size: int
    memory: bool
    """False for I/O ports."""
    assigned: bool


FunctionSummary = TypedDict("FunctionSummary", {"address": str, "ids": str, "class": str, "driver": str | None})


class FunctionDetails(FunctionSummary):
    power_state: str | None
    responds: bool
    bars: list[BarView]
    link: str | None
    """The present and the highest speed and width of its PCIe link."""
    bridges: dict[str, str | None]
    """The link of each bridge above it, by address."""
    reset_method: str | None
    iommu_group: str | None
    group_members: list[FunctionSummary]
    reserved_regions: list[str]


class HardwareReport(TypedDict):
    host: str
    machine: dict[str, str]
    """The board, firmware, CPU and kernel options, by title."""
    functions: dict[str, FunctionDetails]
    """By PCI address, or by the UUID of a mediated device."""
    kernel_messages: list[str]
    qemu_messages: list[str]
