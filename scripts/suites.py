"""Runs the test suites of CI or of a release. It goes on after a failure, and ends with a table of results and times."""

from __future__ import annotations

import argparse
import contextlib
import fcntl
import json
import os
import shutil
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass
from pathlib import Path

import psutil

from tests import outcomes

ROOT = Path(__file__).parents[1]

Lane = Sequence[str]
"""Suites that run one after another. A suite is a name in ``SUITES_FILE``, and its variables."""
Phase = Sequence[Lane]
"""Lanes that run side by side."""

CI: Sequence[Phase] = (
    # The fresh root leaves one core free until its tests start.
    (("fresh DEBIAN=13",), ("locks", "parts ALSO=terraform", "kill SHORT=1", "clients SHORT=1")),
    (("slow SHORT=1",),),
    # Each of these keeps at most about one core busy.
    (("lab SHORT=1",), ("guest SHORT=1",), ("console SHORT=1",)),
)

RELEASE: Sequence[Phase] = (
    # The test suites here keep both cores busy.
    (
        (
            "parts ALSO=terraform+clients+peer+openstack+windows+glewlwyd",
            *("locks", "fresh DEBIAN=12", "fresh DEBIAN=13", "slow", "kill", "joined", "services", "mutants SEED=1"),
        ),
    ),
    # Each of the others keeps about one core busy.
    (
        ("guest", "load", "clients", "console", "cyborg", "nova"),
        (
            *("long SEED=1 OPERATIONS=1000", "openstack", "tempest", "package"),
            *("failover", "peer", "placement", "training", "driver", "small-client"),
        ),
    ),
    (("stock DEBIAN=12",), ("stock DEBIAN=13",)),
    # The lab's machine has two CPUs. On one core, its service starves a Linux guest, which then misses its timeout.
    (("lab",),),
)

SUITES_FILE = "tests/suites.mk"
PLANS = {"ci": CI, "release": RELEASE}
SLOWEST_TESTS = 10
SAVE_TIME_EVERY = 5
"""Seconds. SIGKILL loses at most this much of a suite's measured time."""


@dataclass(frozen=True)
class Result:
    passed: bool
    seconds: float
    """The time of this run and of those that it resumes."""
    commit: str
    """The commits on which the suite's tests ran. A resumed suite can have several."""
    cpu_seconds: float = 0.0
    """The sum over the suite's tests, including those of interrupted runs."""


def suites_of(plan: Sequence[Phase]) -> list[str]:
    return [suite for phase in plan for lane in phase for suite in lane]


def table(suites: Sequence[str], results: dict[str, Result], started: Collection[str] = ()) -> str:
    width = max(map(len, suites))
    lines = [f"{'Suite':<{width}}  Result   Minutes  CPU minutes  Commit"]
    for suite in suites:
        if result := results.get(suite):
            outcome = "passed" if result.passed else "FAILED"
            times = f"{result.seconds / 60:7.1f}  {result.cpu_seconds / 60:11.1f}"
            lines.append(f"{suite:<{width}}  {outcome:<7}  {times}  {result.commit}")
        else:
            lines.append(f"{suite:<{width}}  {'interrupted' if suite in started else 'not run'}")
    return "\n".join(lines)


def describe_plans() -> str:
    return "\n\n".join("\n  make suite NAME=".join([f"{name} runs:", *suites_of(plan)]) for name, plan in PLANS.items())


def commit_of(project: Path) -> str:
    """Return the checked-out commit, or an empty string for a source folder without Git."""
    if not shutil.which("git"):
        return ""
    describe = ["git", "describe", "--always", "--dirty", "--exclude=*"]
    return subprocess.run(describe, cwd=project, capture_output=True, text=True).stdout.strip()


def lock_folder(folder: Path) -> int:
    """Return a descriptor that locks the folder for as long as any process has it. Raise BlockingIOError if one does."""
    folder.mkdir(parents=True, exist_ok=True)
    descriptor = os.open(folder / "lock", os.O_CREAT | os.O_RDWR, 0o666)
    fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    return descriptor


class Run:
    """Runs suites in ``project``. ``folder`` keeps the results, and a folder for each suite with its log and its tests."""

    def __init__(self, project: Path, folder: Path, inherited: Sequence[int] = ()) -> None:
        self._inherited = inherited
        self._project, self._folder, self._record = project, folder, folder / "results.json"
        self._lock = threading.Lock()
        self._running: set[subprocess.Popen[bytes]] = set()
        self._descendants: dict[int, list[psutil.Process]] = {}
        self.stopped_by: int | None = None
        folder.mkdir(parents=True, exist_ok=True)
        stored = json.loads(self._record.read_text()) if self._record.exists() else {}
        self.results = {suite: Result(**result) for suite, result in stored.items()}

    def run(self, plan: Sequence[Phase], wanted: Sequence[str], *, resume: bool) -> None:
        """Run the ``wanted`` suites, and keep the results of all others. ``resume`` skips the tests that have passed."""
        if not resume:
            self.results = {suite: result for suite, result in self.results.items() if suite not in wanted}
            self._save()
            for suite in wanted:
                shutil.rmtree(self._folder_of(suite), ignore_errors=True)

        def run_lane(lane: Lane) -> None:
            for suite in lane:
                passed = suite in self.results and self.results[suite].passed
                if suite in wanted and not passed and not self.stopped_by:
                    self._run_suite(suite)

        for phase in plan:
            with ThreadPoolExecutor(len(phase)) as pool:
                others = [pool.submit(run_lane, lane) for lane in phase[1:]]
                run_lane(phase[0])
                for other in others:
                    other.result()

    def stop(self, number: int, _frame: object = None) -> None:
        """Handle a signal: start no further suite, and let the running ones end without a result."""
        self.stopped_by = number
        if number != signal.SIGINT:  # the terminal sends Ctrl-C to the suites too, and pytest then cleans up
            for make in self._running.copy():
                self._terminate(make)

    def _terminate(self, make: subprocess.Popen[bytes]) -> None:
        """Terminate make, and note its descendants. It passes the signal to a recipe's shell, which passes it to none."""
        with contextlib.suppress(psutil.NoSuchProcess):
            self._descendants[make.pid] = psutil.Process(make.pid).children(recursive=True)
        make.terminate()

    def started(self, suites: Sequence[str]) -> list[str]:
        return [suite for suite in suites if self._folder_of(suite).exists()]

    def _save(self) -> None:
        draft = self._record.with_suffix(".new")
        draft.write_text(json.dumps({suite: asdict(result) for suite, result in self.results.items()}, indent=2))
        draft.replace(self._record)

    def _folder_of(self, suite: str) -> Path:
        return self._folder / suite.replace(" ", "-")

    def _add_commit(self, folder: Path) -> str:
        """Add the checked-out commit to those on which the suite has run, and return all of them."""
        file = folder / "commits"
        earlier = file.read_text().split() if file.exists() else []
        commits = " ".join(dict.fromkeys([*earlier, commit_of(self._project)]))
        file.write_text(commits)
        return commits

    def _wait(self, make: subprocess.Popen[bytes], folder: Path) -> float:
        """Wait for make, and return the suite's time with that of the runs that this one resumes."""
        file, draft = folder / "seconds", folder / "seconds.new"
        start = time.monotonic()
        with contextlib.suppress(FileNotFoundError, ValueError):  # a power cut can leave the file empty
            start -= float(file.read_text())
        while True:
            with contextlib.suppress(subprocess.TimeoutExpired):
                make.wait(SAVE_TIME_EVERY)
            seconds = time.monotonic() - start
            with contextlib.suppress(OSError):  # a full disk must not end the wait
                draft.write_text(str(seconds))
                draft.replace(file)
            if make.returncode is not None:
                return seconds

    def _run_suite(self, suite: str) -> None:
        folder = self._folder_of(suite)
        folder.mkdir(exist_ok=True)
        log, commit = folder / "log", self._add_commit(folder)
        environment = {
            **os.environ,
            "MAKEFLAGS": "",  # variables of the calling make, such as SUITES, must not reach the suite's make
            "PYTEST_ADDOPTS": f"{os.environ.get('PYTEST_ADDOPTS', '')} --durations={SLOWEST_TESTS}",
            outcomes.VARIABLE: str(folder),
        }
        with self._lock:
            print(f"== {suite}: started, writing to {log}", flush=True)
        with log.open("w") as output:
            make = subprocess.Popen(
                ["make", "--file", SUITES_FILE, *suite.split()],
                cwd=self._project,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                pass_fds=self._inherited,
            )
        self._running.add(make)
        if self.stopped_by:  # the signal came while make was starting
            self._terminate(make)
        seconds = self._wait(make, folder)
        for process in self._descendants.pop(make.pid, ()):  # only now, so that a recipe can clean up first
            with contextlib.suppress(psutil.Error):
                process.terminate()
        cpu_seconds = sum(entry.cpu_seconds for entry in outcomes.latest(folder))
        result = Result(make.returncode == 0, seconds, commit, cpu_seconds)
        self._running.remove(make)
        with self._lock:
            if self.stopped_by and not result.passed:
                print(f"== {suite}: interrupted", flush=True)
                return
            self.results[suite] = result
            self._save()
            outcome = "passed" if result.passed else "FAILED"
            print(f"== {suite}: {outcome} in {result.seconds / 60:.1f} minutes")
            print(log.read_text(errors="replace"), flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(
        prog="python -m scripts.suites",
        description=__doc__,
        epilog=describe_plans(),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("plan", choices=PLANS)
    parser.add_argument("targets", nargs="*", default=[], help="run only the suites with these names")
    parser.add_argument("--resume", action="store_true", help="skip the tests that have passed")
    arguments = parser.parse_intermixed_args()
    plan = PLANS[arguments.plan]
    suites = suites_of(plan)
    targets = dict.fromkeys(suite.split()[0] for suite in suites)
    if unknown := [target for target in arguments.targets if target not in targets]:
        parser.error(f"the {arguments.plan} plan has no suite {unknown[0]!r}. Choose from: {', '.join(targets)}")
    wanted = [suite for suite in suites if suite.split()[0] in (arguments.targets or targets)]
    if os.geteuid() != 0:
        print("Warning: the fresh root and the suites with real guests fail without root.", file=sys.stderr)
    folder = ROOT / ".suites" / arguments.plan
    try:
        lock = lock_folder(folder)
    except BlockingIOError:
        sys.exit(
            f"Another run, or a suite of a killed run, still uses {folder}. Wait for it or stop it."
            f" `fuser -v {folder / 'lock'}` lists its processes."
        )
    run = Run(ROOT, folder, inherited=[lock])  # a suite keeps the lock if only this process is killed
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, run.stop)
    start = time.monotonic()
    try:
        run.run(plan, wanted, resume=arguments.resume)
    finally:
        print(table(suites, run.results, run.started(suites)))
        print(f"This run took {(time.monotonic() - start) / 60:.1f} minutes.")
    if run.stopped_by:
        return 128 + run.stopped_by
    return 0 if all(run.results[suite].passed for suite in wanted) else 1


if __name__ == "__main__":
    sys.exit(main())
