"""Submits a job to a server as it is. The service's refusal says whether a running one needs SSH, or a stop."""

from __future__ import annotations

import shlex
import sys
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

import typer

from jetbridge.cli.member import job_result
from jetbridge.cli.member.guest_program import GuestProgram
from jetbridge.cli.shared import own_servers, running_jobs, watch
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.output import cell, warn
from jetbridge.cli.shared.sentences import said
from jetbridge.client.lost_replies import OutcomeUnknown

if TYPE_CHECKING:
    from jetbridge.cli.shared.service import Service
    from jetbridge.client.api import Client
    from jetbridge.model.jobs.job_folder import JobFolder
    from jetbridge.views.jobs import JobDetail
    from jetbridge.views.servers import ServerDetail

READY = b"jetbridge-ready"
"""As in receive-job.sh."""
_ENDS_TOO = "That also ends its notebooks and other programs."
_KEEPS_IT = "With --keep, the server would keep running."
_NO_SCRIPT = "no reply came, so the job does not run. The server keeps running. Submit the job again in 5 minutes."
_TAKES_PLACE = "With --replace, the job runs at that turn, and the server stops after it."


@dataclass(frozen=True)
class Request:
    """``name`` is the server as the user has typed it."""

    name: str
    command: list[str]
    queue: str | None
    duration: str | None
    stay: bool
    replace: bool
    yes: bool
    folder: JobFolder | None
    variables: dict[str, str] = field(repr=False)
    resume: bool
    keep: bool


def submit(service: Service, client: Client, uuid: str, request: Request) -> JobDetail:
    if request.keep:
        return _start_and_keep(service, client, uuid, request)
    open_before = [job["number"] for job in client.jobs.list(uuid) if not job["ended"]] if request.replace else []
    job = _submit(service, client, uuid, request)
    if open_before:
        _tell_of_replaced(client, uuid, open_before)
    return job


def _tell_of_replaced(client: Client, uuid: str, open_before: list[int]) -> None:
    replaced = [job for job in client.jobs.list(uuid) if job["number"] in open_before and job["cause"] == "replaced"]
    if not replaced:
        warn(f"nothing was replaced, because no job waited. Job {open_before[0]} had begun, and was left alone")
    for job in replaced:
        watch.tell(f"This replaces job {job['number']}: {shlex.join(job['command'])[:200]}")


def _submit(service: Service, client: Client, uuid: str, request: Request) -> JobDetail:
    try:
        return _queue(client, uuid, request)
    except CliError as error:
        if not (sentence := error.sentence):
            raise
        if sentence["remedy"] == "run_through_ssh":
            _ask_to_start(client, uuid, request)
            return _start_through_ssh(service, client, uuid, request)
        server = client.servers.show(uuid)
        if sentence["code"] == "refused.job_needs_stop" and _runs_without_gpus(server):
            return _stop_and_queue(client, server, request)
        if sentence["code"] == "refused.waiting" and not request.replace:  # its own advice would cost the place
            error.headline = f"{said(sentence, advice=False)} {_TAKES_PLACE}"
        raise


def _queue(client: Client, uuid: str, request: Request) -> JobDetail:
    return client.jobs.submit(
        uuid,
        request.command,
        wait=request.queue,
        stay=request.stay,
        duration=request.duration,
        replace=request.replace,
        folder=request.folder,
        add=True,
        resume=request.resume,
        variables=request.variables,
    )


def _runs_without_gpus(server: ServerDetail) -> bool:
    return server["vm_state"] == "active" and server["footprint"] == "without_gpus"


def _ask(request: Request, effect: str, question: str) -> None:
    if request.yes:
        return
    if not sys.stdin.isatty():
        raise CliError(f"nothing was changed. {effect} There is no terminal to confirm on, so add --yes")
    watch.tell(effect)
    if not typer.confirm(question, err=True):
        raise CliError("nothing was changed")


def _stop_and_queue(client: Client, server: ServerDetail, request: Request) -> JobDetail:
    effect = f"Server {cell(request.name)} runs without its GPUs, and must stop to wait for them. {_ENDS_TOO}"
    _ask(request, effect, "Stop it, and queue the job?")
    patience = "The server is shutting down. If you press Ctrl-C, repeat this command to submit the job."
    stopped = watch.Watcher(client, server["id"], patience).shut_down(server)
    watch.Watcher(client, server["id"], patience).release(stopped)
    return _queue(client, server["id"], request)


def _start_and_keep(service: Service, client: Client, uuid: str, request: Request) -> JobDetail:
    server, name = client.servers.show(uuid), cell(request.name)
    if running_jobs.has_job(server):
        jobs = own_servers.command_for("jobs", request.name)
        raise CliError(f"--keep needs a server without other jobs, and {name} has one. `{jobs}` shows it")
    if server["vm_state"] != "active":
        start = own_servers.command_for("start", request.name)
        raise CliError(
            f"--keep needs a running server, and {name} is {server['state']}. Leave --keep out, or first run `{start}`"
        )
    return _start_through_ssh(service, client, uuid, request)


def _ask_to_start(client: Client, uuid: str, request: Request) -> None:
    effect = f"Server {cell(request.name)} is running. The job starts now, and the server stops after it. {_ENDS_TOO}"
    if request.resume:
        turn = f"A turn lasts at most {cell(request.duration)}. If it" if request.duration else "If the turn"
        effect += f" {turn} ends first, the job goes on at the next."
    elif request.duration:  # it replaces the present deadline, or is refused
        effect += f" If the job still runs after {cell(request.duration)}, the server is stopped, and keeps its disk."
    elif deadline := own_servers.deadline_remark(client, uuid):
        effect += f" The end of its turn also ends the job: {deadline[0].lower()}{deadline[1:]}"
    _ask(request, effect if request.resume else f"{effect} {_KEEPS_IT}", "Start the job?")


def _start_through_ssh(service: Service, client: Client, uuid: str, request: Request) -> JobDetail:
    """Log in before the job is recorded, so that a missing key or an unfit guest leaves nothing behind."""
    watch.until_reported(client, uuid)
    with GuestProgram(service, uuid, "receive-job.sh") as guest:
        if guest.line_with(READY) is None:
            raise CliError(f"the job was not submitted, and the server keeps running. SSH says: {guest.finish()}")
        try:
            submitted = client.jobs.submit_through_ssh(
                uuid,
                request.command,
                duration=request.duration,
                folder=request.folder,
                resume=request.resume,
                keep=request.keep,
                variables=request.variables,
                wait=request.queue,
                stay=request.stay,
            )
        except OutcomeUnknown as error:  # only the reply has the script that starts the job
            raise CliError(f"{_NO_SCRIPT} The cause: {error.message}", error.code) from None
        guest.send(str(submitted["script"]).encode())
        if problem := guest.finish():
            watch.tell(f"SSH has failed: {problem}")
            watch.tell("Unless the job starts within 5 minutes, it is not run, and the server keeps running.")
    return _until_begun(client, uuid, request.name, submitted["job"])


def _until_begun(client: Client, uuid: str, name: str, submitted: JobDetail) -> JobDetail:
    """Return the job once the service has its guest's report, so that the user can rely on it and leave."""
    for server in watch.views(client, uuid):
        job = server["job"]
        if job is None or job["id"] != submitted["id"] or job["state"] != "starting":
            break
    return job_result.job_of(client, uuid, name, submitted["number"])
