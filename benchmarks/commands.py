"""Compares the CPU time of `jetbridge servers` and of tab completions with that of an earlier commit.

Each commit's command asks its own service, which has 20 servers. The runs alternate. ratio is ours divided by the earlier one.
"""

from __future__ import annotations

import argparse
import os
import resource
import statistics
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

from benchmarks.measure import report
from benchmarks.running import HERE, Client, all_in_one
from tests.system.released_agents import unpack

SERVERS = 20
PROGRAM = [sys.executable, "-c", "from jetbridge.cli.main import main; main()"]


def completing(line: str) -> dict[str, str]:
    return {"_JETBRIDGE_COMPLETE": "complete_bash", "COMP_WORDS": line, "COMP_CWORD": str(line.count(" "))}


CASES: dict[str, tuple[list[str], dict[str, str]]] = {
    "servers": (["servers"], {}),
    "complete_server": ([], completing("jetbridge explain ")),
    "complete_command": ([], completing("jetbridge se")),
}


def cpu_of(words: list[str], variables: dict[str, str], source: Path, url: str) -> float:
    """Run a command, and return its CPU seconds. It uses cached bytecode, like an installed one."""
    environment = {**os.environ, **variables, "JETBRIDGE_URL": url, "PYTHONDONTWRITEBYTECODE": ""}
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    done = subprocess.run([*PROGRAM, *words], cwd=source, env=environment, capture_output=True, text=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if done.returncode or not done.stdout.strip():
        raise SystemExit(f"{words or variables} gave no result in {source}: {done.stderr}")
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def boot_servers(url: str) -> None:
    client = Client(url)
    client.await_reports()
    flavor, image = client.flavor(1), client.image()
    for _ in range(SERVERS):
        client.boot(flavor, image)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--commit", default="2b609669")
    parser.add_argument("--runs", type=int, default=15)
    options = parser.parse_args()
    figures = {}
    with tempfile.TemporaryDirectory() as folder, ExitStack() as services:
        sources = {"earlier": unpack(options.commit, Path(folder)), "ours": HERE}
        urls = {
            name: services.enter_context(all_in_one(3, "alias", source=source)).url for name, source in sources.items()
        }
        for url in urls.values():
            boot_servers(url)
        for case, (words, variables) in CASES.items():
            taken: dict[str, list[float]] = {name: [] for name in sources}
            for _ in range(1 + options.runs):
                for name, source in sources.items():
                    taken[name].append(cpu_of(words, variables, source, urls[name]))
            earlier, ours = (statistics.median(each[1:]) for each in taken.values())  # the first run compiles
            figures[case] = {
                "earlier_s": round(earlier, 3),
                "ours_s": round(ours, 3),
                "ratio": round(ours / earlier, 2),
            }
    report(figures)


if __name__ == "__main__":
    main()
