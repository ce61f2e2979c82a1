"""Decides whether an action may start, from what the workflow table declares. Pure.

``steps/admission.py`` loads the facts. The quota and the scheduler have the last word on an action that claims resources.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from jetbridge.errors import Conflict, Forbidden, Invalid, JetbridgeError, ServerInvalidState
from jetbridge.model import needs as conditions
from jetbridge.model import restore_hold, states
from jetbridge.model.eviction import CAUSES, Eviction
from jetbridge.model.needs import Condition, Host, Overdue, Overlap
from jetbridge.model.operation import Operation
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.model.workflow import (
    ACTIONS,
    FETCH_VOLUMES,
    WORKFLOWS,
    Action,
    Site,
)
from jetbridge.sentences import Sentence


@dataclass(frozen=True)
class Caller:
    """``allows`` evaluates a policy rule for the server. With ``may_overstay``, the caller can postpone an eviction."""

    allows: Callable[[str], bool]
    is_admin: bool
    may_overstay: bool


SERVICE = Caller(lambda rule: True, is_admin=True, may_overstay=True)
"""The service itself, when it evicts a server or returns one to the queue."""


@dataclass(frozen=True)
class Facts:
    """What admission needs to know about one server. See ``Host.OTHER_UP`` for the other host."""

    server: Server
    unfinished: Sequence[Operation] = ()
    host_is_up: bool = True
    host_is_forced_down: bool = False
    other_host_is_up: bool = True
    eviction: Eviction | None = None
    locked_by_admin: bool = False
    needs_quiesce: bool = False
    hold: restore_hold.Hold | None = None
    is_windows: bool = False


def resolve(name: str, server: Server) -> Action:
    """Return what the named action means for this server: the start of a released server also claims, for example."""
    action = ACTIONS[name]
    return action.instead(server) or action


def depends_on_image(action: Action) -> bool:
    """Return whether the action needs the facts that come from the properties of the server's image."""
    return action.needs.quiet_disk or action.transition in _NEW_LOGINS


def refusal(action: Action, facts: Facts, caller: Caller) -> JetbridgeError | None:
    """Return the error with which the action is refused, or None. Its advice names only what the caller may do."""
    error, remedies = next(_objections(action, facts, caller), (None, ()))
    if error is None:
        return None
    sentence = error.sentence or Sentence.of("refused.unsuitable")
    name, text = next((each for each in remedies if is_offered(each[0], facts, caller)), (None, None))
    if text is not None:
        error.message = f"{error.message.rstrip('.')}. {text.format(uuid=facts.server.uuid)}"
        error.args = (error.message,)
    if name in _REMEDY_OF_ACTION:
        error.sentence = sentence.with_fields(remedy=_REMEDY_OF_ACTION[name], server=facts.server.display_name)
    else:
        error.sentence = followable(sentence, facts, caller)
    return error


def followable(sentence: Sentence, facts: Facts, caller: Caller) -> Sentence:
    """Return a sentence about the server, without its advice if this caller could not follow that."""
    name = _ACTION_OF_REMEDY.get(sentence.remedy or "")
    is_futile = name is not None and not is_offered(name, facts, caller)
    is_futile |= sentence.remedy == "ask_admin" and caller.is_admin
    return sentence.with_fields(server=facts.server.display_name, remedy="" if is_futile else None)


def is_offered(name: str, facts: Facts, caller: Caller) -> bool:
    """Return whether the action would be admitted and is of use."""
    action = resolve(name, facts.server)
    return not (any(_objections(action, facts, caller)) or _futility(action, facts))


def reason_to_withhold(name: str, facts: Facts, caller: Caller) -> str | None:
    """Return why ``is_offered`` is false, or None."""
    error = withholding(name, facts, caller)
    return error.message if error else None


def withholding(name: str, facts: Facts, caller: Caller) -> JetbridgeError | None:
    """Like ``reason_to_withhold``, as an error with its sentence."""
    action = resolve(name, facts.server)
    return refusal(action, facts, caller) or _futility(action, facts)


def under_way(action: Action, facts: Facts) -> Operation | None:
    """Return the operation that a repeatable action asks for again. A start counts once it waits or moves."""
    if not action.needs.repeatable or action.transition is None:
        return None
    for operation in facts.unfinished:
        details = operation.fields
        workflow = WORKFLOWS[operation.kind]
        is_same = details.action == action.transition.name and not details.without_gpus
        if is_same and (not workflow.may_wait or workflow.long or details.waited or details.preempted):
            return operation
    return None


def cancellable(facts: Facts) -> Operation | None:
    return next((each for each in facts.unfinished if each.step in WORKFLOWS[each.kind].cancellable), None)


def obstacle(overlap: Overlap, server: Server, unfinished: Sequence[Operation]) -> Conflict | None:
    """Return the error for the first unfinished operation that a new one cannot overlap or replace."""
    if overlap is Overlap.ANY:
        return None
    for operation in unfinished:
        other = WORKFLOWS[operation.kind].needs.overlap
        is_device_change = WORKFLOWS[operation.kind].changes_devices
        if other is not Overlap.POWER and not (is_device_change and overlap is not Overlap.NONE):
            fix = _WAITING.get(_site(operation), "Wait for it. If its host is dead, force that host down")
            if operation.step == FETCH_VOLUMES:
                fix = "A volume is being copied to its host: `jetbridge servers` shows the progress"
                fix += ". Wait for it, or detach that volume" if is_device_change else ""
            text = f"Instance {server.uuid} has an unfinished {operation.kind} (step {operation.step}). {fix}."
            return Conflict(text).with_sentence("refused.waiting" if _site(operation) is Site.QUEUE else "refused.busy")
    return None


_Remedies = Sequence[tuple[str, str]]
"""Actions that would remove an objection, best first, each with the sentence that suggests it."""

_REMEDY_OF_ACTION = {
    **{name: name for name in ("start", "stop", "release", "cancel", "delete", "unpause", "unshelve", "unrescue")},
    "hard-reboot": "reboot",
}
"""The codes of the remedies in a sentence."""
_ACTION_OF_REMEDY = {remedy: name for name, remedy in _REMEDY_OF_ACTION.items()} | {"recreate": "delete"}
_UNLOCK_RULE = "os_compute_api:os-lock-server:unlock"
_STATE_WORDS = {
    VmState.BUILDING: "being created",
    VmState.ACTIVE: "running",
    VmState.ERROR: "in an error state",
    VmState.RESIZED: "waiting for its move or resize to be confirmed",
    VmState.RESCUED: "running its rescue system",
    VmState.SHELVED_OFFLOADED: "shelved",
}
_GOALS = {
    states.START.name: VmState.ACTIVE,
    states.STOP.name: VmState.STOPPED,
    states.PAUSE.name: VmState.PAUSED,
    states.SHELVE.name: VmState.SHELVED_OFFLOADED,
}
_CONDITION_SENTENCES: dict[Condition, Sentence] = {
    conditions.has_run: Sentence.of("refused.never_ran", remedy="delete"),
    conditions.is_not_running: Sentence.of("refused.state", state="running"),
    conditions.is_not_shelved: Sentence.of("refused.state", state="shelved"),
    conditions.is_not_released: Sentence.of("refused.already", state="released"),
    conditions.is_released: Sentence.of("refused.not_released"),
    conditions.lacks_gpus: Sentence.of("refused.not_released"),
}

_WAITING = {Site.USER: "Confirm or revert it", Site.QUEUE: "It waits for devices: see `jetbridge queue`"}
_CANCEL = ("cancel", "Cancel that with `jetbridge queue --cancel {uuid}`.")
_AWAIT_BUILD = ("delete", "Retry when it is built, or delete it.")
_STOP = ("stop", "Stop it first: openstack server stop {uuid}")
_RELEASE = ("release", "First run: jetbridge release {uuid}")
_NEED_THE_BOOT_DISK = (
    *(states.START, states.HARD_REBOOT, states.UNSHELVE, states.EXPORT),
    *(states.RESIZE, states.MIGRATE, states.EVACUATE, states.RESCUE),
)
_NEW_LOGINS = (states.REKEY, states.CHANGE_PASSWORD)
_BY_STATE: dict[VmState, _Remedies] = {
    VmState.PAUSED: [("unpause", "Unpause it to use it again.")],
    VmState.SHELVED_OFFLOADED: [("unshelve", "Unshelve it to use it again.")],
    VmState.RESCUED: [("unrescue", "To end the rescue, run: openstack server unrescue {uuid}")],
    VmState.ERROR: [("hard-reboot", "To run it again, try a hard reboot.")],
}
_BY_CONDITION: dict[Condition, _Remedies] = {
    conditions.is_not_running: [_STOP, ("unpause", "Unpause and stop it first.")],
    conditions.lacks_gpus: [_RELEASE],
    conditions.is_released: [_RELEASE, _STOP],
    conditions.has_no_ephemeral_disk: [
        ("release", "To free its devices, run: jetbridge release {uuid}"),
        ("stop", "To free its devices, stop it and then release it."),
    ],
}


def _objections(action: Action, facts: Facts, caller: Caller) -> Iterator[tuple[JetbridgeError, _Remedies]]:
    """Yield the reasons to refuse, in the order in which a caller should learn of them."""
    server, needs = facts.server, action.needs
    instance = f"Instance {server.uuid}"
    if needs.rule is not None and not caller.allows(needs.rule):
        yield Forbidden(f"Policy doesn't allow {needs.rule} to be performed.").with_sentence("refused.policy"), ()
    if needs.unlocked and server.locked and not caller.is_admin:
        fix = "an administrator must unlock it first" if facts.locked_by_admin else "unlock it first"
        remedy = "unlock" if caller.allows(_UNLOCK_RULE) and not facts.locked_by_admin else "ask_admin"
        locked = Conflict(f"{instance} is locked: {fix}.")
        yield locked.with_sentence("refused.locked", by_admin=facts.locked_by_admin, remedy=remedy), ()
    if under_way(action, facts):
        return
    if needs.host is Host.TRIED and server.host is None and server.vm_state is VmState.ERROR:
        unplaced = Conflict(f"{instance} was never placed on a host: it can only be deleted.")
        yield unplaced.with_sentence("refused.never_ran", remedy="delete"), ()
    if action.cancels and cancellable(facts) is None:
        text = "does not wait for devices. `jetbridge queue` lists those that do."
        if _waits_for_devices(facts):
            text = "waits only until preempted servers have stopped. That cannot be cancelled."
        yield Conflict(f"Server {server.display_name} {text}").with_sentence("refused.not_waiting"), ()
    if facts.hold and (action.transition in restore_hold.REFUSED or caller is SERVICE):
        held = Conflict(facts.hold.reason(server.uuid, is_admin=caller.is_admin))
        yield held.with_sentence("refused.restore_hold"), ()
    yield from _state_objections(action, facts)
    if needs.root_disk is not None and server.flavor.volume_backed:
        yield Invalid(f"{instance} boots from a volume, which {needs.root_disk}."), ()
    if action.transition in _NEED_THE_BOOT_DISK and _has_lost_boot_volume(facts):
        yield Conflict(f"{instance} no longer has its boot volume. Attach it with `openstack server add volume`."), ()
    if action.transition in _NEW_LOGINS and facts.is_windows:
        fix = f"Reset it from an installation or recovery ISO: `jetbridge rescue {server.uuid} --image ISO`."
        yield Conflict(f"{instance} runs Windows, which cannot take a new login from the host. {fix}"), ()
    if action.transition is states.EXPORT and (volume := _unreadable_volume(server)):
        cause = f"boots from a volume, and has volume {volume} in Cinder, which only a running guest's host can read"
        yield Conflict(f"{instance} {cause}."), [("start", "Start it, and export it while it runs.")]
    yield from _eviction_objections(needs.overdue, facts, caller)
    for condition in needs.conditions:
        if unmet := condition(server):
            yield _unmet(condition, f"{instance} {unmet}"), _BY_CONDITION.get(condition, ())
    yield from _host_objections(needs.host, facts)
    if needs.quiet_disk and facts.needs_quiesce and server.vm_state is not VmState.STOPPED:
        cause = "has os_require_quiesce, and Jetbridge cannot freeze a running guest's file systems"
        yield Conflict(f"The image of server {server.uuid} {cause}."), [_STOP]
    if error := obstacle(needs.overlap, server, facts.unfinished):
        yield error, [_leave_queue(server)]


def _unmet(condition: Condition, message: str) -> Conflict:
    error = Conflict(message)
    error.sentence = _CONDITION_SENTENCES.get(condition, Sentence.of("refused.unsuitable"))
    return error


def _has_lost_boot_volume(facts: Facts) -> bool:
    """Return whether the Block Storage API's ``os-detach`` has taken the volume, or is taking it."""
    if not (facts.server.flavor.volume_backed and facts.server.launched_at):
        return False
    leaving = {each.fields.volume for each in facts.unfinished if each.kind == "detach-volume"}
    return not any(each.boots and each.uuid not in leaving for each in facts.server.attached_volumes)


def _unreadable_volume(server: Server) -> str | None:
    """Return a volume that every export of the server must include, and that its host cannot read now."""
    if not server.flavor.volume_backed or server.vm_state is not VmState.STOPPED:
        return None
    return next((each.volume_id for each in server.attached_volumes if each.compute_node_id is None), None)


def _state_objections(action: Action, facts: Facts) -> Iterator[tuple[JetbridgeError, _Remedies]]:
    server = facts.server
    if action.transition is None:
        return
    try:
        action.transition.check(server)
    except ServerInvalidState as error:
        remedies = _BY_STATE.get(server.vm_state, ())
        if delay := _delay(facts):
            error.message += f". {delay}."
            allowed = (*action.transition.vm_states, VmState.BUILDING)
            remedies = [_leave_queue(server)] if server.vm_state in allowed or action.transition is states.STOP else []
        elif server.vm_state is VmState.RESIZED and server.task_state is None:
            error.message += ". Its resize or migration must be confirmed or reverted first."
        elif (
            action.transition is states.START
            and server.footprint is Footprint.WITHOUT_GPUS
            and server.vm_state is VmState.ACTIVE
        ):
            error.message += ". It runs without its GPUs."
            remedies = [("stop", "To claim them, run `openstack server stop {uuid}` and start it again.")]
        error.args = (error.message,)
        error.sentence = _state_sentence(action.transition, facts)
        yield error, remedies


def _state_sentence(transition: states.Transition, facts: Facts) -> Sentence:
    server = facts.server
    if _waits_for_devices(facts):
        return Sentence.of("refused.waiting")
    if server.task_state is not None:
        return Sentence.of("refused.busy")
    if server.launched_at is None and server.vm_state is VmState.ERROR:
        return Sentence.of("refused.never_ran", remedy="delete")
    state = _STATE_WORDS.get(server.vm_state, server.vm_state.value)
    if server.vm_state is VmState.ACTIVE and server.footprint is Footprint.WITHOUT_GPUS:
        state = "running without its GPUs"
    if _GOALS.get(transition.name) is server.vm_state:
        return Sentence.of("refused.already", state=state)
    is_stopped = server.vm_state is VmState.STOPPED and VmState.ACTIVE in transition.vm_states
    return Sentence.of("refused.state", action=transition.name, state=state, remedy="start" if is_stopped else None)


def _delay(facts: Facts) -> str | None:
    """Say what holds up a request that waits in the queue, or that moves its server before it starts."""
    if _waits_for_devices(facts):
        return _WAITING[Site.QUEUE]
    operation = cancellable(facts)
    if operation and WORKFLOWS[operation.kind].copies_disks:
        return "It is moving to another host, to start there"
    return None


def _leave_queue(server: Server) -> tuple[str, str]:
    """A cancel does not help a new server: that ends in ERROR, and can then only be deleted."""
    return _AWAIT_BUILD if server.vm_state is VmState.BUILDING else _CANCEL


def _eviction_objections(overdue: Overdue, facts: Facts, caller: Caller) -> Iterator[tuple[JetbridgeError, _Remedies]]:
    if facts.eviction is None or overdue is Overdue.ALLOWED or caller.may_overstay:
        return
    subject = f"Instance {facts.server.uuid} {CAUSES[facts.eviction]}"
    if not facts.eviction.shelves(facts.server):
        yield Conflict(f"{subject} and will be released. Retry after that.").with_sentence("refused.turn_over"), ()
    elif overdue is not Overdue.IF_SHELVED:
        text = f"{subject} and will be shelved. Unshelve it then for a new period."
        yield Conflict(text).with_sentence("refused.turn_over"), ()


def _host_objections(need: Host, facts: Facts) -> Iterator[tuple[JetbridgeError, _Remedies]]:
    host = facts.server.host
    if need is Host.UP_OR_FORCED_DOWN:
        need = Host.ANY if facts.host_is_forced_down else Host.UP
    if (need is Host.UP and not facts.host_is_up) or (need is Host.OTHER_UP and not facts.other_host_is_up):
        yield _host_is_down(facts.server), ()
    elif need is Host.FORCED_DOWN and host is not None and not facts.host_is_forced_down:
        text = (
            f"Compute service of {host} is still in use. Power the host off, so that the server cannot run twice, and"
            f" run: openstack compute service set --down {host} nova-compute."
        )
        yield Invalid(text), [("migrate", "To leave a working host, use migrate.")]
    elif need in (Host.FORCED_DOWN, Host.OTHER_UP) and not facts.host_is_up:  # it would have to leave that host
        server = facts.server
        for volume in (each for each in server.local_volumes if each.compute_node_id == server.compute_node_id):
            text = (
                f"Instance {server.uuid} has the local volume {volume.volume_id} on a host that is down. Retry when that"
                " is back. If `jetbridge disks` lists an earlier copy of the volume, an administrator can recover that."
            )
            yield Conflict(text).with_sentence("unavailable.host_down", own_host=True), ()


def _futility(action: Action, facts: Facts) -> Conflict | None:
    """Return why an action that would be admitted is of no use."""
    if action.needs.host is Host.TRIED and not facts.host_is_up:
        return _host_is_down(facts.server)
    if (operation := under_way(action, facts)) and WORKFLOWS[operation.kind].may_wait:
        started = Conflict(f"Instance {facts.server.uuid} is already being started. See `jetbridge queue`.")
        return started.with_sentence("refused.already", state="being started")
    text = action.needs.helps(facts.server)
    return _unmet(action.needs.helps, f"Instance {facts.server.uuid} {text}") if text else None


def _host_is_down(server: Server) -> Conflict:
    error = Conflict(f"The host with the disk of instance {server.uuid} is down. Retry when it is back.")
    return error.with_sentence("unavailable.host_down", own_host=True)


def _waits_for_devices(facts: Facts) -> bool:
    return any(_site(each) is Site.QUEUE for each in facts.unfinished)


def _site(operation: Operation) -> Site:
    return WORKFLOWS[operation.kind].steps[str(operation.step)].site
