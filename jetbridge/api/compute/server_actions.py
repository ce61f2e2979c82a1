"""Handles ``POST /servers/{id}/action``.

The server's row is locked while its state is checked, so only one of two concurrent callers succeeds.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Annotated, Any, Literal

from fastapi import APIRouter, Body, Response
from fastapi.responses import JSONResponse
from pydantic import BeforeValidator, Field, StringConstraints

from jetbridge.accelerator.profile import PROFILE
from jetbridge.api import console_proxy, fields
from jetbridge.api.agents import call_agent
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute import (
    remote_consoles,
    server_deletes,
    server_flavors,
    server_floating_ips,
    server_logins,
    server_moves,
    server_rebuild,
    server_rescue,
    server_turns,
    servers,
)
from jetbridge.api.compute.action_arguments import no_argument, parse_argument, parse_optional
from jetbridge.api.compute.security_groups import change_group
from jetbridge.api.compute.server_hardware import upgrade_hardware
from jetbridge.api.compute.server_requests import SecurityGroup
from jetbridge.api.compute.servers import admit, find
from jetbridge.api.fields import MAX_INT, Description
from jetbridge.api.microversions import check_request
from jetbridge.api.policy import needs
from jetbridge.db import actions, faults, server_locks
from jetbridge.db import servers as db
from jetbridge.db.connection import Connection
from jetbridge.errors import (
    Conflict,
    ForbiddenPortsWithAccelerator,
    ForbiddenWithAccelerators,
    HypervisorError,
    Invalid,
    JetbridgeError,
    ServerNotFound,
    ServiceUnavailable,
)
from jetbridge.model import states, workflow
from jetbridge.model.server import Server, VmState
from jetbridge.pci.port import ACCELERATOR_VNICS
from jetbridge.sentences.message import own
from jetbridge.steps import notice_events, workflows

router = APIRouter(tags=["servers"])

OVERRIDE_LOCK = "os_compute_api:os-lock-server:unlock:unlock_override"


class Reboot(fields.Body):
    type: Annotated[
        str,
        BeforeValidator(lambda value: value.upper() if isinstance(value, str) else value),
        StringConstraints(pattern="^(SOFT|HARD)$"),
    ]


def _length(value: Any) -> Any:
    if isinstance(value, bool) or (isinstance(value, str) and not value.lstrip("-").isascii()):
        raise ValueError("This is not a number of lines: write a whole number of at least -1")
    return value


class ConsoleOutput(fields.Body):
    """``length`` is the number of lines to return from the end of the log. Null or -1 returns all."""

    length: Annotated[int, BeforeValidator(_length), Field(ge=-1, le=MAX_INT)] | None = None


class Lock(fields.Body):
    locked_reason: Annotated[Description, StringConstraints(min_length=1)] | None = None


class ResetState(fields.Body):
    state: Literal["active", "error"]


def _begin_workflow(name: str, request: str, call: Call, server_id: str, argument: Any) -> Response:
    """Handle an action that has no argument, and only starts its workflow."""
    if request.startswith("jetbridge:"):  # Nova's own actions accept any value
        no_argument(request, argument)
    return server_turns.power(call, server_id, name)


def _stop_and_release(call: Call, server_id: str, argument: Any) -> Response:
    """Stop the server, and release it whatever its flavor says. The caller needs the rules of both."""
    no_argument("jetbridge:stop", argument)
    server = find(call, server_id)
    call.require(str(workflow.ACTIONS["release"].needs.rule), server.project_id, server.user_id)
    return server_turns.power(call, server_id, "stop-and-release")


def _force_delete(call: Call, server_id: str, argument: Any) -> Response:
    """Delete the server without keeping its disk, or erase the kept disk of one that is deleted already."""
    try:
        servers.begin_delete(call, server_id, "force-delete")
    except ServerNotFound:
        if not server_deletes.erase_if_deleted(call, server_id):
            raise
    return Response(status_code=202)


def _reset_state(call: Call, server_id: str, argument: Any) -> Response:
    state = VmState(parse_argument(ResetState, "os-resetState", argument).state)

    def write(conn: Connection) -> None:
        server, action, _ = admit(call, conn, server_id, "reset-state")
        workflows.make_way(conn, server, action.needs.overlap, "reset")
        if server.host is None and state is VmState.ACTIVE:
            raise Conflict(f"Instance {server.uuid} is on no host, so it cannot become {state}. Delete it.")
        db.transition(conn, server.uuid, states.to_state(state))
        message = own(f"An administrator reset the server's state to {state}.")
        actions.finish_all(conn, server.uuid, error=message)
        notice_events.server_changed(conn, call.context, server, "reset", state=state.value)
        if state is VmState.ERROR:
            faults.add(conn, server.uuid, faults.SERVER_ERROR, message)

    call.services.database.write(write)
    return Response(status_code=202)


def _reboot(call: Call, server_id: str, argument: Any) -> Response:
    hard = parse_argument(Reboot, "reboot", argument).type == "HARD"
    return server_turns.power(call, server_id, "hard-reboot" if hard else "reboot")


def _console_output(call: Call, server_id: str, argument: Any) -> Response:
    length = parse_argument(ConsoleOutput, "os-getConsoleOutput", argument).length
    server = find(call, server_id)
    if server.host is None:
        raise Conflict(f"Instance {server.uuid} is not ready: it is on no host yet.")
    try:
        reply = call_agent(
            call, server, "console_output", {"server_uuid": server.uuid, "length": None if length == -1 else length}
        )
    except HypervisorError as error:
        raise ServiceUnavailable(reason=error.message) from error
    return JSONResponse({"output": reply["output"]})


def _lock(call: Call, server_id: str, argument: Any) -> Response:
    body = parse_optional(Lock, "lock", argument)
    check_request("lock", body.model_fields_set, call.version)
    return _set_lock(call, server_id, locked=True, reason=body.locked_reason)


def _unlock(call: Call, server_id: str, argument: Any) -> Response:
    return _set_lock(call, server_id, locked=False, reason=None)


def _set_lock(call: Call, server_id: str, *, locked: bool, reason: str | None) -> Response:
    def write(conn: Connection) -> None:
        server = find(call, server_id, conn)
        if server_locks.holder(conn, server.uuid) == server_locks.ADMIN:
            call.require(OVERRIDE_LOCK)
        holder = server_locks.ADMIN if call.allowed(OVERRIDE_LOCK) else server_locks.OWNER
        server_locks.set_holder(conn, server.uuid, holder if locked else None)
        db.update(conn, server.uuid, locked=locked, locked_reason=reason)
        notice_events.record_action(conn, call.context, server, "lock" if locked else "unlock")

    call.services.database.write(write)
    return Response(status_code=202)


def _security_group(call: Call, server_id: str, argument: Any, *, member: bool) -> Response:
    with call.services.database.read() as conn:
        server, *_ = admit(call, conn, server_id, "edit")
    change_group(call, server, parse_argument(SecurityGroup, "security group", argument).name, member=member)
    return Response(status_code=202)


Handler = Callable[[Call, str, Any], Response]

HANDLERS: Mapping[str, Handler] = {
    "jetbridge:start": server_turns.start,
    "jetbridge:startOnHost": server_turns.start_on_host,
    "jetbridge:stop": _stop_and_release,
    "reboot": _reboot,
    "forceDelete": _force_delete,
    "os-resetState": _reset_state,
    "createImage": server_rebuild.create_image,
    "rebuild": server_rebuild.rebuild,
    "rescue": server_rescue.rescue,
    "unrescue": server_rescue.unrescue,
    "changePassword": server_logins.change_password,
    "jetbridge:rekey": server_logins.rekey,
    "shelve": server_moves.shelve,
    "unshelve": server_moves.unshelve,
    "jetbridge:unshelve": server_moves.unshelve_and_wait,
    "resize": server_moves.resize,
    "jetbridge:changeFlavor": server_flavors.change_flavor,
    "jetbridge:upgradeHardware": upgrade_hardware,
    "confirmResize": server_moves.confirm,
    "revertResize": server_moves.revert,
    "migrate": server_moves.migrate,
    "evacuate": server_moves.evacuate,
}
"""The requests of ``model.workflow.ACTIONS`` that need more than ``_begin_workflow``."""

_OTHER_REQUESTS: Mapping[str, tuple[str, Handler]] = {
    "addSecurityGroup": ("os_compute_api:os-security-groups:add", partial(_security_group, member=True)),
    "removeSecurityGroup": ("os_compute_api:os-security-groups:remove", partial(_security_group, member=False)),
    "addFloatingIp": ("os_compute_api:os-floating-ips:add", server_floating_ips.add),
    "removeFloatingIp": ("os_compute_api:os-floating-ips:remove", server_floating_ips.remove),
    "os-getConsoleOutput": ("os_compute_api:os-console-output", _console_output),
    "os-getSerialConsole": (console_proxy.RULE, partial(remote_consoles.action, "serial")),
    "os-getVNCConsole": (console_proxy.RULE, partial(remote_consoles.action, "vnc")),
    "lock": ("os_compute_api:os-lock-server:lock", _lock),
    "unlock": ("os_compute_api:os-lock-server:unlock", _unlock),
    "shelveOffload": ("os_compute_api:os-shelve:shelve_offload", server_moves.shelve_offload),
}
"""The requests that start no workflow and that ``allowed-actions`` does not list, each with its policy rule."""


def _all_requests() -> dict[str, tuple[str, Handler]]:
    requests = dict(_OTHER_REQUESTS)
    for name, action in workflow.ACTIONS.items():
        for request in action.requests:
            handler = HANDLERS.get(request, partial(_begin_workflow, name, request))
            requests[request] = str(action.needs.rule), handler
    return requests


ACTIONS = _all_requests()
"""The policy rule and the handler of each key that the body can have."""

ALTERNATIVES: Mapping[str, str] = {
    "os-migrateLive": "Use a cold migration, which restarts the guest: openstack server migrate",
    "suspend": "Use pause to keep the guest's memory, or shelve to free its devices",
    "resume": "Use unpause or unshelve",
    "createBackup": "Take a snapshot: openstack server image create",
}
"""The alternative to each unsupported action."""


def _unsupported(server: Server, action: str) -> JetbridgeError:
    subject, fix = f"The action {action} is not supported for server {server.uuid}", ALTERNATIVES[action]
    if profile := server.flavor.extra_specs.get(PROFILE):
        return ForbiddenWithAccelerators(f"{subject} (device profile {profile!r}). {fix}.")
    for nic in server.networks:
        if nic.vnic_type in ACCELERATOR_VNICS:
            return ForbiddenPortsWithAccelerator(f"{subject} (accelerator port {nic.port_id}). {fix}.")
    return Invalid(f"{subject}. {fix}.")


@router.post(
    "/servers/{server_id}/action",
    dependencies=[needs("project_reader_or_admin")],  # each action has its own rule
    status_code=202,
    responses={200: {"description": "The console's output."}, 409: {"description": "The state doesn't allow it."}},
)
def act(
    server_id: str,
    call: ComputeCall,
    body: Annotated[dict[str, Any], Body(examples=[{"os-stop": None}, {"reboot": {"type": "SOFT"}}])],
) -> Response:
    """The body has one key, which names the action."""
    if len(body) != 1:
        raise Invalid(f"The body names {len(body)} actions: name exactly one of {', '.join(ACTIONS)}.")
    name, argument = next(iter(body.items()))
    if name in ALTERNATIVES:
        raise _unsupported(find(call, server_id), name)
    if name not in ACTIONS:
        raise Invalid(f"There is no such action: {name!r}. Use one of {', '.join(ACTIONS)}.")
    rule, handler = ACTIONS[name]
    return handler(call.with_rule(rule), server_id, argument)
