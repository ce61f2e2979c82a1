"""Compares the CPU time of the everyday commands and of the console's routes in a lab of 40 servers and one of 400.

    python -m benchmarks.lab_costs
    python -m benchmarks.lab_costs --kept .bench/labs --only "allowed-actions|capacity"

Both labs run at once, and the runs alternate. A route's figure is the CPU time of the service and Placement, and a
command's also has the command's own. Each is the least of its runs, because the periodic work only adds to it.
"After a change" follows an earlier deadline, so the queue's forecast is made anew. ``ratio`` is the large lab's figure
divided by the small one's. A member's project has about the same size in both labs, and an admin sees everything.
"""

from __future__ import annotations

import argparse
import ctypes
import os
import re
import resource
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import NamedTuple

from benchmarks.busy_lab import ADMIN, COMPUTE, MEMBER, OURS, PASSWORD, Lab, running_lab
from benchmarks.commands import PROGRAM
from benchmarks.measure import report
from benchmarks.running import HERE
from jetbridge.scheduler.queue.shared_forecast import MIN_AGE

SIZES = (40, 400)
CONSOLE = f"{OURS}/console"
KINDS = ("job", "stopped", "waiting")
PAGE = 25
SLOWEST = 5

_OF_A_SERVER = (
    f"{COMPUTE}/servers/SERVER",
    f"{OURS}/servers/SERVER",
    f"{OURS}/servers/SERVER/allowed-actions",
    f"{OURS}/servers/SERVER/deadline",
    f"{OURS}/servers/SERVER/verdicts",
    f"{CONSOLE}/servers/SERVER/revision",
)
_EVERYONES_ROUTES = (
    *(path.replace("SERVER", f"{{{kind}}}") for kind in KINDS for path in _OF_A_SERVER),
    *(f"{OURS}/{name}" for name in ("capacity", "launch-options", "queue", "reservations", "quotas", "notices")),
    *(f"{OURS}/{name}" for name in ("deleted-servers", "dry-run?flavor=gpu2")),
    *(f"{CONSOLE}/{name}" for name in ("session", "timeline", "usage", "reservable", "images")),
    *(f"{CONSOLE}/{name}?servers={{page}}" for name in ("loads", "holdings", "owners")),
    f"{COMPUTE}/servers/{{stopped}}/os-instance-actions",
)
ROUTES = {
    MEMBER: (*_EVERYONES_ROUTES, f"{OURS}/servers/{{job}}/job", f"{COMPUTE}/servers/detail?limit={PAGE + 1}"),
    ADMIN: (
        *_EVERYONES_ROUTES,
        *(f"{OURS}/{name}" for name in ("status", "users", "former-users", "default-quotas", "backups")),
        *(f"{CONSOLE}/{name}" for name in ("fleet", "hosts/node0001", "flavor-devices", "journeys", "journeys/{job}")),
        f"{OURS}/hosts/node0001/drain-plan",
        f"{COMPUTE}/servers/detail?limit={PAGE + 1}&all_tenants=1",
        f"{COMPUTE}/flavors/detail",
    ),
}
AFTER_A_CHANGE = (f"{OURS}/servers/{{stopped}}/allowed-actions", f"{OURS}/capacity", f"{OURS}/queue")
COMMANDS = {
    MEMBER: (
        *("list", "queue", "capacity", "who", "usage", "notices", "quota show", "reservation list", "deadline"),
        *("explain {waiting}", "load {job}"),
    ),
    ADMIN: ("list", "servers", "queue", "who", "usage", "status", "hosts", "devices", "user list", "flavor list"),
}


class Case(NamedTuple):
    """``measure`` takes a lab and the values for the placeholders, and returns CPU seconds."""

    name: str
    measure: Callable[[Lab, dict[str, str]], float]


def service_seconds(lab: Lab) -> float:
    """The times in /proc count in steps of 10 ms, which is more than most routes take."""
    seconds = 0.0
    for pid in lab.service.pids.values():
        clock = ctypes.c_int()
        if error := ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)):
            raise OSError(error, os.strerror(error))
        seconds += time.clock_gettime(clock.value)
    return seconds


def route_seconds(path: str, user: str, lab: Lab, values: dict[str, str]) -> float:
    before = service_seconds(lab)
    lab.send("GET", path.format(page=values[user], **values), user=user)
    return service_seconds(lab) - before


def seconds_after_a_change(path: str, lab: Lab, values: dict[str, str]) -> float:
    deadline = f"{OURS}/servers/{values['job']}/deadline"
    left = datetime.fromisoformat(lab.send("GET", deadline)["deadline"]) - datetime.now(UTC)
    lab.send("PUT", deadline, {"limit": f"{left // timedelta(minutes=1) - 1}m"})
    time.sleep(MIN_AGE.total_seconds())
    return route_seconds(path, MEMBER, lab, values)


def command_seconds(line: str, user: str, source: Path, lab: Lab, values: dict[str, str]) -> float:
    """Run a command from a machine without an installation. It uses cached bytecode, like an installed one."""
    login = {"JETBRIDGE_URL": lab.service.url, "JETBRIDGE_USER": user, "JETBRIDGE_PASSWORD": PASSWORD}
    environment = {**login, "HOME": str(lab.folder), "PYTHONPATH": str(source)}

    def used() -> float:
        children = resource.getrusage(resource.RUSAGE_CHILDREN)
        return children.ru_utime + children.ru_stime + service_seconds(lab)

    before = used()
    words = [*PROGRAM, *line.format(**values).split()]
    done = subprocess.run(words, cwd=source, env=environment, capture_output=True, text=True)
    if done.returncode:
        raise SystemExit(f"`jetbridge {line}` failed for {user}: {done.stderr}")
    return used() - before


def placeholders(lab: Lab) -> dict[str, str]:
    """Return a server of each kind, and by user the servers on the first page of the list."""
    values = {kind: lab.server_id(f"{kind}0") for kind in KINDS}
    for user, scope in (MEMBER, ""), (ADMIN, "&all_tenants=1"):
        servers = lab.send("GET", f"{COMPUTE}/servers?limit={PAGE}{scope}", user=user)["servers"]
        values[user] = ",".join(server["id"] for server in servers)
    return values


def route_cases() -> Iterator[Case]:
    for user, paths in ROUTES.items():
        for path in paths:
            yield Case(f"{path.removeprefix(OURS)} as {user}", partial(route_seconds, path, user))
    for path in AFTER_A_CHANGE:
        yield Case(f"{path.removeprefix(OURS)} after a change", partial(seconds_after_a_change, path))


def command_cases(source: Path) -> Iterator[Case]:
    for user, lines in COMMANDS.items():
        for line in lines:
            yield Case(f"jetbridge {line} as {user}", partial(command_seconds, line, user, source))


def measure(cases: Sequence[Case], labs: Sequence[Lab], runs: int) -> dict[str, dict[str, float]]:
    values = [placeholders(lab) for lab in labs]
    figures = {}
    for case in cases:
        rounds = [list(map(case.measure, labs, values)) for _ in range(runs)]
        small, large = (1000 * min(seconds) for seconds in zip(*rounds, strict=True))
        figures[case.name] = {"small_ms": round(small), "large_ms": round(large), "ratio": round(large / small, 1)}
        print(f"{small:7.0f} {large:7.0f} {large / small:5.1f}  {case.name}", file=sys.stderr)
    return figures


def slowest(figures: dict[str, dict[str, float]]) -> dict[str, dict[str, float]]:
    """Keep the cases that are among the slowest in either lab."""
    names: list[str] = []
    for size in "large_ms", "small_ms":
        names += sorted(figures, key=lambda name: figures[name][size], reverse=True)[:SLOWEST]
    return {name: figures[name] for name in names}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--kept", type=Path, help="Keep the labs in this folder, for further runs within two days.")
    parser.add_argument("--only", default="", help="A regular expression for the names of the cases.")
    parser.add_argument("--source", type=Path, default=HERE, help="The checkout to measure.")
    parser.add_argument("--runs", type=int, default=3)
    options = parser.parse_args()
    with ExitStack() as stack:
        folder = (options.kept or Path(stack.enter_context(tempfile.TemporaryDirectory()))).absolute()
        source = options.source.absolute()
        labs = [stack.enter_context(running_lab(folder / str(size), size, source)) for size in SIZES]
        figures = {}
        for group, cases in {"routes": route_cases(), "commands": command_cases(source)}.items():
            chosen = [case for case in cases if re.search(options.only, case.name)]
            figures[f"slowest_{group}"] = slowest(measure(chosen, labs, options.runs))
    report({"servers": SIZES, **figures})


if __name__ == "__main__":
    main()
