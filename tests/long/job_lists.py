"""Checks each server's history of jobs against the boots that the simulated hypervisors have seen.

A job that asks to resume says so in its command, so these checks do not rely on the service's record of that.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from dataclasses import dataclass
from itertools import pairwise

from tests.long.cloud import USERS, TeamCloud
from tests.system.support.jobs import job_path, split_run

RESUMES = "--resumes"
_ROWS = """
SELECT i.uuid, i.project_id, group_concat(j.job) FROM instances i LEFT JOIN server_jobs j ON j.instance_uuid = i.uuid
WHERE i.deleted = 0 GROUP BY i.uuid ORDER BY i.id
"""
_PLANNED_ENDS = """
SELECT id FROM instance_actions a WHERE instance_uuid = :uuid AND id > :after AND action IN ('stop', 'release') AND (
    user_id IN ('time-limit', 'reservation', 'preemption') OR EXISTS (
        SELECT 1 FROM builds b WHERE b.instance_uuid = :uuid AND json_extract(b.details, '$.parent') IS NOT NULL
            AND json_extract(b.details, '$.context.request_id') = a.request_id
    )
) ORDER BY id
"""
"""A stated duration ends as a time limit. Only a drain's release has a parent."""


@dataclass
class Boot:
    """``earlier_action`` is the ID of an action that came before it. A ``batch`` has no order across hosts."""

    job: str
    turn: int
    host: str
    batch: int
    earlier_action: int
    host_restarted: bool = False


class Histories:
    def __init__(self, cloud: TeamCloud, counts: Counter[str]) -> None:
        self._cloud, self._counts = cloud, counts
        self._batch = self._newest_action = 0
        self._restores = (0, 0)
        self._forget()

    def _forget(self) -> None:
        self._boots: dict[str, list[Boot]] = defaultdict(list)
        self._known: dict[str, dict[str, dict]] = defaultdict(dict)
        self._checked: dict[str, object] = {}

    def record_boot(self, server: str, host: str, run: str) -> None:
        self._boots[server].append(Boot(*split_run(run), host, self._batch, self._newest_action))

    def record_restart(self, host: str) -> None:
        for boots in self._boots.values():
            if boots and boots[-1].host == host:
                boots[-1].host_restarted = True

    def end_batch(self) -> None:
        """Call this after reading all journals."""
        self._batch += 1
        [(self._newest_action,)] = self._cloud.sql("SELECT coalesce(max(id), 0) FROM instance_actions")

    def of_server(self, uuid: str, user: str) -> list[dict]:
        return self._cloud.get(f"{job_path(uuid)}s", user)["jobs"]

    def check(self) -> None:
        """The cloud must be quiet. The stored rows only tell which histories must be read again."""
        restores = self._counts["restored"], self._counts["restored from the night"]
        is_restored, self._restores = restores != self._restores, restores
        if is_restored:
            self._forget()
        for uuid, project, rows in self._cloud.sql(_ROWS):
            state = rows, len(self._boots[uuid])
            if self._checked.get(uuid, (None, 0)) == state:
                continue
            self._checked[uuid] = state
            jobs = self.of_server(uuid, USERS[project])
            if is_restored:
                assert not any(job["holds_server"] for job in jobs), f"a restore has left a list: {jobs}"
                self._counts["jobs ended by a restore"] += sum(job["state"] == "unknown" for job in jobs)
            self._check_results(uuid, jobs)
            self._check_boots(uuid, {job["id"]: job for job in jobs})

    def _check_results(self, uuid: str, jobs: list[dict]) -> None:
        known, listed = self._known[uuid], {job["id"]: job for job in jobs}
        for job_id, before in known.items():
            assert job_id in listed, f"a job has left the history: {before}"
            if before["ended"]:
                assert _result(listed[job_id]) == _result(before), f"{before} has become {listed[job_id]}"
        for job in jobs:
            was_open = job["id"] not in known or not known[job["id"]]["ended"]
            self._counts["results in a history"] += job["ended"] and was_open
        known.update(listed)

    def _check_boots(self, uuid: str, jobs: dict[str, dict]) -> None:
        boots = [boot for boot in self._boots[uuid] if boot.job in jobs]  # a restore may have forgotten others
        for boot in boots:
            number = jobs[boot.job]["number"]
            waiting = [job for job in jobs.values() if job["number"] < number and not job["ended"]]
            assert not waiting, f"job {number} has overtaken {waiting}"

        def place(boot: Boot) -> tuple[int, int]:
            return jobs[boot.job]["number"], boot.turn

        for position, boot in enumerate(boots):
            earlier = [other for other in boots[:position] if other.batch < boot.batch or other.host == boot.host]
            assert all(place(other) < place(boot) for other in earlier), f"{uuid} has run out of order: {boots}"
        self._check_resumes(uuid, sorted(boots, key=place), jobs)

    def _check_resumes(self, uuid: str, boots: list[Boot], jobs: dict[str, dict]) -> None:
        """Each further boot with a job needs a planned end of its own, after the boot before it."""
        used = 0
        for before, boot in pairwise(boots):
            if boot.job != before.job:
                continue
            assert RESUMES in jobs[boot.job]["command"], f"{jobs[boot.job]} has run twice"
            if not before.host_restarted:
                ends = self._cloud.sql(_PLANNED_ENDS, uuid=uuid, after=max(used, before.earlier_action))
                assert ends, f"{jobs[boot.job]} has resumed in turn {boot.turn} without a planned end"
                (used,) = ends[0]


def _result(job: dict) -> tuple:
    return job["state"], job["exit_code"], job["cause"], job["ended_at"]
