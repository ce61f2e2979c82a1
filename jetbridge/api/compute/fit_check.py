"""Refuses a start or a move that no host can take, while the caller still waits for the response.

After a 202, ``openstack ... --wait`` cannot see such a failure: the server just keeps its status.
"""

from __future__ import annotations

import logging
from collections.abc import Sequence

from jetbridge.api import shortages
from jetbridge.api.admin_commands import hide_admin_commands
from jetbridge.api.advice import Advice, advice
from jetbridge.api.call import Call
from jetbridge.api.compute.servers import SOURCE
from jetbridge.api.host_names import hidden_hosts, redact_hosts
from jetbridge.db import request_specs
from jetbridge.errors import Conflict, JetbridgeError
from jetbridge.model import states
from jetbridge.model.needs import Quota
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.time_limit import format_duration
from jetbridge.model.workflow import CONFINED_BY_QUOTA, Action
from jetbridge.rpc.replies import MoveCheck
from jetbridge.sentences import Sentence
from jetbridge.steps import waiting

logger = logging.getLogger(__name__)


class DoesNotFit(Conflict):
    """``refusal`` is the scheduler's text as the caller may see it, and ``rules`` names its reasons.

    ``max_wait_seconds`` is the wait for which the request can ask, or 0 if the queue would not take it.
    """

    def __init__(self, message: str, refusal: str, rules: Sequence[str], max_wait_seconds: int) -> None:
        super().__init__(message)
        self.refusal, self.rules, self.max_wait_seconds = refusal, rules, max_wait_seconds

    @property
    def code(self) -> str:
        return Conflict.__name__  # programs know the API's refusals by this code


def fits_now(call: Call, server: Server, action: Action, spec: RequestSpec) -> bool:
    """Return whether the workflow would get a host without a turn in the queue."""
    return _check(call, server, action, spec, may_wait=False)["refusal"] is None


def require_fit(call: Call, server: Server, action: Action, spec: RequestSpec, *, may_wait: bool | None = None) -> None:
    """Raise ``DoesNotFit`` if the scheduler would refuse the workflow now. If it cannot tell, the workflow decides.

    A request that ``may_wait`` is refused only if it fits no empty host. By default, the flavor says whether it does.
    """
    context, workflow = call.context, action.workflow
    assert workflow.transition is not None
    if may_wait is None:
        with call.services.database.read() as conn:
            may_wait = waiting.granted_seconds(conn, spec.full_flavor, None, call.services.settings) > 0
    reply = _check(call, server, action, spec, may_wait=may_wait and workflow.may_wait)
    if (refusal := reply["refusal"]) is None:
        return
    with call.services.database.read() as conn:
        refusal = hide_admin_commands(context, redact_hosts(hidden_hosts(conn, context, [refusal]), refusal))
    excluded, how_to_wait = _excluded_hosts(server, action), _how_to_wait(server, action, spec)
    told = advice(call.services, context, spec, reply["rules"], excluded=excluded, how_to_wait=how_to_wait)
    sentences = [f"Cannot '{workflow.transition.name}' instance {server.uuid}.", f"{refusal.rstrip('.')}.", told.text]
    if action.needs.quota is Quota.SECOND_HOST_OR_STAY and spec.force_host is not None:
        sentences.insert(1, CONFINED_BY_QUOTA)
    error = DoesNotFit(" ".join(filter(None, sentences)), refusal, reply["rules"], told.max_wait_seconds)
    (shortage,) = shortages.find(call.services, context, [spec], excluded)
    error.sentence = _with_remedy(shortage or shortages.NO_ROOM, server, action, told)
    raise error


def _with_remedy(shortage: Sentence, server: Server, action: Action, told: Advice) -> Sentence:
    """Add the best of the remedies that the scheduler has tried."""
    sentence = shortage.with_fields(server=server.display_name)
    if shortage.family != "busy":
        return sentence
    if told.max_wait_seconds:
        sentence = sentence.with_fields(
            remedy="queue",
            wait=format_duration(told.max_wait_seconds),
            shelved=action.workflow.transition is states.UNSHELVE,
            without_gpus=action.without_gpus,
        )
    return sentence.with_fields(remedy="free_own", holder=told.holder) if told.holder else sentence


def _check(call: Call, server: Server, action: Action, spec: RequestSpec, *, may_wait: bool) -> MoveCheck:
    payload = {
        "server_uuid": server.uuid,
        "spec": request_specs.to_json(spec),
        "exclude_hosts": _excluded_hosts(server, action),
        "may_wait": may_wait,
    }
    try:
        reply = call.services.bus.call(call.context, "scheduler", "check_move", payload, source=SOURCE)
    except JetbridgeError as error:
        logger.warning("[%s] Could not check whether server %s fits: %s", call.context.request_id, server.uuid, error)
        return {"refusal": None, "rules": []}
    return {"refusal": reply["refusal"], "rules": reply["rules"]}


def _excluded_hosts(server: Server, action: Action) -> list[str]:
    return [server.host] if server.host and not action.workflow.may_stay else []


def _how_to_wait(server: Server, action: Action, spec: RequestSpec) -> str | None:
    """Return the command that repeats a start or an unshelve with a wait."""
    if action.workflow.transition is states.UNSHELVE and spec.force_host is None:
        return f"run `jetbridge unshelve --queue {{duration}} {server.uuid}`"
    if action.workflow.transition is states.START and server.vm_state in states.START.vm_states:
        return f"run `jetbridge start {'--without-gpus ' if action.without_gpus else ''}--queue {{duration}} {server.uuid}`"
    return None
