"""Runs the test suites of CI or of a release. It goes on after a failure, and ends with a table of results and times."""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass
from pathlib import Path

ROOT = Path(__file__).parents[1]

Lane = Sequence[str]
"""Suites that run one after another. A suite is the arguments of one ``make``."""
Phase = Sequence[Lane]
"""Lanes that run side by side."""

CI: Sequence[Phase] = (
    # Packages are installed before any lab starts, because the lab reads this machine's files.
    (("test-fresh DEBIAN=13",), ("check-locks", "setup-servers setup-lab setup-console")),
    (("test-slow",),),
    # Each of these keeps about one core busy.
    (("lab-short", "test-guest-short"), ("test-stock-short", "test-console", "test-kill-short")),
)

_RELEASE_SUITES = (
    *("check-locks", "test-fresh DEBIAN=12", "test-fresh DEBIAN=13", "test-slow", "test-console"),
    *("test-kill", "test-guest", "test-stock", "lab"),
    *("test-joined", "test-services", "test-placement", "test-load", "test-failover"),
    "test-long SEED=1 OPERATIONS=5000",
    *("test-peer", "test-cyborg", "test-openstack", "test-tempest", "mutants"),
)
RELEASE: Sequence[Phase] = ((_RELEASE_SUITES,),)

PLANS = {"ci": CI, "release": RELEASE}
SLOWEST_TESTS = 10


@dataclass(frozen=True)
class Result:
    passed: bool
    seconds: float
    commit: str


def suites_of(plan: Sequence[Phase]) -> list[str]:
    return [suite for phase in plan for lane in phase for suite in lane]


def table(suites: Sequence[str], results: dict[str, Result]) -> str:
    width = max(map(len, suites))
    lines = [f"{'Suite':<{width}}  Result   Minutes  Commit"]
    for suite in suites:
        if result := results.get(suite):
            outcome = "passed" if result.passed else "FAILED"
            lines.append(f"{suite:<{width}}  {outcome:<7}  {result.seconds / 60:7.1f}  {result.commit}")
        else:
            lines.append(f"{suite:<{width}}  not run")
    return "\n".join(lines)


class Run:
    """Runs suites in ``project``. ``folder`` keeps each suite's log, and the results for a later ``resume``."""

    def __init__(self, project: Path, folder: Path, *, resume: bool) -> None:
        self._project, self._folder, self._record = project, folder, folder / "results.json"
        self._lock = threading.Lock()
        folder.mkdir(parents=True, exist_ok=True)
        if not resume:
            self._record.unlink(missing_ok=True)
        stored = json.loads(self._record.read_text()) if self._record.exists() else {}
        self.results = {suite: Result(**result) for suite, result in stored.items()}

    def run(self, plan: Sequence[Phase], wanted: Sequence[str]) -> None:
        """Run those of the ``wanted`` suites that have not passed yet."""

        def run_lane(lane: Lane) -> None:
            for suite in lane:
                if suite in wanted and not (suite in self.results and self.results[suite].passed):
                    self._run_suite(suite)

        for phase in plan:
            with ThreadPoolExecutor(len(phase)) as pool:
                others = [pool.submit(run_lane, lane) for lane in phase[1:]]
                run_lane(phase[0])  # in the main thread, so that Ctrl-C ends a release run
                for other in others:
                    other.result()

    def _run_suite(self, suite: str) -> None:
        log = self._folder / f"{suite.replace(' ', '-')}.log"
        describe = ["git", "describe", "--always", "--dirty", "--exclude=*"]
        commit = subprocess.run(describe, cwd=self._project, capture_output=True, text=True).stdout.strip()
        options = f"{os.environ.get('PYTEST_ADDOPTS', '')} --durations={SLOWEST_TESTS}"
        # Variables of the calling make, such as SUITES, must not reach the suite's make.
        environment = {**os.environ, "MAKEFLAGS": "", "PYTEST_ADDOPTS": options}
        with self._lock:
            print(f"== make {suite}: started, writing to {log}", flush=True)
        start = time.monotonic()
        with log.open("w") as output:
            done = subprocess.run(
                ["make", *suite.split()],
                cwd=self._project,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
            )
        result = Result(done.returncode == 0, time.monotonic() - start, commit)
        with self._lock:
            self.results[suite] = result
            self._record.write_text(json.dumps({name: asdict(each) for name, each in self.results.items()}, indent=2))
            outcome = "passed" if result.passed else "FAILED"
            print(f"== make {suite}: {outcome} in {result.seconds / 60:.1f} minutes")
            print(log.read_text(errors="replace"), flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m scripts.suites", description=__doc__)
    parser.add_argument("plan", choices=PLANS)
    parser.add_argument("targets", nargs="*", help="run only the suites of these make targets")
    parser.add_argument("--resume", action="store_true", help="keep the last run's results, and skip what passed")
    arguments = parser.parse_intermixed_args()
    plan = PLANS[arguments.plan]
    suites = suites_of(plan)
    targets = dict.fromkeys(suite.split()[0] for suite in suites)
    if unknown := [target for target in arguments.targets if target not in targets]:
        parser.error(f"there is no suite {unknown[0]}. Choose from: {', '.join(targets)}")
    wanted = [suite for suite in suites if suite.split()[0] in (arguments.targets or targets)]
    run = Run(ROOT, ROOT / ".suites" / arguments.plan, resume=arguments.resume)
    start = time.monotonic()
    try:
        run.run(plan, wanted)
    except KeyboardInterrupt:
        return 130
    finally:
        print(f"{table(suites, run.results)}\nThis run took {(time.monotonic() - start) / 60:.1f} minutes.")
    return 0 if all(run.results[suite].passed for suite in wanted) else 1


if __name__ == "__main__":
    sys.exit(main())
