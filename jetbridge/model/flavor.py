"""The flavor data type."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace


@dataclass(frozen=True)
class Flavor:
    """A server size. ``memory_mb`` and ``swap_mb`` are in MiB, and disks in GiB. ``flavorid`` is the ID in the API."""

    id: int
    flavorid: str
    name: str
    vcpus: int
    memory_mb: int
    root_gb: int
    ephemeral_gb: int = 0
    swap_mb: int = 0
    rxtx_factor: float = 1.0
    is_public: bool = True
    disabled: bool = False
    description: str | None = None
    extra_specs: Mapping[str, str] = field(default_factory=dict)
    image_gb: int = 0
    """Set in a server's copy of a flavor with ``root_gb`` 0, whose root disk is as large as the image."""
    volume_backed: bool = False
    """Set in the copy of a server that boots from a volume, and so has no root disk on its host."""
    grown_gb: int = 0
    """Set in the copy of a server whose root disk was grown: the part of ``root_gb`` that exceeds the flavor's own."""

    @property
    def root_disk_gb(self) -> int:
        """The capacity that the root disk takes on its host."""
        return 0 if self.volume_backed else self.root_gb or self.image_gb

    @property
    def own_root_disk_gb(self) -> int:
        """The size that the root disk would have if it had not been grown."""
        return self.root_disk_gb - self.grown_gb

    def grown_to(self, size_gb: int) -> Flavor:
        """Return the copy of a server whose root disk has at least this size."""
        if self.volume_backed or size_gb <= self.root_disk_gb:
            return self
        return replace(self, root_gb=size_gb, image_gb=0, grown_gb=size_gb - self.own_root_disk_gb)
