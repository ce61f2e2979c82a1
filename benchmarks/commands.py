"""Compares the CPU time of short commands with that of an earlier commit, and of `openstack server list`.

Each commit's command asks its own service, which has 20 servers, and finds it in a clouds.yaml. The runs alternate.
ratio is ours divided by the other.
"""

from __future__ import annotations

import argparse
import os
import resource
import statistics
import subprocess
import sys
import tempfile
from collections import defaultdict
from contextlib import ExitStack
from pathlib import Path

from benchmarks.measure import report
from benchmarks.running import HERE, Client, all_in_one
from tests.system.support.released_agents import unpack

SERVERS = 20
PROGRAM = [sys.executable, "-c", "from jetbridge.cli.main import main; main()"]
OPENSTACK = [str(Path(sys.executable).with_name("openstack")), "server", "list"]


def completing(line: str) -> dict[str, str]:
    return {"_JETBRIDGE_COMPLETE": "complete_bash", "COMP_WORDS": line, "COMP_CWORD": str(line.count(" "))}


CASES: dict[str, tuple[list[str], dict[str, str]]] = {
    "list": (["list"], {}),
    "servers": (["servers"], {}),
    "complete_server": ([], completing("jetbridge explain ")),
    "complete_command": ([], completing("jetbridge se")),
}


def cpu_of(words: list[str], variables: dict[str, str], source: Path, clouds: Path) -> float:
    """Run a command, and return its CPU seconds. It uses cached bytecode, like an installed one."""
    cloud = {"OS_CLIENT_CONFIG_FILE": str(clouds), "OS_CLOUD": "jetbridge"}
    environment = {**os.environ, **variables, **cloud, "PYTHONPATH": str(source), "PYTHONDONTWRITEBYTECODE": ""}
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    done = subprocess.run(words, cwd=source, env=environment, capture_output=True, text=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if done.returncode or not done.stdout.strip():
        raise SystemExit(f"{words} {variables} gave no result in {source}: {done.stderr}")
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def boot_servers(url: str) -> None:
    client = Client(url)
    client.await_reports()
    flavor, image = client.flavor(1), client.image()
    for _ in range(SERVERS):
        client.boot(flavor, image)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--commit", default="b252bbcb")
    parser.add_argument("--runs", type=int, default=15)
    options = parser.parse_args()
    figures = {}
    with tempfile.TemporaryDirectory() as folder, ExitStack() as services:
        sources = {"earlier": unpack(options.commit, Path(folder)), "ours": HERE}
        clouds = {name: Path(folder, name, "state/clouds.yaml") for name in sources}
        for name, source in sources.items():
            boot_servers(services.enter_context(all_in_one(3, "alias", kept=Path(folder, name), source=source)).url)
        for case, (words, variables) in CASES.items():
            taken: dict[str, list[float]] = defaultdict(list)
            for _ in range(1 + options.runs):
                for name, source in sources.items():
                    taken[name].append(cpu_of([*PROGRAM, *words], variables, source, clouds[name]))
                if case == "list":
                    taken["openstack"].append(cpu_of(OPENSTACK, {}, HERE, clouds["ours"]))
            medians = {name: statistics.median(each[1:]) for name, each in taken.items()}  # the first run compiles
            ours = medians.pop("ours")
            for name, other in medians.items():
                figures[case if name == "earlier" else f"{case}_beside_{name}"] = {
                    f"{name}_s": round(other, 3),
                    "ours_s": round(ours, 3),
                    "ratio": round(ours / other, 3),
                }
    report(figures)


if __name__ == "__main__":
    main()
