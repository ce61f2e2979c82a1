"""`jetbridge logs --follow`: waits for a job, and prints its output as it comes through SSH.

The server stops seconds after its job, and SSH may fail. So what has not arrived is taken from the service's copy.
"""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING

import typer

from jetbridge.cli.member import job_result
from jetbridge.cli.member.guest_program import GuestProgram
from jetbridge.cli.member.log_stream import GAP, LogStream
from jetbridge.cli.shared import watch
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.output import cell, warn
from jetbridge.model.jobs.job_report import GUEST_LOG, run_id

if TYPE_CHECKING:
    from jetbridge.cli.shared.service import Service
    from jetbridge.client.api import Client
    from jetbridge.views.jobs import JobDetail, JobView

HEADER = b"jetbridge-log "
"""As in follow-job.sh."""
MAX_FAILED_LOGINS = 3


class Follower:
    def __init__(self, service: Service, uuid: str, job_id: str) -> None:
        self._service, self._uuid, self._job_id = service, uuid, job_id
        self._stream = LogStream(is_terminal=sys.stdout.isatty())
        self._offset: int | None = None
        self._failed_logins = 0
        self._is_complete = False
        self._turn = 0

    def read_guest(self, job: JobView) -> None:
        """Print the running job's log until its turn ends or SSH fails. A later call goes on at the same byte."""
        if job["turn"] != self._turn:
            self._turn, self._failed_logins, self._is_complete = job["turn"], 0, False
        if self._is_complete or self._failed_logins >= MAX_FAILED_LOGINS:
            return
        self._failed_logins += 1
        try:
            problem = self._read()
        except CliError as error:
            problem = cell(error.message)
        self._is_complete = not problem and self._offset is not None
        if self._is_complete:
            _print(self._stream.end())
        elif self._failed_logins == MAX_FAILED_LOGINS:
            warn(f"SSH cannot read the log, so its end is printed after the job: {problem}")

    def _read(self) -> str:
        offset = [] if self._offset is None else [str(self._offset)]
        arguments = [self._job_id, run_id(self._job_id, self._turn), *offset]
        with GuestProgram(self._service, self._uuid, "follow-job.sh", *arguments) as guest:
            guest.send(b"")
            start = guest.line_with(HEADER)
            if start is None or not start.isdigit():
                return guest.finish() or "the login shell did not run the command"
            if self._offset is None and int(start):
                watch.tell(f"The earlier output is in the server's {GUEST_LOG}.")
                _print(GAP)
            self._offset, self._failed_logins = int(start), 0
            while data := guest.read():
                self._offset += len(data)
                _print(self._stream.feed(data))
            return guest.finish()

    def print_rest(self, job: JobDetail) -> None:
        stored = job["log"]
        if not self._is_complete or job["turn"] != self._turn:  # a short last turn can pass between two polls
            _print(self._stream.rest(stored) if stored else self._stream.end())


def follow_and_exit(service: Service, client: Client, uuid: str, key: str, job: JobDetail) -> None:
    follower = Follower(service, uuid, job["id"])
    job = job_result.wait_for_end(client, uuid, key, job, while_running=follower.read_guest, option="--follow")
    follower.print_rest(job)
    job_result.tell_result(job, key)
    raise typer.Exit(job_result.exit_code(job))


def _print(text: str) -> None:
    typer.echo(text, nl=False)
