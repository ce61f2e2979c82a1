"""Parses a PCI function's base address registers (BARs) from its sysfs ``resource`` file, of a host or of a guest."""

from __future__ import annotations

import re
from dataclasses import dataclass

from jetbridge.views.diagnosis import BarView

BAR_COUNT = 6
"""Later lines of the file are the ROM, the VFs' BARs and a bridge's windows."""

_REGION = re.compile(r"0x([0-9a-f]{1,16}) 0x([0-9a-f]{1,16}) 0x([0-9a-f]{1,16})")
# The kernel's IORESOURCE_* flags.
_MEMORY, _MEMORY_64, _DISABLED, _UNSET = 0x200, 0x100000, 0x10000000, 0x20000000


@dataclass(frozen=True)
class Bar:
    index: int
    start: int
    size: int
    flags: int

    @property
    def is_memory(self) -> bool:
        """False for I/O ports, which a GPU's driver does not need."""
        return bool(self.flags & _MEMORY)

    @property
    def is_64_bit(self) -> bool:
        return bool(self.flags & _MEMORY_64)

    @property
    def is_assigned(self) -> bool:
        return self.start != 0 and not self.flags & (_DISABLED | _UNSET)

    def to_json(self) -> BarView:
        return {
            "index": self.index,
            "start": hex(self.start),
            "size": self.size,
            "memory": self.is_memory,
            "assigned": self.is_assigned,
        }


def size_of_bar(size: int) -> str:
    """Write a BAR's size, which is a power of two, in the largest whole unit."""
    for unit, shift in (("GiB", 30), ("MiB", 20), ("KiB", 10)):
        if size >> shift:
            return f"{size >> shift} {unit}"
    return f"{size} bytes"


def parse_bars(resource: str) -> list[Bar]:
    """Return the BARs that the file lists.

    Linux often clears the line of a BAR that it could not assign. That BAR then looks like one that the device lacks,
    so only a comparison with the host's BARs, or the kernel log, finds it.
    """
    regions = [[int(field, 16) for field in line] for line in _REGION.findall(resource)[:BAR_COUNT]]
    return [
        Bar(index, start, end - start + 1, flags) for index, (start, end, flags) in enumerate(regions) if end > start
    ]
