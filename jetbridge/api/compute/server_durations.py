"""Gives a turn the duration that a member states: with a start, while the request waits, or while the server runs."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call
from jetbridge.api.compute.servers import admit
from jetbridge.db import queue, time_limits
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, JetbridgeError
from jetbridge.model import states
from jetbridge.model.admission import Facts
from jetbridge.model.operation import Operation
from jetbridge.model.refusals import name_in_commands
from jetbridge.model.server import Server, TaskState
from jetbridge.model.time_limit import Timer, format_duration, parse_stated, stated_seconds
from jetbridge.model.workflow import CLAIM, Action
from jetbridge.model.workflow.actions import SET_DURATION
from jetbridge.steps import durations, notice_events, waiting
from jetbridge.steps.stop_warnings import holds_gpus, warn_of_time_limit

ACTION = "set_duration"
"""The name of a change in the server's history."""

_TURNS = tuple(each.name for each in (states.CREATE, states.START, states.HARD_REBOOT, states.UNSHELVE))

_CLAIMING_STEPS = (CLAIM, "claim-again", "claim-devices", "reserve")
"""These steps start the timer, from the server as it was when they began."""


def of_start(server: Server, action: Action, text: str | None) -> int | None:
    """Return the duration that a start states for a new turn. Raises ``Invalid``."""
    if text is not None and action.without_gpus:
        raise Invalid(f"Invalid duration {text[:40]!r}: a server without its GPUs has no time limit. Leave it out.")
    return stated_seconds(text, server.flavor, server.time_limit_seconds)


def shorten_for_start(call: Call, conn: Connection, server: Server, text: str) -> None:
    """Apply the duration of a start to a stopped server that has kept its devices, and so is within a turn."""
    time_limits.save_with_stated(conn, server.uuid, shorter_turn(call, conn, server, text))


def shorter_turn(call: Call, conn: Connection, server: Server, text: str) -> Timer:
    """Return the timer of the present turn with a duration that counts from now. Refuse one that lengthens the turn."""
    now, seconds = utcnow(), parse_stated(text)
    old = durations.running_timer(conn, server, now)
    new = durations.ending_in(server, old, seconds, now)
    if durations.is_longer(server, old, new):
        duration = format_duration(seconds)
        error = Conflict(
            f"Server {server.display_name} holds its devices, and its turn ends in less than {duration}. Give a"
            f" shorter duration, or first run `jetbridge deadline --for {duration} {server.uuid}`."
        )
        name = name_in_commands(server, call.context.project)
        end = old.deadline(server.flavor)
        raise error.with_sentence("refused.duration_left", at=end, remedy="lengthen", duration=duration, server=name)
    return new


def change(call: Call, server_id: str, text: str | None) -> None:
    """Set or drop the duration of a server's present or requested turn. A running server's counts from now."""

    def write(conn: Connection) -> Timer | None:
        queue.lock(conn)  # no request gets a host meanwhile
        server, _, facts = admit(call, conn, server_id, SET_DURATION)
        if holds_gpus(server):
            return _change_running(call, conn, server, text)
        change_requested(call, conn, facts, text)
        return None

    if (longer := call.services.database.write(write)) is None:
        return
    payload = {"server_uuid": server_id, "by_admin": call.allowed("jetbridge:servers:extend:beyond_max")}
    if longer.stated_deadline is None:
        call.services.bus.call(call.context, "scheduler", "drop_duration", payload, source=SOURCE)
    else:
        payload["deadline"] = longer.stated_deadline.isoformat()
        call.services.bus.call(call.context, "scheduler", "extend_time_limit", payload, source=SOURCE)


def _change_running(call: Call, conn: Connection, server: Server, text: str | None) -> Timer | None:
    """Store a duration that ends the turn no later. Return the timer of a longer one, which the scheduler must allow."""
    now = utcnow()
    old = durations.running_timer(conn, server, now)
    new = old.stating(None) if text is None else durations.ending_in(server, old, parse_stated(text), now)
    if new.stated == old.stated:
        return None
    if server.task_state is TaskState.SHELVING:
        raise Conflict(f"Server {server.display_name} is being shelved, so its turn is over.").with_sentence(
            "refused.no_turn"
        )
    if durations.is_longer(server, old, new):
        return new
    time_limits.save_with_stated(conn, server.uuid, new)
    changed = replace(server, stated_seconds=new.stated)
    notice_events.record_action(conn, call.context, changed, ACTION)
    warn_of_time_limit(conn, changed, now)
    return None


def change_requested(call: Call, conn: Connection, facts: Facts, text: str | None) -> None:
    """Change the duration that a waiting request asks for. The caller holds the queue's lock."""
    server = facts.server
    request = next((each for each in facts.unfinished if asks_for_turn(each)), None)
    seconds = stated_seconds(text, server.flavor, server.time_limit_seconds)
    if request is None:
        raise _without_turn(call, server, seconds)
    if seconds == server.stated_seconds:
        return
    if not _can_change(conn, server, request, seconds):
        error = Conflict(f"Server {server.display_name} is getting its devices. Retry when it runs.")
        raise error.with_sentence("waiting.starting", remedy="retry")
    durations.request(conn, server, seconds)
    notice_events.server_changed(conn, call.context, replace(server, stated_seconds=seconds), ACTION)


def _without_turn(call: Call, server: Server, seconds: int | None) -> JetbridgeError:
    cause = f"Server {server.display_name} neither has its GPUs nor waits for them."
    if seconds is None:
        return Conflict(f"{cause} It has no duration to drop.").with_sentence("refused.no_turn")
    duration, name = format_duration(seconds), name_in_commands(server, call.context.project)
    error = Conflict(f"{cause} State the duration when you start it: `jetbridge start --for {duration} {server.uuid}`.")
    return error.with_sentence("refused.no_turn", remedy="state_at_start", duration=duration, server=name)


def asks_for_turn(operation: Operation) -> bool:
    details = operation.fields
    return details.action in _TURNS and not details.without_gpus


def waits_for_host(conn: Connection, server: Server, request: Operation) -> bool:
    entry = queue.of_server(conn, server.uuid)
    return waiting.waits_in_queue(request) and entry is not None and entry.compute_node_id is None


def _can_change(conn: Connection, server: Server, request: Operation, seconds: int | None) -> bool:
    """Once a request may have a host, others count on its duration, which can then only become shorter."""
    if waits_for_host(conn, server, request):
        return True
    is_shorter = seconds is not None and (server.stated_seconds is None or seconds < server.stated_seconds)
    return is_shorter and request.step not in _CLAIMING_STEPS
