"""Data types for the hardware constraints between PCI functions."""

from __future__ import annotations

import json
from functools import lru_cache
from typing import NamedTuple

from jetbridge.jsonform import from_json


class Partition(NamedTuple):
    """GPUs that an NVSwitch host assigns together. ``switches`` are passed to the guest with them."""

    name: str
    gpus: tuple[str, ...]
    switches: tuple[str, ...] = ()


class Wiring(NamedTuple):
    """How the assignment of one function depends on others. All values are PCI addresses."""

    unit: str | None = None
    """Functions of one IOMMU group or GPU card have one owner. The unit is named after its lowest address."""
    primary: str | None = None
    """For a companion function, such as audio: its GPU."""
    companions: tuple[str, ...] = ()
    """For a GPU: the functions that are assigned with it without being requested."""
    needs: tuple[str, ...] = ()
    """Group members on a host driver. The group is viable only if the server gets these too."""
    partitions: tuple[Partition, ...] = ()
    """The partitions that contain this GPU. A server gets exactly one of them."""

    def to_text(self) -> str:
        return json.dumps(self._asdict())


@lru_cache(maxsize=4096)
def wiring_from_text(text: str | None) -> Wiring | None:
    return None if text is None else from_json(Wiring, json.loads(text))
