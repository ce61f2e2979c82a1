"""A server's latest job."""

from typing_extensions import TypedDict

from jetbridge.views.states import JobStateName


class JobView(TypedDict):
    id: str
    state: JobStateName
    ended: bool
    holds_server: bool
    """True until the job has ended and its server has been stopped. Only then can the next job be submitted."""
    exit_code: int | None
    cause: str | None
    """The code of the reason why it was interrupted or not run, or ``disk-full`` if it exited on a full disk."""
    message: str
    submitted_at: str | None
    started_at: str | None
    ended_at: str | None


class JobFolderView(TypedDict):
    name: str
    sha256: str
    """The hash of its archive."""


class JobDetail(JobView):
    """A job with the fields that only its project sees."""

    command: list[str]
    folder: JobFolderView | None
    """The folder that it brings along. The service erases that when the job ends."""
    log: str | None
    """The last 16 KiB of its output, without control characters. The guest sends them when the job ends, unless it crashes."""
    log_path: str
    """The whole log in the guest."""
    grace_seconds: int
    """The time between SIGTERM and the job's forced end."""


class JobResult(TypedDict):
    job: JobDetail


class SubmittedJob(JobResult):
    script: str | None
    """The shell program that starts a job ``through_ssh``."""
