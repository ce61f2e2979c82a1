"""Starts separate services on a temporary PostgreSQL and RabbitMQ."""

from __future__ import annotations

import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import IO

from benchmarks.running import HERE, Service, children_of, fleet
from tests.servers.databases import Postgres
from tests.servers.rabbitmq import RabbitNode

JETBRIDGE = [sys.executable, "-m", "jetbridge.cli.main"]
STOP_SECONDS = 90


@contextmanager
def separate_services(hosts: int, mode: str, folder: Path | None = None) -> Iterator[Service]:
    """Run one each of Placement, API, conductor, scheduler and compute.

    The compute service has all hosts. The CPU time of the database and RabbitMQ is not counted.
    ``folder`` receives their jetbridge.conf and state.
    """
    with tempfile.TemporaryDirectory() as name, ExitStack() as ends:
        folder = folder or Path(name)
        database = Postgres()
        ends.callback(database.close)
        rabbit = RabbitNode()
        ends.callback(rabbit.close)
        rabbit.start()
        (folder / "fleet.yaml").write_text(fleet(hosts, mode))
        processes: dict[str, subprocess.Popen[str]] = {}
        ends.callback(_stop, processes)
        start = time.monotonic()
        state = ["--state-dir", str(folder / "state")]

        def begin(role: str, *options: str) -> None:
            processes[role] = subprocess.Popen(
                [*JETBRIDGE, role, *options, *state], stdout=subprocess.PIPE, text=True, cwd=HERE
            )

        begin("placement", "--port", "0")
        config = folder / "jetbridge.conf"
        config.write_text(
            f"[DEFAULT]\ntransport_url = {rabbit.url}\n[database]\nconnection = {database.new_database()}\n"
            f"[placement]\nendpoint_override = {_ready(processes['placement'])}\n"
            "[hosts]\nlisten = 127.0.0.1\nport = 0\n"
        )
        common = ["--config-file", str(config), "--fleet", str(folder / "fleet.yaml")]
        subprocess.run([*JETBRIDGE, "db", "upgrade", "--config-file", str(config), *state], check=True, cwd=HERE)
        begin("api", "--port", "0", *common)
        for role in ("conductor", "scheduler", "compute"):
            begin(role, *common)
        for role in ("conductor", "scheduler", "compute"):
            _ready(processes[role])
        url = _ready(processes["api"])
        pids = {role: process.pid for role, process in processes.items()}
        [pids["placement"]] = children_of(pids["placement"])  # measure the worker, not its supervisor
        yield Service(url, time.monotonic() - start, pids)


def _ready(process: subprocess.Popen[str]) -> str:
    """Wait for the process's ready line and return its last word."""
    words = _line(process.stdout).split()
    if words[:1] != ["ready"]:
        raise SystemExit(f"{process.args} ended with {process.wait()}")
    return words[-1]


def _line(output: IO[str] | None) -> str:
    assert output is not None
    return output.readline()


def _stop(processes: dict[str, subprocess.Popen[str]]) -> None:
    ends: Sequence[subprocess.Popen[str]] = list(processes.values())[::-1]  # reverse start order
    for process in ends:
        process.terminate()
        process.wait(STOP_SECONDS)
