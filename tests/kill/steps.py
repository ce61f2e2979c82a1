"""The steps and parts that each short operation passes through on its host."""

from __future__ import annotations

from jetbridge.steps.observer import Moment
from tests.system.child import KillPoint

PARTS = {
    "build": ("claim", "folder", "root-disk", "config-drive", "define", "start", "activate"),
    "delete": ("stop", "undefine", "files", "deallocate", "leave"),
    "attach": ("claim-port", "ports", "plug", "keep"),
    "detach": ("unplug", "free-port"),
}
"""For a server with a GPU and a config drive. ``test_vgpus`` and ``test_accelerators`` cover the other devices."""

PART_MOMENTS = (Moment.RECORDED, Moment.CHANGED)
"""The moments of a part. A step also has ``BEFORE_RECORD``."""


def kill_points(kind: str) -> list[KillPoint]:
    return [KillPoint(name, moment) for name in PARTS[kind] for moment in PART_MOMENTS]
