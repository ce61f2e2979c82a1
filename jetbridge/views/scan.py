"""All PCI functions of a host, and the configuration that would offer them to guests."""

from typing_extensions import TypedDict

from jetbridge.views.devices import DevType
from jetbridge.views.findings import Severity


class ScanGroupMember(TypedDict):
    address: str
    ids: str
    class_name: str
    driver: str | None


class ScanConcern(TypedDict):
    severity: Severity
    code: str
    cause: str
    fix: str


class ScanSuggestion(TypedDict):
    """Lines for the section [pci], and the property of a flavor."""

    alias_name: str
    device_spec: str
    alias: str
    flavor: str
    caution: str | None
    """What to consider before using the lines."""
    companion_specs: list[str]
    """The device_spec lines for the other functions of a GPU's card."""


class ScannedFunctionView(TypedDict):
    address: str
    vendor_id: str
    product_id: str
    name: str
    class_name: str
    class_code: str
    dev_type: DevType
    numa_node: int | None
    driver: str | None
    iommu_group: str | None
    group_members: list[ScanGroupMember]
    """The other functions of its IOMMU group."""
    concerns: list[ScanConcern]
    suggestion: ScanSuggestion | None
    """Null if it should not be passed through."""
    for_compute: bool
    """It is a GPU or an accelerator."""
    for_vgpus: bool
    """Its card is set up for vGPUs."""
    warnings: list[str]
    """The concerns as text."""


class ScanView(TypedDict):
    host: str
    functions: list[ScannedFunctionView]
