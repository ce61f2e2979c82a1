"""The command that a server runs at its turn."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from jetbridge.client.lost_replies import AcceptedWithoutReply
from jetbridge.client.resources import V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.model.jobs.job_folder import JobFolder
    from jetbridge.views.jobs import JobDetail, SubmittedJob


class Jobs(Resource):
    def submit(
        self,
        uuid: str,
        command: Sequence[str],
        *,
        wait: str | None = None,
        stay: bool = False,
        duration: str | None = None,
        replace: bool = False,
        folder: JobFolder | None = None,
    ) -> JobDetail:
        """Queue a stopped or shelved server, which runs the command at its turn and then stops.

        ``command`` is a list of arguments. ``wait`` shortens its time in the queue, and ``stay`` forbids a move.
        ``duration`` is how long its turn lasts at most. With ``replace``, it takes the place of a queued job.
        The job runs in a copy of ``folder``, which ``jetbridge.client.job_folder.pack`` makes.
        """
        try:
            return self._post(uuid, command, folder, wait=wait, stay=stay, duration=duration, replace=replace)["job"]
        except AcceptedWithoutReply:
            if job := self.show(uuid):
                return job
            raise

    def submit_through_ssh(
        self, uuid: str, command: Sequence[str], *, duration: str | None = None, folder: JobFolder | None = None
    ) -> SubmittedJob:
        """Record a job for a server that runs with its GPUs. The caller then runs the result's ``script`` in the guest."""
        return self._post(uuid, command, folder, duration=duration, through_ssh=True)

    def _post(self, uuid: str, command: Sequence[str], folder: JobFolder | None, **options: object) -> SubmittedJob:
        fields, query = job_request(command, folder)
        result: SubmittedJob = self._session.post(_path(uuid), fields | options, query=query)
        return result

    def show(self, uuid: str) -> JobDetail | None:
        """Return the server's latest job, with its command and the end of its log."""
        job: JobDetail | None = self._session.get_or_none(_path(uuid), "job")
        return job


def job_request(command: Sequence[str], folder: JobFolder | None) -> tuple[dict[str, object], dict[str, str]]:
    """Return a job's fields, and the query that lets a request have their size."""
    if folder is None:
        return {"command": command}, {}
    return {"command": command, "folder": {"name": folder.name, "archive": folder.archive}}, {"with_folder": "true"}


def _path(uuid: str) -> str:
    return f"{V1}/servers/{segment(uuid)}/job"
