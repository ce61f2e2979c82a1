"""The table of server state transitions."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from jetbridge.errors import ServerInvalidState
from jetbridge.model.server import PowerState, Server, TaskState, VmState


@dataclass(frozen=True)
class Transition:
    """An action starts from one of ``vm_states`` and ``task_states``, runs as ``task`` and ends in ``result``.

    ``name`` appears in the server's action history. With ``result`` None, the guest's power state decides.
    """

    name: str
    vm_states: Collection[VmState]
    task: TaskState
    result: VmState | None = None
    task_states: Collection[TaskState | None] = (None,)

    def check(self, server: Server) -> None:
        """Raise ``ServerInvalidState`` unless the action may start."""
        if server.vm_state not in self.vm_states:
            raise ServerInvalidState(action=self.name, server=server.uuid, attr="vm_state", state=str(server.vm_state))
        if server.task_state not in self.task_states:
            raise ServerInvalidState(
                action=self.name, server=server.uuid, attr="task_state", state=str(server.task_state)
            )


_V, _T = VmState, TaskState
_SETTLED = (_V.ACTIVE, _V.STOPPED)

NOT_DELETING = (None, *(task for task in TaskState if task is not _T.DELETING))

BUILD = Transition("create", (_V.BUILDING,), _T.SPAWNING, _V.ACTIVE, (None, _T.SCHEDULING, _T.SPAWNING))
START = Transition("start", (_V.STOPPED,), _T.POWERING_ON)
STOP = Transition("stop", (_V.ACTIVE, _V.ERROR), _T.POWERING_OFF)
SOFT_REBOOT = Transition("reboot", (_V.ACTIVE,), _T.REBOOTING)
# A hard reboot may interrupt a reboot that hangs.
HARD_REBOOT = Transition(
    "reboot", (*_SETTLED, _V.ERROR), _T.REBOOTING_HARD, task_states=(None, _T.REBOOTING, _T.REBOOTING_HARD)
)

_BY_DOMAIN_STATE = {
    "running": (_V.ACTIVE, PowerState.RUNNING),
    "paused": (_V.ACTIVE, PowerState.PAUSED),
    "shutoff": (_V.STOPPED, PowerState.SHUTDOWN),
    "crashed": (_V.STOPPED, PowerState.CRASHED),
    None: (_V.STOPPED, PowerState.NOSTATE),
}


def observed(server: Server, domain_state: str | None, *, task_ended: bool) -> tuple[VmState, PowerState]:
    """Return the states that follow from the domain's state, which is None if the domain is missing.

    A server stays in ERROR until its guest runs or a task on it ends.
    """
    vm_state, power_state = _BY_DOMAIN_STATE[domain_state]
    if server.vm_state is _V.ERROR and vm_state is not _V.ACTIVE and not task_ended:
        vm_state = _V.ERROR
    return vm_state, power_state
