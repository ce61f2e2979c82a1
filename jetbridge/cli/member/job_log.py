"""Reads a job's log in the guest through SSH. The service has it only once the guest has reported the job's end."""

from __future__ import annotations

import shlex
from contextlib import suppress
from typing import TYPE_CHECKING

from jetbridge.cli.member import job_result
from jetbridge.cli.member.tunnels import ssh_command
from jetbridge.cli.shared import watch
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.output import cell
from jetbridge.cli.shared.own_servers import command_for
from jetbridge.model.jobs.job_report import GUEST_LOGS, LOG_BYTES, log_text

if TYPE_CHECKING:
    from jetbridge.cli.shared.service import Service
    from jetbridge.client.api import Client
    from jetbridge.views.jobs import JobDetail


def with_guests_log(service: Service, client: Client, uuid: str, key: str, job: JobDetail) -> JobDetail:
    """Return the job, with the log from its guest if the service lacks it and the guest runs."""
    if job["state"] != "running" and not _is_back_after_crash(client, uuid, job):
        return job
    try:
        return {**job, "log": _read(service, uuid, job["id"])}
    except CliError as error:
        if job["ended"]:
            watch.tell(f"SSH could not read the log: {error}")
            return job
        job = job_result.job_of(client, uuid, key, job["number"])
        if job["ended"]:
            return job
        error.headline = (
            f"The job runs, but SSH could not read its log. `{command_for('logs', key)} --wait` needs no SSH."
        )
        raise


def _is_back_after_crash(client: Client, uuid: str, job: JobDetail) -> bool:
    if not job_result.has_unsent_log(job) or job["holds_server"]:
        return False
    return client.servers.show(uuid)["vm_state"] == "active"


def _read(service: Service, uuid: str, job_id: str) -> str:
    """Return the log's end, which is empty if the job has not begun. The limit also holds for a guest that sends more."""
    import subprocess

    from jetbridge.virt.in_guest.shell import source

    argv, environment, _ = ssh_command(service, uuid)
    path = shlex.quote(f"{GUEST_LOGS}/{job_id}.log")
    # The program is sent along, because a guest that an earlier release has started lacks it.
    line = f"test ! -e {path} || python3 -I - {path} {LOG_BYTES} || tail -c {LOG_BYTES} {path}"
    command = [*argv, "-T", "-o", "LogLevel=ERROR", line]
    with subprocess.Popen(
        command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
    ) as ssh:
        assert ssh.stdin is not None
        assert ssh.stdout is not None
        with suppress(OSError), ssh.stdin:  # ssh has ended already, and its output says why
            ssh.stdin.write(source("job_log_end.py").encode())
        output = ssh.stdout.read(2 * LOG_BYTES)
        if len(output) == 2 * LOG_BYTES:
            ssh.kill()
    if ssh.returncode:
        raise CliError(cell(log_text(output[-500:]).strip()))
    return log_text(output)
