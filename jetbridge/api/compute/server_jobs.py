"""The ways to give an existing server a job: with a start or an unshelve, through SSH, in its list, or at its place."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from pydantic import StrictBool

from jetbridge import limits
from jetbridge.api.agents import call_agent
from jetbridge.api.call import Call
from jetbridge.api.compute import server_durations, server_turns
from jetbridge.api.compute.fit_check import require_fit
from jetbridge.api.compute.server_requests import NewJob
from jetbridge.api.compute.server_workflows import begin, load_for_workflow, next_spec
from jetbridge.api.compute.servers import admit, find
from jetbridge.api.fields import Line
from jetbridge.db import actions, queue
from jetbridge.db import jobs as job_rows
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, JetbridgeError
from jetbridge.model.admission import Facts, resolve
from jetbridge.model.jobs.job import JobContent, JobTerms, ServerJob
from jetbridge.model.jobs.job_resume import will_resume
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.model.time_limit import format_duration, parse_stated, stated_seconds
from jetbridge.model.turn_rules import spec_with
from jetbridge.model.waiting import longest_wait
from jetbridge.model.workflow import storing
from jetbridge.model.workflow.actions import ADD_JOB, REPLACE_JOB, RUN_JOB, RUN_JOB_AND_KEEP, RUN_JOB_THROUGH_SSH
from jetbridge.steps import admission, jobs, turn_rules, turns, waiting
from jetbridge.steps.stop_warnings import holds_gpus

ACTION = "run_job"
"""The name of a submission without a start in the server's history. Any other job shows there as its start."""


class Submission(NewJob):
    wait: Line | None = None
    duration: Line | None = None
    stay: StrictBool = False
    add: StrictBool = False
    replace: StrictBool = False
    through_ssh: StrictBool = False
    keep: StrictBool = False


class Submitted(NamedTuple):
    """``script`` starts the job, if SSH must do that."""

    number: int
    script: str | None = None


def submit(call: Call, server: Server, body: Submission) -> Submitted:
    content = body.content(_terms(call, server, body))
    if body.through_ssh:
        return _submit_through_ssh(call, server, body, content)
    if joined := _join(call, server, body, content):
        return joined
    try:
        _submit_with_start(call, server, body, content)
    except Conflict:
        if body.add and (joined := _join(call, server, body, content)):  # another submission has come first
            return joined
        raise
    with call.services.database.read() as conn:
        return Submitted(job_rows.number_of_request(conn, server.uuid, call.context.request_id))


def _terms(call: Call, server: Server, body: Submission) -> JobTerms:
    """Return what the job asks for in the turns that the service queues for it. Raises ``Invalid``."""
    if body.keep and body.resume:
        raise Invalid("Invalid keep: a job that resumes gives up the server after each turn. Leave out one of the two.")
    if body.keep and not body.through_ssh:
        raise Invalid("Invalid keep: only a running server has a turn to keep. Start it, and add through_ssh.")
    wait_seconds = None
    if body.wait is not None:
        with call.services.database.read() as conn:
            wait_seconds = waiting.granted_seconds(conn, server.flavor, body.wait, call.services.settings)
    stated = None if body.duration is None else parse_stated(body.duration)
    return JobTerms(body.resume, body.keep, wait_seconds, stated, body.stay)


def _submit_with_start(call: Call, server: Server, body: Submission, content: JobContent) -> None:
    wait = default_wait(call, server) if body.wait is None else body.wait
    if server.vm_state is VmState.ACTIVE and server.footprint is Footprint.WITHOUT_GPUS:
        _check_after_stop(call, server, body, wait)
    with call.services.database.read() as conn:
        admit(call, conn, server.uuid, RUN_JOB)
    if server.vm_state is VmState.SHELVED_OFFLOADED:
        _unshelve(call, server, body, wait, content)
    else:
        server_turns.power(call, server.uuid, RUN_JOB, stay=body.stay, wait=wait, duration=body.duration, job=content)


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


def let_resume(call: Call, uuid: str) -> int:
    """Let the job that waits for the server's turn resume, and return its number. It keeps its code and its place."""

    def write(conn: Connection) -> int:
        queue.lock(conn)  # no request gets a host meanwhile
        server = find(call, uuid, conn)
        if server.job is None or not server.has_queued_job:
            raise Conflict(
                f"Server {server.display_name} is not in the queue for a job. Only the first job of its list can be"
                " made to resume, and only before it starts."
            )
        admit(call, conn, uuid, REPLACE_JOB)
        job_rows.save(conn, uuid, replace(server.job, resume=True))
        return server.job.number

    return call.services.database.write(write)


# A shelved server


def _unshelve(call: Call, seen: Server, body: Submission, wait: str, content: JobContent) -> None:
    if body.stay:
        raise Invalid(
            f"Invalid stay: server {seen.display_name} is shelved, so it has no host to stay on. Leave it out."
        )
    server_turns.take_pending_rules(call, seen.uuid, RUN_JOB, wait, body.duration)
    server, spec, wait_seconds, stated = _plan_unshelve(call, seen.uuid, wait, body.duration)

    def store(conn: Connection) -> None:
        jobs.submit(conn, call.context, admit(call, conn, server.uuid, RUN_JOB)[0], content)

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


def _submit_through_ssh(call: Call, seen: Server, body: Submission, content: JobContent) -> Submitted:
    def write(conn: Connection) -> ServerJob:
        server, *_ = admit(call, conn, seen.uuid, RUN_JOB_AND_KEEP if body.keep else RUN_JOB_THROUGH_SSH)
        _record_action(call, conn, server)
        if body.duration is not None and not holds_gpus(server):
            raise Invalid(f"Invalid duration {body.duration!r}: a server without its GPUs has no turn. Leave it out.")
        if body.duration is not None:
            server_durations.shorter_turn(call, conn, server, body.duration)  # the host applies it once the job runs
        return jobs.submit_through_ssh(conn, call.context, server, content)

    job = call.services.database.write(write)
    try:
        return Submitted(job.number, str(call_agent(call, seen, "job_script", {"server_uuid": seen.uuid})["script"]))
    except JetbridgeError:
        call.services.database.write(lambda conn: jobs.withdraw(conn, call.context, seen.uuid))
        raise


def _record_action(call: Call, conn: Connection, server: Server) -> None:
    """Let a client that has lost the reply find its request."""
    context = call.context
    actions.start(conn, server.uuid, ACTION, context.request_id, user_id=context.user, project_id=context.project)
    actions.finish(conn, server.uuid, context.request_id)


# A server that has a job, or waits


def _join(call: Call, seen: Server, body: Submission, content: JobContent) -> Submitted | None:
    """Put the job into the server's list, or give it to its waiting request. None: it needs a start of its own."""

    if not (body.add or body.replace):
        return None

    def write(conn: Connection) -> ServerJob | None:
        queue.lock(conn)  # no request gets a host meanwhile
        server = find(call, seen.uuid, conn)
        if server.has_open_job:
            return _join_list(call, conn, server, body, content)
        if body.replace and server.task_state is not None:
            return _take_place(call, conn, server.uuid, body, content)
        return None

    job = call.services.database.write(write)
    return Submitted(job.number) if job else None


def _join_list(call: Call, conn: Connection, server: Server, body: Submission, content: JobContent) -> ServerJob | None:
    assert server.job is not None
    if body.replace and server.job.following:
        _admit_to_list(call, conn, server, body)
        return jobs.replace_last(conn, call.context, server, content)
    if body.replace and (server.has_queued_job or not body.add):
        return _take_place(call, conn, server.uuid, body, content)
    return _append(call, conn, server, body, content)


def _admit_to_list(call: Call, conn: Connection, server: Server, body: Submission) -> None:
    admit(call, conn, server.uuid, ADD_JOB)
    at_next_start = turn_rules.with_pending(conn, server)
    stated_seconds(body.duration, at_next_start.flavor, server.time_limit_seconds)
    _record_action(call, conn, server)


def _append(call: Call, conn: Connection, server: Server, body: Submission, content: JobContent) -> ServerJob:
    assert server.job is not None
    _admit_to_list(call, conn, server, body)
    if body.replace and will_resume(server.job):
        raise Conflict(f"The job of server {server.display_name} is between two turns. Retry in a few seconds.")
    require_room_in_list(server)
    return jobs.append(conn, call.context, server, content)


def require_room_in_list(server: Server) -> None:
    limit = limits.JOBS.maximum
    if server.job is not None and server.job.following + 1 >= limit:
        error = Conflict(f"Server {server.display_name} has {limit} jobs that wait or run. Wait for the end of one.")
        raise error.with_sentence("refused.list_full", limit=limit)


def _take_place(call: Call, conn: Connection, uuid: str, body: Submission, content: JobContent) -> ServerJob | None:
    """Give the job to the server's waiting request, in place of any queued job. Return None if it has neither."""
    server, _, facts = admit(call, conn, uuid, REPLACE_JOB)
    if (request_id := _request_for_job(conn, facts)) is None:
        return None
    _require_same_place(call, conn, facts, request_id, body)
    if body.duration is not None and holds_gpus(server):
        server_durations.shorten_for_start(call, conn, server, body.duration)
    elif body.duration is not None:
        server_durations.change_requested(call, conn, facts, body.duration)
    return jobs.give_to_request(conn, server, request_id, content)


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
    start = operation_of(facts, request_id)
    if start is None or holds_gpus(server):
        return
    present_wait = start.fields.wait_seconds or waiting.granted_seconds(conn, server.flavor, None, settings)
    has_other_wait = body.wait is not None and seconds != present_wait
    if has_other_wait or (body.stay and not stays(start)):
        raise Conflict(
            f"Server {server.display_name} waits with another {'wait' if has_other_wait else 'stay'}."
            " Leave that out to keep its place, or stop the server and submit the job anew."
        ).with_sentence("refused.job_place")


def operation_of(facts: Facts, request_id: str) -> Operation | None:
    return next((each for each in facts.unfinished if each.fields.request_id == request_id), None)


def stays(start: Operation) -> bool:
    return turns.searches_host(start) and turns.search_of(start).stay
