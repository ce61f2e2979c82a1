"""Compares the CPU time of `list`, `jobs SERVER` and a hand-over with one job and with 100 on each of 40 servers.

    python -m benchmarks.job_lists

The two labs are those of ``lab_costs``, measured in the same way. One member owns all servers, of which 16 run and 24
wait. A hand-over lasts from a guest's result until the next server's job runs. With a list, it includes the first
server's return to the queue.
"""

from __future__ import annotations

import argparse
import sqlite3
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack, closing
from functools import partial
from pathlib import Path

from benchmarks.busy_lab import COMPUTE, MEMBER, OURS, UNIT, Lab, write_config
from benchmarks.lab_costs import command_seconds, service_seconds
from benchmarks.measure import report
from benchmarks.running import GPUS, HERE, all_in_one
from jetbridge import limits
from jetbridge.db import servers
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.model.context import RequestContext
from jetbridge.model.jobs.job import JobContent
from jetbridge.steps import jobs
from jetbridge.virt.folders import CONSOLE_LOG
from tests.system.support.jobs import print_result

JOBS = (1, limits.JOBS.maximum)
HOSTS = 2
COMMAND = ["sleep", "infinity", "--learning-rate", "0.001", "--output", "results/run"]
_RUNNING = "SELECT uuid, json_extract(job, '$.id') FROM instances WHERE json_extract(job, '$.state') = 'running'"
_BUSY = "SELECT 1 FROM builds WHERE state IN ('queued', 'running')"


class ListLab(Lab):
    def fill_with_jobs(self, count: int) -> None:
        self._wait(lambda: not self.send("GET", f"{OURS}/status")["hosts"]["not_reported"])
        self._add_flavor(1)
        for number in range(UNIT):
            server = {"name": f"job{number}", "flavorRef": "gpu1", "imageRef": self._image, "networks": "none"}
            body = {"server": server, "jetbridge:job": {"command": COMMAND}}
            uuid = self.send("POST", f"{COMPUTE}/servers", body, MEMBER)["server"]["id"]
            with closing(Database(f"sqlite:///{self._database}")) as database:  # 4,000 requests would take minutes
                database.write(partial(_append_jobs, uuid, count - 1))
        self._wait(self._is_full)

    @property
    def _database(self) -> Path:
        return self.folder / "state/jetbridge.sqlite3"

    def _rows(self, query: str) -> list[tuple[str, ...]]:
        """Read the database, because requests would count as the service's work."""
        with closing(sqlite3.connect(self._database)) as conn:
            return conn.execute(query).fetchall()

    def _is_full(self) -> bool:
        return len(self._rows(_RUNNING)) == HOSTS * GPUS and not self._rows(_BUSY)

    def hand_over_seconds(self) -> float:
        uuid, job_id = self._rows(_RUNNING)[0]
        (console,) = (path for path in self.folder.rglob(CONSOLE_LOG) if job_id in path.read_text())
        before = service_seconds(self)
        print_result(console, job_id, "exited 0")
        while (uuid, job_id) in self._rows(_RUNNING) or not self._is_full():
            time.sleep(0.1)
        return service_seconds(self) - before


def _append_jobs(uuid: str, count: int, conn: Connection) -> None:
    for _ in range(count):
        server = servers.get(conn, uuid)
        context = RequestContext(server.user_id, server.project_id, frozenset({"member"}), "req-benchmark")
        jobs.append(conn, context, server, JobContent(COMMAND))


def start_lab(stack: ExitStack, folder: Path, count: int) -> ListLab:
    folder.mkdir()
    service = stack.enter_context(all_in_one(HOSTS, "alias", kept=folder, config_file=write_config(folder, 1)))
    lab = stack.enter_context(closing(ListLab(service, folder, 1)))
    lab.fill_with_jobs(count)
    return lab


def compare(measure: Callable[[ListLab], float], labs: list[ListLab], runs: int) -> dict[str, float]:
    rounds = [list(map(measure, labs)) for _ in range(runs)]
    one, many = (1000 * min(seconds) for seconds in zip(*rounds, strict=True))
    return {"one_job_ms": round(one), "full_list_ms": round(many), "ratio": round(many / one, 2)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--runs", type=int, default=5, choices=range(1, 21), metavar="1..20")
    runs = parser.parse_args().runs
    cases: dict[str, Callable[[ListLab], float]] = {
        "list": partial(command_seconds, "list", MEMBER, HERE, values={}),
        "jobs SERVER": partial(command_seconds, "jobs job0", MEMBER, HERE, values={}),
        "hand-over": ListLab.hand_over_seconds,
    }
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        labs = [start_lab(stack, folder / str(count), count) for count in JOBS]
        figures = {name: compare(measure, labs, runs) for name, measure in cases.items()}
    report({"servers": UNIT, "jobs": JOBS, **figures})


if __name__ == "__main__":
    main()
