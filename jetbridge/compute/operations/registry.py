"""Lists the host's operations: the step sequences with undo, their crash recovery, and the workflow steps."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from jetbridge.compute.devices.base import HostView
from jetbridge.compute.devices.registry import DRIVERS
from jetbridge.compute.host import AgentHost
from jetbridge.compute.operations import build, delete, guest, interface, move, power, rebuild, recovery, shelve
from jetbridge.model.operation import Operation
from jetbridge.steps.runner import Job, Runner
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


def workflow_runner(host: AgentHost, waits: power.StopWaits) -> Runner:
    steps: Mapping[str, Callable[[AgentHost, Job], None]] = {
        "reserve": move.reserve,
        "shut-down": partial(guest.shut_down, waits=waits),
        "copy-disks": move.copy_disks,
        "recover-disks": move.recover_disks,
        "check-disk": move.check_disk,
        "switch": move.switch,
        "switch-back": move.switch_back,
        "free-disk": partial(recovery.free_disk, waits=waits),
        "set-aside": partial(recovery.set_aside, waits=waits),
        "take-disk": recovery.take_disk,
        "drop-disk": recovery.drop_disk,
        "check-space": shelve.check_space,
        "upload": shelve.upload,
        "download": shelve.download,
        "create-disks": rebuild.create_disks,
        "swap-disks": partial(rebuild.swap_disks, waits=waits),
        "swap-back": rebuild.swap_back,
        "spawn": guest.spawn,
        "halt": guest.halt,
        "restore": guest.spawn,
        "clean": guest.clean,
    }
    bound = {name: partial(step, host) for name, step in steps.items()}
    return Runner(
        host.database, host.bus, host.name, host.owner, bound, host.locks, host.settings.service_down_time, host.observe
    )
