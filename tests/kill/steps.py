"""Kill points for build, delete, attach and detach. A part is a named section of a step (``StepRun.part``)."""

from __future__ import annotations

from jetbridge.steps.observer import Moment
from tests.system.support.child import KillPoint

PARTS = {
    "build": ("claim", "folder", "root-disk", "config-drive", "define", "start", "activate"),
    "delete": ("stop", "undefine", "files", "deallocate", "mark-deleted"),
    "attach": ("claim-port", "ports", "plug", "record-attached"),
    "detach": ("unplug", "free-port"),
}
"""For a server with a GPU and a config drive. ``test_vgpus`` and ``test_accelerators`` cover the other devices."""

PART_MOMENTS = (Moment.RECORDED, Moment.CHANGED)
"""Just before and just after a part runs."""


def kill_points(kind: str) -> list[KillPoint]:
    return [KillPoint(name, moment) for name in PARTS[kind] for moment in PART_MOMENTS]


def kill_point_id(kill_point: KillPoint) -> str:
    return f"{kill_point.step}-{kill_point.moment}"
