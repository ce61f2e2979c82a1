"""Checks a job's command, and follows a submitted job to its end. `run` and `launch` share this."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared import watch
from jetbridge.cli.shared.failures import NOT_FOUND, USAGE, CliError
from jetbridge.cli.shared.output import cell, print_json
from jetbridge.cli.shared.own_servers import command_for
from jetbridge.cli.shared.sentences import is_waiting, while_waiting
from jetbridge.client.lost_replies import OutcomeUnknown
from jetbridge.client.polling import LongOutage
from jetbridge.client.waiting import BOOTING

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.jobs import JobDetail
    from jetbridge.views.servers import ServerView
    from jetbridge.views.states import JobStateName

NO_EXIT_CODE = 125
"""For a job that was refused, interrupted or not run. `docker run` and `timeout` also use it for a failure of their own."""
OUTCOME_UNKNOWN = 124
"""For a job that may go on, because the service has stopped answering. `timeout` also uses it when it gives up."""

Wait = Annotated[
    bool, typer.Option("--wait", help="Wait for the job, print the end of its log, and exit with its code.")
]

_SHELL_LINE = re.compile(r"\w+=|[^/]*\s|~|.*\s[-&|>]")
_WINDOWS_PATH = re.compile(r"(^|=|^-\w)[A-Z]:[/\\]")
_NO_CONVERSION = ("MSYS_NO_PATHCONV", "MSYS2_ARG_CONV_EXCL")


def check_command(command: Sequence[str]) -> None:
    """Refuse a line for a shell in place of a program. It would fail only at its turn, perhaps hours later."""
    if not command[0]:
        raise CliError("the job's program is empty. Name it after --, as in `-- python train.py`", USAGE)
    if command[0].startswith("-"):
        raise CliError(f"{command[0]!r} is not a program's name. Write Jetbridge's own options before --", USAGE)
    _check_converted_paths(command)
    if _SHELL_LINE.match(command[0]):
        line = " ".join([command[0], *map(shlex.quote, command[1:])])
        raise CliError(
            f"{command[0]!r} is not a program's name, and no shell splits or expands a job's arguments."
            f" For a shell, write: -- bash -c {cell(shlex.quote(line))}",
            USAGE,
        )


def _check_converted_paths(command: Sequence[str]) -> None:
    """Git Bash replaces an argument such as /opt/train.sh with a path below its own folder, before Python sees it."""
    converts = "MSYSTEM" in os.environ and os.environ.keys().isdisjoint(_NO_CONVERSION)
    for argument in command if converts else command[:1]:
        if _WINDOWS_PATH.search(argument):
            raise CliError(
                f"{argument!r} is a path of Windows, which the server does not have. Git Bash makes one of each path"
                " that begins with /. To prevent that, write MSYS_NO_PATHCONV=1 in front of `jetbridge`, or in MSYS2"
                " MSYS2_ARG_CONV_EXCL='*'",
                USAGE,
            )


@contextmanager
def own_failures_apart(wait: bool) -> Iterator[None]:
    """With --wait, a script takes the exit code for the job's. So only a wrong command line keeps its usual code."""
    try:
        yield
    except CliError as error:
        if wait and error.code != USAGE:
            error.code = OUTCOME_UNKNOWN if isinstance(error, (OutcomeUnknown, LongOutage)) else NO_EXIT_CODE
        raise


def job_of(client: Client, uuid: str, key: str) -> JobDetail:
    job = client.jobs.show(uuid)
    if job is None:
        raise CliError(f"server {cell(key)} has no job. `{command_for('run', key)} -- COMMAND` submits one", NOT_FOUND)
    return job


def report_submitted(client: Client, uuid: str, key: str, job: JobDetail, *, wait: bool, as_json: bool) -> None:
    if wait or job["state"] == "not_run":
        wait_and_exit(client, uuid, key, job["id"], as_json=as_json)
    elif as_json:
        print_json(job)
    else:
        if job["started_at"]:
            typer.echo(f"The job has started, and you can log out. Server {cell(key)} stops after it.")
        else:
            typer.echo(f"The job is submitted. Server {cell(key)} runs it at its turn, and then stops.")
        typer.echo(f"  State:   jetbridge list\n  Output:  {command_for('logs', key)} --follow")
        typer.echo(f"  Cancel:  {command_for('stop', key)}")


def wait_and_exit(client: Client, uuid: str, key: str, job_id: str, *, as_json: bool) -> None:
    job = wait_for_end(client, uuid, key, job_id)
    print_result(job, key, as_json=as_json)
    raise typer.Exit(exit_code(job))


def exit_code(job: JobDetail) -> int:
    return NO_EXIT_CODE if job["exit_code"] is None else job["exit_code"]


def wait_for_end(
    client: Client,
    uuid: str,
    key: str,
    job_id: str,
    while_running: Callable[[], None] = lambda: None,
    option: str = "--wait",
) -> JobDetail:
    """Return the ended job. ``while_running`` is called after each poll that finds it running.

    ``option`` is the option of `jetbridge logs` that resumes this wait after Ctrl-C.
    """
    try:
        _until_ended(client, uuid, job_id, while_running)
    except KeyboardInterrupt:
        typer.echo(err=True)
        again, stop = command_for("logs", key), command_for("stop", key)
        watch.tell(f"The job goes on. `{again} {option}` waits again, and `{stop}` cancels it.")
        raise
    except CliError as error:
        if error.code != NOT_FOUND:
            raise
        # The API answers the same for a server of another project.
        raise CliError(
            f"server {cell(key)} is no longer in your project. Either it was deleted with its job, or an admin has"
            " moved you to another project, and the job goes on. `jetbridge whoami` shows your project",
            NO_EXIT_CODE,
        ) from None
    job = job_of(client, uuid, key)
    if job["id"] != job_id:
        raise CliError(
            "a newer job has replaced this one. If this one has run, `jetbridge notices` has its result", NO_EXIT_CODE
        )
    return job


def has_unsent_log(job: JobDetail) -> bool:
    """Return whether the job may have run, and its guest has not reported its end."""
    unreported: tuple[JobStateName, ...] = ("interrupted", "unknown")
    return job["log"] is None and job["state"] in unreported


def print_result(job: JobDetail, key: str, *, as_json: bool) -> None:
    """Only the log goes to standard output."""
    if as_json:
        print_json(job)
        return
    if job["log"]:
        typer.echo(job["log"].removesuffix("\n"))
    tell_result(job, key)


def tell_result(job: JobDetail, key: str) -> None:
    watch.tell(job["message"])
    if has_unsent_log(job):
        watch.tell(
            f"The guest did not send the log, which is {job['log_path']} in the server. `{command_for('logs', key)}`"
            f" reads it while the server runs, as after `{command_for('start', key)} --without-gpus`."
        )


def _until_ended(client: Client, uuid: str, job_id: str, while_running: Callable[[], None]) -> None:
    """Also wait for the stop that follows the job, so that a script can submit the next one."""
    told = None
    for server in watch.views(client, uuid):
        job = server["job"]
        if job is None or job["id"] != job_id or not job["holds_server"]:
            return
        if job["ended"] and server["vm_state"] == "error" and server["task_state"] is None:  # the stop has failed
            return
        step, text = _progress(server, "The job has ended, and its server stops." if job["ended"] else job["message"])
        if step != told:
            told = step
            watch.tell(text)
        if job["state"] == "running":
            while_running()


def _progress(server: ServerView, message: str) -> tuple[object, str]:
    """Return what identifies the present step, and its text."""
    if is_waiting(server) and (sentence := server["sentence"]):
        return while_waiting(sentence)
    if server["job"] and server["job"]["state"] == "queued":  # before the queue, or after it
        message = "The server's start is being prepared."
    elif server["readiness"]["state"] in BOOTING:
        message = server["readiness"]["message"]
    return message, message
