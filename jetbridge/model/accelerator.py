"""Data types for device profiles, accelerators and accelerator requests (ARQs).

Names and states are those of the Accelerator API, v2 (https://docs.openstack.org/api-ref/accelerator/).
"""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime


class ArqState(enum.StrEnum):
    """The state of an accelerator request."""

    INITIAL = "Initial"
    BIND_STARTED = "BindStarted"
    BOUND = "Bound"
    UNBOUND = "Unbound"
    BIND_FAILED = "BindFailed"
    UNBIND_FAILED = "UnbindFailed"
    DELETING = "Deleting"

    @property
    def resolved(self) -> bool:
        """Whether the binding has finished, successfully or not."""
        return self in (ArqState.BOUND, ArqState.BIND_FAILED, ArqState.DELETING)


TRANSITIONS: Mapping[ArqState, frozenset[ArqState]] = {
    ArqState.BIND_STARTED: frozenset({ArqState.INITIAL, ArqState.UNBOUND}),
    ArqState.BOUND: frozenset({ArqState.BIND_STARTED}),
    ArqState.BIND_FAILED: frozenset({ArqState.BIND_STARTED}),
    ArqState.UNBOUND: frozenset(
        {ArqState.INITIAL, ArqState.UNBOUND, ArqState.BIND_STARTED, ArqState.BOUND, ArqState.BIND_FAILED}
    ),
}
"""The allowed source states of each target state. A request can be deleted in any state."""


class AttachType(enum.StrEnum):
    """How a device is attached to a guest: as a PCI function or as a mediated device."""

    PCI = "PCI"
    MDEV = "MDEV"


class AcceleratorCondition(enum.StrEnum):
    OK = "ok"
    UNKNOWN = "unknown"  # the last discovery failed: not offered, not freed
    LOST = "lost"  # gone from the host or from its configuration while a guest has it
    HELD = "held"  # unhealthy, or assigned to an unknown guest: not offered
    CLEANING = "cleaning"  # gives access to hardware that is not cleaned yet: not offered


@dataclass(frozen=True)
class DeviceProfile:
    """``groups`` as users wrote them: keys ``resources:CLASS``, ``trait:NAME`` and ``accel:...``."""

    uuid: str
    name: str
    groups: tuple[Mapping[str, str], ...]
    description: str | None = None
    created_at: datetime | None = None
    updated_at: datetime | None = None


@dataclass(frozen=True)
class AttachHandle:
    """One assignable unit of an accelerator.

    ``address`` is the PCI function. For a mediated device it is the parent, ``uuid`` is the mdev's UUID, and
    ``position`` is its index on the parent. ``arq_uuid`` is the request that is bound to the handle.
    """

    uuid: str
    attach_type: AttachType
    address: str
    info: Mapping[str, str]
    position: int = 0
    arq_uuid: str | None = None
    condition: AcceleratorCondition = AcceleratorCondition.OK
    id: int = 0
    accelerator_id: int = 0


@dataclass(frozen=True)
class Accelerator:
    """A card, or a function of one, that the accelerator service owns: one resource provider with one resource class.

    ``address`` is the card's (the physical function's when ``handles`` are virtual functions). ``name`` is its provider's, ``rp_uuid``
    that provider's once it is reported. ``device_uuid`` names it as a device, ``uuid`` as a deployable of the API.
    """

    uuid: str
    device_uuid: str
    compute_node_id: int
    hostname: str
    name: str
    address: str
    vendor_id: str
    product_id: str
    device_type: str
    resource_class: str
    traits: frozenset[str] = frozenset()
    enabled: bool = True
    rp_uuid: str | None = None
    handles: tuple[AttachHandle, ...] = ()
    id: int = 0
    created_at: datetime | None = None
    updated_at: datetime | None = None


@dataclass(frozen=True)
class Arq:
    """An accelerator request. The binding fields, including ``handle``, are None while it is unbound."""

    uuid: str
    state: ArqState
    project_id: str
    device_profile_name: str
    device_profile_group_id: int
    group: Mapping[str, str] = field(default_factory=dict)
    hostname: str | None = None
    device_rp_uuid: str | None = None
    instance_uuid: str | None = None
    handle: AttachHandle | None = None
    created_at: datetime | None = None
    updated_at: datetime | None = None


@dataclass(frozen=True)
class ServerArq:
    """The local record of a server's accelerator request, which the embedded service or Cyborg holds.

    ``arq_uuid`` is None until the request's creation is recorded. ``requester_id`` names its request group, and
    ``port_id`` the port that needs it. ``event`` is the binding result that the service reported. ``attach_type`` and
    ``attach_info`` describe the assigned device; ``attach_type`` is set only while a guest may have it. ``identity`` is
    the address and ids of the function found there.
    """

    instance_uuid: str
    build_id: int
    profile: str
    project_id: str
    requester_id: str = ""
    port_id: str | None = None
    arq_uuid: str | None = None
    hostname: str | None = None
    rp_uuid: str | None = None
    event: str | None = None
    attach_type: str | None = None
    attach_info: Mapping[str, str] = field(default_factory=dict)
    handle_uuid: str | None = None
    identity: str | None = None
    id: int = 0
    created_at: datetime | None = None
    claim_uuid: str | None = None

    @property
    def address(self) -> str | None:
        """The assigned PCI function, or the parent of the assigned mdev."""
        return address_of(self.attach_info)

    @property
    def mdev(self) -> str | None:
        return self.handle_uuid if self.attach_type == AttachType.MDEV else None


def address_of(info: Mapping[str, str]) -> str | None:
    """Return the PCI address in an attach handle's fields, or None if they hold none."""
    try:
        return f"{int(info['domain'], 16):04x}:{int(info['bus'], 16):02x}:{int(info['device'], 16):02x}.{int(info['function'], 16):x}"
    except (KeyError, ValueError):
        return None
