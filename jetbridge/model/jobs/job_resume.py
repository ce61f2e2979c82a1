"""Decides whether an interrupted job goes on at its server's next turn. Pure."""

from __future__ import annotations

from dataclasses import replace

from jetbridge import limits
from jetbridge.model.jobs.job import PLANNED_ENDS, Cause, JobState, ServerJob


def will_resume(job: ServerJob) -> bool:
    """Return whether a job that has lost its turn is queued again, once its server has been released."""
    is_interrupted = job.is_open and job.is_unfinished and job.cause in PLANNED_ENDS
    return job.resume and is_interrupted and (_gave_back_loan(job) or job.attempts < limits.JOB_ATTEMPTS.maximum)


def _gave_back_loan(job: ServerJob) -> bool:
    """Such a turn uses no attempt."""
    return job.is_borrowing and job.cause == Cause.PREEMPTION


def resumed(job: ServerJob, request_id: str) -> ServerJob:
    """Return the job as it waits for its next turn, which this request asks for."""
    return replace(
        job,
        request_id=request_id,
        state=JobState.QUEUED,
        turn=job.turn + 1,
        attempts=job.attempts if _gave_back_loan(job) else job.attempts + 1,
        ran_before=job.started_at is not None,
        interrupted_by=job.cause,
        cause=None,
        ended_at=None,
        through_ssh=False,
        turn_seconds=None,
        host_boot_id=None,
        is_borrowing=False,
    )


def as_shown(job: ServerJob) -> ServerJob:
    """Return the job as its readers see it. One that resumes never appears to have ended between two turns."""
    return resumed(job, job.request_id) if will_resume(job) else job


def may_resume(job: ServerJob | None) -> bool:
    """Return whether the end of the present turn would only interrupt the job."""
    return job is not None and job.is_open and job.resume and job.attempts < limits.JOB_ATTEMPTS.maximum
