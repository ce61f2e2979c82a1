"""The messages of a restore's upload. The API sends a host each disk's file and its checksum, and gets a ``Receipt``."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from pydantic import BaseModel

from jetbridge.errors import Invalid
from jetbridge.model.space import GIB, size_text

IDLE_SECONDS = 300.0
"""An upload fails if no byte moves for this long."""


@dataclass(frozen=True)
class UploadedDisk:
    """A file of ``size`` bytes that becomes a disk of ``size_gb``. A root disk with a ``base_format`` follows its base."""

    role: Literal["base", "root", "ephemeral", "volume"]
    disk_format: Literal["raw", "qcow2"]
    size: int
    size_gb: int
    volume_id: str | None = None
    base_format: Literal["raw", "qcow2"] | None = None

    def require_fit(self, virtual_size: int) -> None:
        if virtual_size > self.size_gb * GIB:
            raise Invalid(f"it holds a disk of {size_text(virtual_size)}, but there are only {self.size_gb} GiB for it")


class Receipt(BaseModel):
    """With ``is_invalid``, the error is the file's and not the host's."""

    error: str | None = None
    is_invalid: bool = False
