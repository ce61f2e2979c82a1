"""/jetbridge/v1/servers/ID/allowed-actions: a dry run of each action for the caller. Nothing is reserved.

An action that takes a flavor or an image is offered if the server admits it; its argument may still be refused.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace

from fastapi import APIRouter

from jetbridge.api import policy
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute import server_jobs
from jetbridge.api.compute.fit_check import DoesNotFit
from jetbridge.api.compute.server_rebuild import check_snapshot
from jetbridge.api.compute.server_rescue import check_rescue
from jetbridge.api.compute.server_turns import check_start
from jetbridge.api.compute.server_workflows import check_claim, load_for_workflow, next_spec
from jetbridge.api.compute.servers import find
from jetbridge.api.errors import sentence_of
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.exports import check_export
from jetbridge.api.results import returns
from jetbridge.errors import Forbidden, JetbridgeError, OverQuota
from jetbridge.model.admission import resolve, withholding
from jetbridge.model.server import Server
from jetbridge.model.turn_rules import spec_with
from jetbridge.model.workflow import ACTIONS
from jetbridge.quota import disk_growth
from jetbridge.sentences import Sentence
from jetbridge.steps import admission, turn_rules
from jetbridge.views.allowed_actions import AllowedActions

Check = Callable[[Call, Server, str], None]


def _check_start(call: Call, server: Server, name: str) -> None:
    if resolve(name, server).claims:
        check_start(call, server.uuid, name)


def _check_move(call: Call, server: Server, name: str) -> None:
    check_claim(call, server, name, next_spec(call, *load_for_workflow(call, server.uuid, name)))


def _check_unshelve(call: Call, server: Server, name: str) -> None:
    server, spec = load_for_workflow(call, server.uuid, name)
    with call.services.database.read() as conn:
        server = turn_rules.as_at_start(conn, server)
    check_claim(call, server, name, next_spec(call, server, spec_with(spec, server.flavor)))


def _check_growth(call: Call, server: Server, name: str) -> None:
    with call.services.database.read() as conn:
        disk_growth.admit(conn, call.context, server.project_id, 1)


CHECKS: Mapping[str, Check] = {
    "start": _check_start,
    "start-without-gpus": _check_start,
    "run-job": lambda call, server, name: server_jobs.check(call, server),
    "add-job": lambda call, server, name: server_jobs.require_room_in_list(server),
    "hard-reboot": _check_start,
    "snapshot": lambda call, server, name: check_snapshot(call, server),
    "export": lambda call, server, name: check_export(call, server),
    "unshelve": _check_unshelve,
    "grow-disk": _check_growth,
    "migrate": _check_move,
    "rescue": lambda call, server, name: check_rescue(call, server),
    "evacuate": _check_move,
}
"""The actions that take quota or free resources, each with its handler's check of those."""

router = APIRouter(prefix=PREFIX)


@router.get(
    "/servers/{server_id}/allowed-actions",
    dependencies=[policy.needs("os_compute_api:servers:show")],
    **returns(AllowedActions),
)
def allowed_actions(server_id: str, call: ComputeCall) -> AllowedActions:
    """List the ``actions`` that this caller can use now, and why each other one is ``withheld``.

    ``lacking_resources`` names the withheld actions that the server's state admits. ``can_wait`` has those of them
    that are accepted if they ask to wait, each with its longest wait in seconds. ``sentences`` has the plain sentence
    of each withheld action.
    """
    with call.services.database.read() as conn:
        server = find(call, server_id, conn)
        facts = admission.load(conn, server, call.services.settings.service_down_time)
    caller, withheld, lacking = admission.caller_of(call.context, server), {}, []
    call = replace(call, shown_checks={})
    can_wait = {}
    listed = [name for name, action in ACTIONS.items() if action.listed]
    for name in listed:
        if objection := withholding(name, facts, caller):
            withheld[name] = objection
        elif check := CHECKS.get(name):
            try:
                check(call, server, name)
            except JetbridgeError as error:
                withheld[name] = error
                if isinstance(error, OverQuota) or not isinstance(error, Forbidden):
                    lacking.append(name)
                if (
                    isinstance(error, DoesNotFit)
                    and error.misfit.advice.max_wait_seconds
                    and ACTIONS[name].asks_to_wait
                ):
                    can_wait[name] = error.misfit.advice.max_wait_seconds
    actions = [name for name in listed if name not in withheld]
    return {
        "actions": actions,
        "withheld": {name: error.message for name, error in withheld.items()},
        "lacking_resources": lacking,
        "can_wait": can_wait,
        "sentences": {
            name: (sentence_of(error) or Sentence.of("refused.other")).view() for name, error in withheld.items()
        },
    }
