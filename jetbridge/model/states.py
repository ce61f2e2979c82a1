"""The table of server state transitions. Only ``db.servers.transition`` applies them."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from jetbridge.errors import ServerInvalidState
from jetbridge.model.server import PowerState, Server, TaskState, VmState


@dataclass(frozen=True)
class Transition:
    """A change that applies to a server in one of ``vm_states`` and ``task_states``.

    It sets ``task``, and ``vm_state`` and ``power_state`` if it has them. An action's ``name`` appears in the history.
    """

    name: str
    vm_states: Collection[VmState]
    task: TaskState | None
    task_states: Collection[TaskState | None] = (None,)
    vm_state: VmState | None = None
    power_state: PowerState | None = None

    def check(self, server: Server) -> None:
        """Raise ``ServerInvalidState`` unless the action may start."""
        if server.vm_state not in self.vm_states:
            facts = {"action": self.name, "server": server.uuid, "attr": "vm_state", "state": str(server.vm_state)}
            message = ServerInvalidState.template.format(**facts)
            if server.task_state is None and VmState.RESIZED not in self.vm_states and server.vm_state in _ADVICE:
                message += f". {_ADVICE[server.vm_state]}"
            raise ServerInvalidState(message, **facts)
        if server.task_state not in self.task_states:
            raise ServerInvalidState(
                action=self.name, server=server.uuid, attr="task_state", state=str(server.task_state)
            )


_V, _T = VmState, TaskState
_SETTLED = (_V.ACTIVE, _V.STOPPED)
_ADVICE = {
    _V.RESIZED: "Its resize or migration must be confirmed or reverted first.",
    _V.PAUSED: "Unpause it to use it again.",
    _V.SHELVED_OFFLOADED: "Unshelve it to use it again.",
}

_ANY_STATE = tuple(VmState)
_ANY_TASK = (None, *TaskState)
NOT_DELETING = tuple(task for task in _ANY_TASK if task is not _T.DELETING)
_BUILD_TASKS = (None, _T.SCHEDULING, _T.SPAWNING)

# Actions.
CREATE = Transition("create", (_V.BUILDING,), _T.SCHEDULING, _BUILD_TASKS)
DELETE = Transition("delete", _ANY_STATE, _T.DELETING, _ANY_TASK)
ATTACH = Transition("attach_interface", _SETTLED, None)
DETACH = Transition("detach_interface", _SETTLED, None)
ATTACH_VOLUME = Transition("attach_volume", (*_SETTLED, _V.PAUSED, _V.SHELVED_OFFLOADED), None)
DETACH_VOLUME = Transition("detach_volume", (*ATTACH_VOLUME.vm_states, _V.ERROR), None)
EXTEND_VOLUME = Transition("extend_volume", _ANY_STATE, None, _ANY_TASK)
START = Transition("start", (_V.STOPPED,), _T.POWERING_ON)
STOP = Transition("stop", (_V.ACTIVE, _V.ERROR), _T.POWERING_OFF)
STOP_AND_RELEASE = Transition("release", (*_SETTLED, _V.PAUSED, _V.ERROR), _T.POWERING_OFF)
SOFT_REBOOT = Transition("reboot", (_V.ACTIVE,), _T.REBOOTING)
# A hard reboot may interrupt a reboot that hangs.
HARD_REBOOT = Transition(
    "reboot", (*_SETTLED, _V.PAUSED, _V.ERROR), _T.REBOOTING_HARD, task_states=(None, _T.REBOOTING, _T.REBOOTING_HARD)
)
PAUSE = Transition("pause", (_V.ACTIVE,), _T.PAUSING)
UNPAUSE = Transition("unpause", (_V.PAUSED,), _T.UNPAUSING)
SNAPSHOT = Transition("createImage", (*_SETTLED, _V.PAUSED), _T.IMAGE_SNAPSHOT)
EXPORT = Transition("export", SNAPSHOT.vm_states, _T.IMAGE_SNAPSHOT)
REBUILD = Transition("rebuild", (*_SETTLED, _V.ERROR), _T.REBUILDING)
SHELVE = Transition("shelve", (*_SETTLED, _V.PAUSED), _T.SHELVING)
# A server in ERROR still holds its devices.
SHELVE_EXPIRED = Transition("shelve", (*SHELVE.vm_states, _V.ERROR), _T.SHELVING)
UNSHELVE = Transition("unshelve", (_V.SHELVED_OFFLOADED,), _T.UNSHELVING)
RESIZE = Transition("resize", _SETTLED, _T.RESIZE_MIGRATING)
MIGRATE = Transition("migrate", _SETTLED, _T.RESIZE_MIGRATING)
CONFIRM = Transition("confirmResize", (_V.RESIZED,), _T.RESIZE_CONFIRMING)
REVERT = Transition("revertResize", (_V.RESIZED,), _T.RESIZE_REVERTING)
RECOVER = Transition("recoverDisk", (*_SETTLED, _V.PAUSED, _V.ERROR, _V.SHELVED_OFFLOADED), _T.REBUILDING)
# A power task on a dead host never ends.
_POWER_TASKS = tuple(each.task for each in (START, STOP, SOFT_REBOOT, HARD_REBOOT, PAUSE, UNPAUSE))
EVACUATE = Transition("evacuate", (*_SETTLED, _V.PAUSED, _V.ERROR), _T.REBUILDING, (None, *_POWER_TASKS))
# After a host's boot. The caller has checked that the guest was running before.
RESUME = Transition("start", (*_SETTLED, _V.PAUSED, _V.ERROR), _T.POWERING_ON)

# Progress and results. A server that is being deleted keeps its task until the delete ends.
BUILD = Transition("create", (_V.BUILDING,), _T.SPAWNING, _BUILD_TASKS)
BUILT = Transition("built", (_V.BUILDING,), None, (_T.SPAWNING,), _V.ACTIVE, PowerState.RUNNING)
BUILD_FAILED = Transition("build failed", (_V.BUILDING,), None, _BUILD_TASKS, _V.ERROR)
TASK_ENDED = Transition("task ended", _ANY_STATE, None, NOT_DELETING)
DELETE_FAILED = Transition("delete failed", _ANY_STATE, None, _ANY_TASK, _V.ERROR)
DELETED = Transition("deleted", _ANY_STATE, None, _ANY_TASK, _V.DELETED, PowerState.NOSTATE)

_BY_DOMAIN_STATE = {
    "running": (_V.ACTIVE, PowerState.RUNNING),
    "paused": (_V.ACTIVE, PowerState.PAUSED),
    "shutoff": (_V.STOPPED, PowerState.SHUTDOWN),
    "crashed": (_V.STOPPED, PowerState.CRASHED),
    None: (_V.STOPPED, PowerState.NOSTATE),
}


def observed(
    server: Server, domain_state: str | None, *, task_ended: bool, full_disk: bool = False
) -> tuple[VmState, PowerState]:
    """Return the states that follow from the domain's state, which is None if the domain is missing.

    A server stays in ERROR until its guest runs or a task on it ends. ``full_disk`` is why the domain is paused.
    """
    vm_state, power_state = _BY_DOMAIN_STATE[domain_state]
    if server.vm_state is _V.ERROR and vm_state is not _V.ACTIVE and not task_ended:
        vm_state = _V.ERROR
    elif server.vm_state is _V.RESIZED:
        vm_state = _V.RESIZED
    elif domain_state == "paused" and (full_disk or server.vm_state is _V.PAUSED or server.task_state is _T.PAUSING):
        vm_state = _V.PAUSED
    return vm_state, power_state


def settled(server: Server, *, failed: bool) -> VmState:
    """Return the server's state at the end of a workflow."""
    if server.host is None:
        return _V.SHELVED_OFFLOADED
    if failed and server.vm_state is _V.ERROR:
        return _V.ERROR
    return {PowerState.RUNNING: _V.ACTIVE, PowerState.PAUSED: _V.PAUSED}.get(server.power_state, _V.STOPPED)


def to_state(vm_state: VmState, power_state: PowerState | None = None, *, task_ended: bool = True) -> Transition:
    """Return the transition to a state that was observed or set. Without ``task_ended``, it skips a busy server."""
    return Transition(str(vm_state), _ANY_STATE, None, NOT_DELETING if task_ended else (None,), vm_state, power_state)


def to_power_state(power_state: PowerState, task: TaskState | None) -> Transition:
    """Return the transition that records the guest's power state during a task."""
    return Transition(power_state.name, _ANY_STATE, task, (task,), None, power_state)
