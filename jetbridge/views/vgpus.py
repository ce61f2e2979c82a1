"""vGPUs, and the types that cards support."""

from typing import Literal

from typing_extensions import TypedDict

VgpuKind = Literal["mdev", "vfio"]


class VgpuTypeView(TypedDict):
    host: str
    parent: str
    """The card's name in libvirt."""
    address: str | None
    kind: VgpuKind
    functions: int
    """How many of the card's functions can carry vGPUs."""
    type: str
    name: str | None
    available: int
    """How many more the driver could create."""
    resource_class: str | None
    total: int | None
    """Null, like resource_class, if the type is not enabled on this card."""
    used: int
    host_state: Literal["up", "down"]


class VgpuTypeList(TypedDict):
    types: list[VgpuTypeView]


class VgpuView(TypedDict):
    uuid: str | None
    """Only a mediated device has one."""
    host: str
    parent: str
    kind: VgpuKind
    type: str
    resource_class: str | None
    owner: Literal["jetbridge", "foreign"]
    state: Literal["reserved", "ready", "held", "removing", "removed", "missing", "defined"]
    instance_uuid: str | None
    server_name: str | None
    server_deleted: bool


class VgpuList(TypedDict):
    vgpus: list[VgpuView]
