"""The pools of free PCI devices."""

from typing_extensions import TypedDict

from jetbridge.views.devices import DevType


class PoolView(TypedDict):
    host: str
    vendor_id: str
    product_id: str
    product_name: str | None
    dev_type: DevType
    numa_node: int | None
    address: str
    """For VFs, the address of their physical function."""
    count: int
    tags: dict[str, str | None]
    parent_ifname: str | None


class PoolList(TypedDict):
    pools: list[PoolView]
