"""The operations that run on one host with undo: their steps, for the kill tests, and their recovery."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from jetbridge.compute.devices.base import HostView
from jetbridge.compute.devices.registry import DRIVERS
from jetbridge.compute.host import AgentHost
from jetbridge.compute.operations import build, delete, interface
from jetbridge.model.operation import Operation
from jetbridge.steps.runtime import Step

_DEVICE_STEPS = [driver.step for driver in DRIVERS]

FLOWS: Mapping[str, Sequence[Step[Any]]] = {
    "build": build.build_steps(_DEVICE_STEPS),
    "delete": delete.delete_steps(_DEVICE_STEPS),
    "attach": interface.ATTACH_STEPS,
    "detach": interface.DETACH_STEPS,
}

RECOVERY: Mapping[str, Callable[[AgentHost, Operation], None]] = {
    "build": build.recover,
    "delete": delete.recover,
    "attach": interface.recover,
    "detach": interface.recover,
}
"""Called under the server's lock for an operation whose process died."""

REPAIRS: Sequence[Callable[[AgentHost, HostView], bool]] = (interface.finish_interrupted,)
"""Called in every reconciliation pass. Each returns whether it changed anything."""
