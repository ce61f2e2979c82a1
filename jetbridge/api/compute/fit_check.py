"""Refuses a start or a move that no host can take, while the caller still waits for the response.

After a 202, ``openstack ... --wait`` cannot see such a failure: the server just keeps its status.
"""

from __future__ import annotations

import logging
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple, cast

from jetbridge.api import shortages
from jetbridge.api.advice import Advice, advice
from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call
from jetbridge.api.jetbridge.device_names import DeviceNames
from jetbridge.api.readers import reader_of
from jetbridge.db import request_specs
from jetbridge.db.codec import canonical
from jetbridge.errors import Conflict, JetbridgeError
from jetbridge.model import states
from jetbridge.model.mobility import STAY_KEY, asks_to_stay
from jetbridge.model.needs import Quota
from jetbridge.model.refusals import name_in_commands
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.time_limit import format_duration
from jetbridge.model.workflow import CONFINED_BY_QUOTA, Action
from jetbridge.rpc.replies import MoveCheck
from jetbridge.sentences import Sentence, remedies
from jetbridge.sentences.message import from_form
from jetbridge.sentences.template import Value
from jetbridge.steps import waiting

logger = logging.getLogger(__name__)


ELSEWHERE = "elsewhere"
"""The alternative of a start that neither the request nor the server's property keeps on its host."""
WITHOUT_GPUS = "without_gpus"


class _Remedy(NamedTuple):
    """One way on: its words in the message, and its fields if the sentence can advise it too."""

    text: str | None
    fields: Mapping[str, Value | None] = {}


@dataclass(frozen=True)
class Misfit:
    """Why no host can take an action, and what would work instead. It has only what the caller may see."""

    server: Server
    action: Action
    verdict: str  # the scheduler's text
    shortage: Sentence
    advice: Advice
    confined_by_quota: bool
    alternatives: frozenset[str]  # those that would start now
    # The action's handler adds these.
    confinement: str | None = None  # why a start tries only the server's own host
    flavor_in_place: str | None = None  # the ID of a resize's flavor, if ``change-flavor`` would accept it

    def words(self) -> tuple[str, Sentence]:
        """Return the message, which has all remedies, and the sentence, which has the best."""
        transition = self.action.workflow.transition
        assert transition is not None
        parts: list[str | None] = [f"Cannot '{transition.name}' instance {self.server.uuid}."]
        if self.confined_by_quota:
            parts.append(CONFINED_BY_QUOTA)
        parts += [f"{self.verdict.rstrip('.')}.", self.advice.text, self.confinement]
        ways, sentence = list(self._remedies()), self.shortage
        for way in reversed(ways):
            sentence = sentence.with_fields(**way.fields)
        return " ".join(filter(None, [*parts, *(way.text for way in ways)])), sentence

    def _remedies(self) -> Iterator[_Remedy]:
        """Yield what would work, the best first. The advice has the words about holders and the queue."""
        uuid, action, is_busy = self.server.uuid, self.action, self.shortage.family == "busy"
        if is_busy and self.advice.holder:
            yield _Remedy(None, {"remedy": "free_own", "holder": self.advice.holder, "owner": self.advice.owner})
        if command := self._command_with_duration():
            text = f"It can start now if you need it for at most {self.shortage.fields['duration']}: {command}."
            yield _Remedy(text, {"remedy": "job_for" if action.runs_job else "start_for"})
        if is_busy and self.advice.max_wait_seconds and not action.runs_job:
            wait = format_duration(self.advice.max_wait_seconds)
            yield _Remedy(None, {"remedy": "queue", "wait": wait, "without_gpus": action.without_gpus})
        if ELSEWHERE in self.alternatives:
            yield _Remedy(f"Another host has room. To start it there: {self._commands_to_move()}.")
        if WITHOUT_GPUS in self.alternatives:
            yield _Remedy(remedies.advice("start_without_gpus", uuid), {"remedy": "start_without_gpus"})
        if flavor := self.flavor_in_place:
            yield _Remedy(f"To change its flavor without a copy: `jetbridge change-flavor {uuid} {flavor}`.")

    @property
    def _unshelves(self) -> bool:
        return self.action.workflow.transition is states.UNSHELVE

    def _command_with_duration(self) -> str | None:
        """Return how to repeat a start with the longest duration that the scheduler would accept now."""
        duration, is_start = self.shortage.fields.get("duration"), self.action.transition is states.START
        if duration is None or self.action.without_gpus or not (is_start or self._unshelves):
            return None
        if self.action.runs_job:
            return f"submit the job with `--for {duration}`"
        return f"`{remedies.command('start_for', self.server.uuid, duration=duration)}`"

    def _commands_to_move(self) -> str:
        uuid = self.server.uuid
        start = remedies.command("start_without_gpus" if self.action.without_gpus else "start", uuid)
        if asks_to_stay(self.server):
            return f"`openstack server unset --property {STAY_KEY} {uuid}` and then `{start}`"
        return f"`{start}`"


class DoesNotFit(Conflict):
    def __init__(self, misfit: Misfit) -> None:
        message, self.sentence = misfit.words()
        super().__init__(message)
        self.misfit = misfit

    @property
    def code(self) -> str:
        return Conflict.__name__  # programs know the API's refusals by this code


def fits_now(call: Call, server: Server, action: Action, spec: RequestSpec) -> bool:
    """Return whether the workflow would get a host without a turn in the queue."""
    return _check(call, server, action, spec, may_wait=False)["refusal"] is None


def require_fit(
    call: Call,
    server: Server,
    action: Action,
    spec: RequestSpec,
    *,
    may_wait: bool | None = None,
    alternatives: Mapping[str, RequestSpec] | None = None,
) -> None:
    """Raise ``DoesNotFit`` if the scheduler would refuse the workflow now. If it cannot tell, the workflow decides.

    A request that ``may_wait`` is refused only if it fits no empty host. By default, the flavor says whether it does.
    After a refusal, the scheduler also tries the ``alternatives``.
    """
    context, workflow = call.context, action.workflow
    if may_wait is None:
        with call.services.database.read() as conn:
            may_wait = waiting.granted_seconds(conn, spec.full_flavor, None, call.services.settings) > 0
    others = {name: request_specs.to_json(other) for name, other in (alternatives or {}).items()}
    reply = _check(call, server, action, spec, may_wait=may_wait and workflow.may_wait, alternatives=others)
    if (refusal := reply["refusal"]) is None:
        return
    with call.services.database.read() as conn:
        verdict = reader_of(conn, context).read(from_form(refusal))
        names = DeviceNames.read(conn)
    tried, how_to_wait = reply["advice"], _how_to_wait(server, action, spec)
    user_name = call.authenticator.user_name
    told = advice(call.services, context, spec, tried["rules"], tried["remedies"], user_name, how_to_wait)
    shortage = shortages.named(tried["shortage"], spec, names) if tried["shortage"] else shortages.NO_ROOM
    shortage = shortage.with_fields(server=name_in_commands(server, context.project))
    confined_by_quota = action.needs.quota is Quota.SECOND_HOST_OR_STAY and spec.force_host is not None
    fitting = frozenset(tried["alternatives"])
    raise DoesNotFit(Misfit(server, action, verdict, shortage, told, confined_by_quota, fitting))


def _check(call: Call, server: Server, action: Action, spec: RequestSpec, **question: Any) -> MoveCheck:
    excluded = [server.host] if server.host and not action.workflow.may_stay else []
    payload = {"server_uuid": server.uuid, "spec": request_specs.to_json(spec), "exclude_hosts": excluded, **question}
    if call.shown_checks is None:
        return _ask(call, server, payload)
    if (key := canonical(payload)) not in call.shown_checks:  # a start and a hard reboot ask the same
        call.shown_checks[key] = _ask(call, server, {**payload, "shared": True})
    return call.shown_checks[key]


def _ask(call: Call, server: Server, payload: Mapping[str, Any]) -> MoveCheck:
    try:
        return cast(MoveCheck, call.services.bus.call(call.context, "scheduler", "check_move", payload, source=SOURCE))
    except JetbridgeError as error:
        logger.warning("[%s] Could not check whether server %s fits: %s", call.context.request_id, server.uuid, error)
        return {"refusal": None}


def _how_to_wait(server: Server, action: Action, spec: RequestSpec) -> str | None:
    """Return the command that repeats a start or an unshelve with a wait."""
    if action.runs_job:
        return "submit the job with a wait of up to {duration}"
    unshelves = action.workflow.transition is states.UNSHELVE and spec.force_host is None
    starts = action.workflow.transition is states.START and server.vm_state in states.START.vm_states
    if not (unshelves or starts):
        return None
    command = remedies.command("queue", server.uuid, wait="{duration}", without_gpus=action.without_gpus)
    return f"run `{command}`"
