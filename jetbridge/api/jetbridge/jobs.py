"""/jetbridge/v1/servers/ID/job: the command that a server runs at its turn, and its result."""

from __future__ import annotations

from fastapi import APIRouter

from jetbridge.api.call import ComputeCall
from jetbridge.api.compute import server_jobs
from jetbridge.api.compute.job_folders import BodyBytes, admit_folder, require_usual_size
from jetbridge.api.compute.server_jobs import Submission
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.compute.servers import find
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import jobs
from jetbridge.errors import NotFound
from jetbridge.model.jobs import job_report
from jetbridge.model.jobs.job import ServerJob
from jetbridge.views.jobs import JobResult, JobView, SubmittedJob

router = APIRouter(prefix=PREFIX)


@router.post("/servers/{key}/job", dependencies=[needs("jetbridge:servers:job:run")], **returns(SubmittedJob, 202))
def submit(key: str, body: Submission, call: ComputeCall, body_bytes: BodyBytes) -> SubmittedJob:
    """Queue a stopped or shelved server. At its turn it runs ``command``, a list of arguments, and is then released.

    Only the server's owner may ask. The job replaces one that has ended. It waits in the queue for as long as is
    allowed, or for ``wait``. ``duration`` limits its turn. ``stay`` forbids a move to another host. With ``replace``,
    it takes the place of a server that waits already, and replaces any queued job.

    A server that runs with its GPUs needs ``through_ssh``. Save the result's ``script`` in the guest's /run, and at once
    run ``sudo sh FILE job-now``. If the guest reports no start within 5 minutes, the job is not run and nothing stops.

    The guest unpacks a ``folder`` to ``name`` in the login user's home, and runs the command there. ``archive`` is a tar
    file of its contents, compressed with gzip to at most 8 MiB, in Base64. The query ``with_folder=true`` allows a body
    of that size, also for ``jetbridge:job`` in a request for a new server. It may have 20,000 entries and 64 MiB
    before compression. A file that an earlier archive brought, and that this one lacks, is moved aside.
    """
    require_usual_size(body_bytes, body.folder)
    server = find_server(call.services, call.context, key)
    admit_folder(call.services, body.folder)
    script = server_jobs.submit(call, server, body)
    return {"job": show(server.uuid, call)["job"], "script": script}


@router.get("/servers/{key}/job", dependencies=[needs("jetbridge:servers:job:show")], **returns(JobResult))
def show(key: str, call: ComputeCall) -> JobResult:
    """Show a server's latest ``job``, with its command and the end of its log. Only the server's project may read it."""
    uuid = find_server(call.services, call.context, key).uuid
    with call.services.database.read() as conn:
        server, texts = find(call, uuid, conn), jobs.texts(conn, uuid)
        folder = jobs.folder_summary(conn, uuid)
    if server.job is None or texts is None:
        raise NotFound(f"Server {server.display_name} has had no job.")
    return {
        "job": {
            **job_view(server.job),
            "command": texts.command,
            "folder": {"name": folder[0], "sha256": folder[1]} if folder else None,
            "log": texts.log,
            "log_path": job_report.GUEST_LOG,
            "grace_seconds": min(job_report.SAVE_SECONDS, call.services.settings.queue_grace_seconds),
        }
    }


def job_view(job: ServerJob) -> JobView:
    return {
        "id": job.id,
        "state": job.state.value,
        "ended": job.has_ended,
        "holds_server": job.is_open,
        "exit_code": job.exit_code,
        "cause": job.cause if job.has_ended else None,
        "message": job.sentence.text(),
        "submitted_at": timestamp(job.submitted_at),
        "started_at": timestamp(job.started_at),
        "ended_at": timestamp(job.ended_at),
    }
