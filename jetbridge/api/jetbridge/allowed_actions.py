"""/jetbridge/v1/servers/ID/allowed-actions: the actions that the server's state and the policy allow the caller."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from fastapi import APIRouter

from jetbridge.api import policy
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.server_actions import ACTIONS
from jetbridge.api.compute.servers import find
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.db import services as service_rows
from jetbridge.db.clock import utcnow
from jetbridge.errors import ServerInvalidState
from jetbridge.model import states
from jetbridge.model.server import Footprint, Server, VmState

_RULES = {name: rule for name, (rule, _) in ACTIONS.items()}

REQUIREMENTS: Mapping[str, tuple[str, states.Transition | None]] = {
    # action: policy rule, and the transition that must be possible (None: any state)
    "start": (_RULES["os-start"], states.START),
    "start-without-gpus": (_RULES["jetbridge:startWithoutGpus"], states.START),
    "release": (_RULES["jetbridge:release"], states.STOP_AND_RELEASE),
    "stop": (_RULES["os-stop"], states.STOP),
    "reboot": (_RULES["reboot"], states.SOFT_REBOOT),
    "hard-reboot": (_RULES["reboot"], states.HARD_REBOOT),
    "pause": (_RULES["pause"], states.PAUSE),
    "unpause": (_RULES["unpause"], states.UNPAUSE),
    "snapshot": (_RULES["createImage"], states.SNAPSHOT),
    "export": ("jetbridge:servers:export", states.EXPORT),
    "shelve": (_RULES["shelve"], states.SHELVE),
    "unshelve": (_RULES["unshelve"], states.UNSHELVE),
    "resize": (_RULES["resize"], states.RESIZE),
    "migrate": (_RULES["migrate"], states.MIGRATE),
    "confirm": (_RULES["confirmResize"], states.CONFIRM),
    "revert": (_RULES["revertResize"], states.REVERT),
    "rebuild": (_RULES["rebuild"], states.REBUILD),
    "evacuate": (_RULES["evacuate"], states.EVACUATE),
    "replace-devices": ("jetbridge:devices:replace", states.START),  # it prepares the next start
    "reset-state": (_RULES["os-resetState"], None),
    "delete": ("os_compute_api:servers:delete", None),
    "force-delete": (_RULES["forceDelete"], None),
}
IGNORE_LOCK = ("snapshot", "export", "replace-devices", "reset-state")
CONDITIONS: Mapping[str, Callable[[Server], bool]] = {
    "start-without-gpus": lambda server: server.footprint is not Footprint.FULL,
    "release": lambda server: server.vm_state is VmState.STOPPED and not server.is_released,
    "replace-devices": lambda server: not server.is_released,
    "snapshot": lambda server: not server.flavor.volume_backed,
    "rebuild": lambda server: not server.flavor.volume_backed,
}
"""What an action needs besides its transition."""


router = APIRouter(prefix=PREFIX, include_in_schema=False)


@router.get("/servers/{server_id}/allowed-actions", dependencies=[policy.needs("os_compute_api:servers:show")])
def allowed_actions(server_id: str, call: ComputeCall) -> Any:
    with call.services.database.read() as conn:
        server = find(call, server_id, conn)
        agents = service_rows.computes(conn, [server.host or ""]).values()
    allowed = [name for name in REQUIREMENTS if _is_allowed(call, server, name)]
    host_is_up = any(agent.is_alive(utcnow(), call.services.settings.service_down_time) for agent in agents)
    return {"actions": [name for name in allowed if name != "evacuate" or not host_is_up]}


def _is_allowed(call: Call, server: Server, name: str) -> bool:
    rule, transition = REQUIREMENTS[name]
    if not policy.allowed(call.context, rule, server.project_id, server.user_id):
        return False
    if server.locked and name not in IGNORE_LOCK and not call.context.is_admin:
        return False
    if name in CONDITIONS and not CONDITIONS[name](server):
        return False
    if transition is None:
        return True
    try:
        transition.check(server)
    except ServerInvalidState:
        return False
    return server.host is not None or server.vm_state is not VmState.ERROR  # a failed build can only be deleted
