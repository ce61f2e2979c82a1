"""The library's own values. They have only the fields that it promises, so that the service's types can change."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

from jetbridge.errors import Invalid
from jetbridge.reasons import Reason

MAX_SIZE = 2**31 - 1
"""As in the Compute API."""


@dataclass(frozen=True)
class Flavor:
    """A server's size, and the keys that ask for devices, such as ``{"pci_passthrough:alias": "GPU:1"}``."""

    vcpus: int
    memory_mb: int
    extra_specs: Mapping[str, str] = field(default_factory=dict, hash=False)

    def __post_init__(self) -> None:
        for name in ("vcpus", "memory_mb"):
            size = getattr(self, name)
            if type(size) is not int or not 1 <= size <= MAX_SIZE:
                raise Invalid(f"Invalid {name}={size!r}: write a whole number from 1 to {MAX_SIZE}.")
        if not isinstance(self.extra_specs, Mapping):
            example = '{"pci_passthrough:alias": "GPU:1"}'
            raise Invalid(f"Invalid extra_specs={self.extra_specs!r}: write a mapping, such as {example}.")
        for key, value in self.extra_specs.items():
            if not (isinstance(key, str) and isinstance(value, str)):
                raise Invalid(f"Invalid extra spec {key!r}: {value!r}: write the key and its value as text.")
        object.__setattr__(self, "extra_specs", dict(self.extra_specs))  # the caller may go on editing theirs


@dataclass(frozen=True)
class Pool:
    """``free`` devices that no flavor can tell apart: one card, or the VFs or vGPUs of the card at ``address``."""

    address: str
    model: str
    """PCI IDs such as ``10de:1eb8``, or a vGPU type such as ``nvidia-566``."""
    device_type: str
    """``type-PCI``, ``type-PF``, ``type-VF``, ``vdpa`` or ``vgpu``."""
    numa_node: int | None
    free: int


@dataclass(frozen=True)
class Device:
    """One device of a guest. The ``address`` of a vGPU is that of the function on which it must be created."""

    address: str
    model: str
    device_type: str
    numa_node: int | None
    hostdev: str
    """Its element for the ``<devices>`` of a libvirt domain."""
    uuid: str | None = None
    """Only a mediated device has one."""


@dataclass(frozen=True)
class Fit:
    """What a server gets on a host."""

    devices: tuple[Device, ...]
    """Those that the flavor asks for, and those that come with them, such as a card's audio function."""
    numa_nodes: tuple[int, ...]
    """The host's node for each of the guest's. Empty if the flavor asks for no guest topology."""
    pinned_cpus: Mapping[int, int] = field(hash=False)
    """The host's CPU for each dedicated vCPU."""
    emulator_cpus: tuple[int, ...]
    """The host's CPUs for QEMU's own threads, if the flavor isolates them."""
    page_sizes_kb: tuple[int | None, ...]
    """The page size for each of the guest's nodes, if the flavor asks for one."""


@dataclass(frozen=True)
class Refusal:
    """Why a flavor does not fit a host now. It is false, so that ``if host.fit(flavor)`` means what it says."""

    reasons: tuple[Reason, ...]

    def __bool__(self) -> Literal[False]:
        return False

    def __str__(self) -> str:
        return "; ".join(reason.text for reason in self.reasons)
