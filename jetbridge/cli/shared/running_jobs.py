"""Says that a command would end a job, before the command changes anything."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, NamedTuple

from jetbridge.cli.shared.output import cell, warn
from jetbridge.cli.shared.times import local_time

if TYPE_CHECKING:
    from jetbridge.views.servers import ServerView


class JobEffect(NamedTuple):
    """What a command does to a job that runs, and to one that waits for its turn. None leaves such a job alone."""

    running: str | None = None
    waiting: str | None = None


ENDS = JobEffect("This interrupts it", "This cancels it")
NO_EFFECT = JobEffect()


def has_job(server: ServerView) -> bool:
    """Return whether the server has a job that waits or runs."""
    job = server["job"]
    return job is not None and not job["ended"]


def announce(servers: Iterable[ServerView], effect: JobEffect = ENDS) -> bool:
    """Name the servers' jobs that the command would end. Return whether one of those runs, and so can lose work."""
    any_runs = False
    for server in servers:
        job, name = server["job"], cell(server["name"])
        if job is None or job["ended"]:
            continue
        if job["state"] == "queued" and effect.waiting:
            warn(f"server {name} has a job that waits for its turn. {effect.waiting}")
        elif job["state"] != "queued" and effect.running:
            any_runs = True
            since = f", which began at {local_time(job['started_at'])}" if job["started_at"] else ""
            warn(f"server {name} runs a job{since}. {effect.running}")
    return any_runs
