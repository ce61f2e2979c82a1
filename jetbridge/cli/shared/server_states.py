"""The words for a server's state. Every command uses them, and --json has the API's."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from jetbridge.cli.shared import own_servers
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.sentences import is_waiting
from jetbridge.model import kernel_panic

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.servers import ServerView
    from jetbridge.views.states import ReadinessState, TaskStateName, VmStateName

STATES: dict[VmStateName, str] = {
    "building": "starting",
    "active": "running",
    "error": "failed",
    "shelved_offloaded": "stopped",
}
_TASKS: dict[TaskStateName, str] = {
    "scheduling": "starting",
    "spawning": "starting",
    "powering-on": "starting",
    "unshelving": "starting",
    "powering-off": "stopping",
    "shelving": "stopping",
    "rebooting": "rebooting",
    "rebooting_hard": "rebooting",
    "image_snapshot": "saving",
    "resize_migrating": "moving",
}
_READINESS: dict[ReadinessState, str] = {"starting": "booting", "installing": "installing", "ready": "ready"}


def state_of(server: ServerView) -> str:
    if is_waiting(server):
        return "waiting"
    if own_servers.is_unreachable(server):
        return "host down"
    if task := server["task_state"]:
        return _TASKS.get(task, task.replace("_", " "))
    if server["readiness"]["code"] == kernel_panic.CODE:
        return "crashed"
    if server["vm_state"] == "active":
        return "lost GPU" if has_lost_card(server) else _READINESS.get(server["readiness"]["state"], "running")
    return STATES.get(server["vm_state"], server["vm_state"])


def has_lost_card(server: ServerView) -> bool:
    return server["sentence"] is not None and server["sentence"]["code"] == "unavailable.lost_card"


def shown_state(client: Client, uuid: str, otherwise: str) -> str:
    """Return a server's state, or ``otherwise`` if the server cannot be read."""
    with suppress(CliError):
        return state_of(client.servers.show(uuid))
    return otherwise


def shown_states(client: Client) -> dict[str, str]:
    """Return the state of each server that the caller sees by its ID."""
    with suppress(CliError):
        return {each["id"]: state_of(each) for each in client.servers.list()}
    return {}
