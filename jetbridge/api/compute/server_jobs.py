"""The ways to give an existing server a job: with a start or an unshelve, through SSH, or at its place in the queue."""

from __future__ import annotations

from dataclasses import replace

from pydantic import StrictBool

from jetbridge.api.agents import call_agent
from jetbridge.api.call import Call
from jetbridge.api.compute import server_durations, server_turns
from jetbridge.api.compute.fit_check import require_fit
from jetbridge.api.compute.server_requests import NewJob
from jetbridge.api.compute.server_workflows import begin, load_for_workflow, next_spec
from jetbridge.api.compute.servers import admit, find
from jetbridge.api.fields import Line
from jetbridge.db import actions, queue
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, JetbridgeError
from jetbridge.model.admission import Facts, resolve
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.model.time_limit import format_duration, parse_stated, stated_seconds
from jetbridge.model.turn_rules import spec_with
from jetbridge.model.waiting import longest_wait
from jetbridge.model.workflow import storing
from jetbridge.model.workflow.actions import REPLACE_JOB, RUN_JOB, RUN_JOB_THROUGH_SSH
from jetbridge.steps import admission, jobs, turn_rules, turns, waiting
from jetbridge.steps.stop_warnings import holds_gpus

ACTION = "run_job"
"""The name of a submission through SSH in the server's history. Any other job shows there as its start."""


class Submission(NewJob):
    wait: Line | None = None
    duration: Line | None = None
    stay: StrictBool = False
    replace: StrictBool = False
    through_ssh: StrictBool = False


def submit(call: Call, server: Server, body: Submission) -> str | None:
    """Store the job. Return the script that starts it, if SSH must do that."""
    if body.through_ssh:
        return _submit_through_ssh(call, server, body)
    if body.replace and call.services.database.write(lambda conn: _take_place(call, conn, server.uuid, body)):
        return None
    wait = default_wait(call, server) if body.wait is None else body.wait
    if server.vm_state is VmState.ACTIVE and server.footprint is Footprint.WITHOUT_GPUS:
        _check_after_stop(call, server, body, wait)
    with call.services.database.read() as conn:
        admit(call, conn, server.uuid, RUN_JOB)
    if server.vm_state is VmState.SHELVED_OFFLOADED:
        _unshelve(call, server, body, wait)
        return None
    server_turns.power(
        call, server.uuid, RUN_JOB, stay=body.stay, wait=wait, duration=body.duration, job=body.content()
    )
    return None


def check(call: Call, server: Server) -> None:
    """Raise the error with which the quota or the scheduler would refuse a job now."""
    if server.vm_state is VmState.SHELVED_OFFLOADED:
        _plan_unshelve(call, server.uuid, default_wait(call, server), None)
    elif resolve(RUN_JOB, server).claims:
        server_turns.check_start(call, server.uuid, RUN_JOB, wait=default_wait(call, server))


def default_wait(call: Call, server: Server) -> str:
    """Return the longest wait. Unlike a plain start, a job wastes nothing if its turn comes at night."""
    with call.services.database.read() as conn:
        flavor = waiting.with_present_key(conn, server.flavor)
    seconds = longest_wait(flavor, call.services.settings.queue_max_wait_hours)
    return format_duration(seconds) if seconds else "0"


def _check_after_stop(call: Call, server: Server, body: Submission, wait: str) -> None:
    """Raise any refusal that would follow a stop, so that a client stops the server only for a job that is accepted."""
    admits = server_turns.admit_as_if_stopped
    server_turns.check_start(
        call, server.uuid, RUN_JOB, stay=body.stay, wait=wait, duration=body.duration, admits=admits
    )


# A shelved server


def _unshelve(call: Call, seen: Server, body: Submission, wait: str) -> None:
    if body.stay:
        raise Invalid(
            f"Invalid stay: server {seen.display_name} is shelved, so it has no host to stay on. Leave it out."
        )
    server_turns.take_pending_rules(call, seen.uuid, RUN_JOB, wait, body.duration)
    server, spec, wait_seconds, stated = _plan_unshelve(call, seen.uuid, wait, body.duration)

    def store(conn: Connection) -> None:
        jobs.submit(conn, call.context, admit(call, conn, server.uuid, RUN_JOB)[0], body.content())

    begin(call, server, "unshelve", spec, store, storing(wait_seconds=wait_seconds), stated_seconds=stated)


def _plan_unshelve(
    call: Call, uuid: str, wait: str, duration: str | None
) -> tuple[Server, RequestSpec, int, int | None]:
    """Return the server, its request, and the seconds of its wait and its turn. A refusal has the advice for a job."""
    server, spec = load_for_workflow(call, uuid, "unshelve")
    with call.services.database.read() as conn:
        server = turn_rules.as_at_start(conn, server)
        wait_seconds = waiting.granted_seconds(conn, server.flavor, wait, call.services.settings)
    stated = stated_seconds(duration, server.flavor, server.time_limit_seconds)
    spec, action = next_spec(call, server, spec_with(spec, server.flavor)), resolve(RUN_JOB, server)
    with call.services.database.read() as conn:
        admission.reserve_quota(conn, call.services.quotas, call.context, server, action.needs.quota, spec)
    require_fit(call, server, action, replace(spec, stated_seconds=stated), may_wait=wait_seconds > 0)
    return server, spec, wait_seconds, stated


# A running server


def _submit_through_ssh(call: Call, seen: Server, body: Submission) -> str:
    context = call.context

    def write(conn: Connection) -> None:
        server, *_ = admit(call, conn, seen.uuid, RUN_JOB_THROUGH_SSH)
        actions.start(conn, server.uuid, ACTION, context.request_id, user_id=context.user, project_id=context.project)
        actions.finish(conn, server.uuid, context.request_id)
        waiting.granted_seconds(conn, server.flavor, body.wait, call.services.settings)  # only checks it
        if body.duration is not None:
            server_durations.shorter_turn(call, conn, server, body.duration)  # the host applies it once the job runs
        seconds = None if body.duration is None else parse_stated(body.duration)
        jobs.submit_through_ssh(conn, call.context, server, body.content(), seconds)

    call.services.database.write(write)
    try:
        return str(call_agent(call, seen, "job_script", {"server_uuid": seen.uuid})["script"])
    except JetbridgeError:
        call.services.database.write(lambda conn: jobs.withdraw(conn, call.context, seen.uuid))
        raise


# A server that waits


def _take_place(call: Call, conn: Connection, uuid: str, body: Submission) -> bool:
    """Give the job to the server's waiting request, in place of any queued job. Return False if it has neither."""
    queue.lock(conn)  # no request gets a host meanwhile
    seen = find(call, uuid, conn)
    if not seen.has_open_job and seen.task_state is None:
        return False
    server, _, facts = admit(call, conn, uuid, REPLACE_JOB)
    if (request_id := _request_for_job(conn, facts)) is None:
        return False
    _require_same_place(call, conn, facts, request_id, body)
    if body.duration is not None and holds_gpus(server):
        server_durations.shorten_for_start(call, conn, server, body.duration)
    elif body.duration is not None:
        server_durations.change_requested(call, conn, facts, body.duration)
    jobs.give_to_request(conn, server, request_id, body.content())
    return True


def _request_for_job(conn: Connection, facts: Facts) -> str | None:
    """Return the request that will run the job. One without a job must have no host yet, which could miss the change."""
    server = facts.server
    if server.job is not None and server.job.is_open:
        return server.job.request_id
    if len(facts.unfinished) != 1:
        return None
    (request,) = facts.unfinished
    can_take = server_durations.asks_for_turn(request) and server_durations.waits_for_host(conn, server, request)
    return request.fields.request_id if can_take else None


def _require_same_place(call: Call, conn: Connection, facts: Facts, request_id: str, body: Submission) -> None:
    """Refuse a ``wait`` or a ``stay`` that the waiting request cannot take on."""
    server, settings = facts.server, call.services.settings
    seconds = waiting.granted_seconds(conn, server.flavor, body.wait, settings)
    start = _operation_of(facts, request_id)
    if start is None or holds_gpus(server):
        return
    present_wait = start.fields.wait_seconds or waiting.granted_seconds(conn, server.flavor, None, settings)
    has_other_wait = body.wait is not None and seconds != present_wait
    if has_other_wait or (body.stay and not _stays(start)):
        raise Conflict(
            f"Server {server.display_name} waits with another {'wait' if has_other_wait else 'stay'}."
            " Leave that out to keep its place, or stop the server and submit the job anew."
        ).with_sentence("refused.job_place")


def _operation_of(facts: Facts, request_id: str) -> Operation | None:
    return next((each for each in facts.unfinished if each.fields.request_id == request_id), None)


def _stays(start: Operation) -> bool:
    return turns.searches_host(start) and turns.search_of(start).stay
