"""Records each test's outcome and CPU time, and leaves out the tests that the record has as passed.

JETBRIDGE_TEST_RECORD names the folder of the record. ``scripts.suites`` sets it, and empties the folder for a new run.
"""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Generator
from pathlib import Path
from typing import NamedTuple

import psutil
import pytest

from tests.outcomes import FAILED, PASSED, SKIPPED, VARIABLE, Entry, append, append_failure, latest

IN_ORDER = "in_order"
SETTINGS = ("DEPLOYMENT", "DATABASE", "PLACEMENT", "RELEASE", "PYTHON")
"""The JETBRIDGE_TEST_* variables with which one suite runs the same test several times."""


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", f"{IN_ORDER}: needs the earlier tests of its class, or else of its file")
    if hasattr(config, "workerinput"):
        folder, finished = config.workerinput.get("record", (None, ()))
    else:
        folder = os.environ.pop(VARIABLE, None)  # a pytest that a test starts is no part of this run
        finished = _finished_tests(Path(folder), _variant(config)) if folder else ()
    if folder:
        config.pluginmanager.register(Recorder(Path(folder), _variant(config), set(finished)))


class Recorder:
    def __init__(self, folder: Path, variant: str, finished: set[str]) -> None:
        self._folder, self._variant, self._finished = folder, variant, finished
        self._reports: list[pytest.TestReport] = []
        self._cpu_times: dict[int, _Times] = {}

    @pytest.hookimpl(optionalhook=True)
    def pytest_configure_node(self, node) -> None:
        """Give every xdist worker the same list, even one that replaces a crashed worker."""
        node.workerinput["record"] = (str(self._folder), sorted(self._finished))

    @pytest.hookimpl(wrapper=True, tryfirst=True)
    def pytest_collection_modifyitems(self, config: pytest.Config, items: list[pytest.Item]) -> Generator[None]:
        """Run after every other selection, so that a test that is not selected keeps no class unfinished."""
        yield
        unfinished = {_unit(item) for item in items if item.nodeid not in self._finished}
        config.hook.pytest_deselected(items=[item for item in items if _unit(item) not in unfinished])
        items[:] = [item for item in items if _unit(item) in unfinished]

    def pytest_collection_finish(self) -> None:
        self._cpu_times = _cpu_times()

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._reports.append(report)

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> Generator[None, object, object]:
        self._reports.clear()
        start = time.monotonic()
        result = yield
        before, self._cpu_times = self._cpu_times, _cpu_times()
        outcomes = {report.outcome for report in self._reports}
        outcome = next(each for each in (FAILED, SKIPPED, PASSED) if each in outcomes)
        if outcome == FAILED:
            reports = [report.longreprtext for report in self._reports if report.failed]
            output = [text for _, text in self._reports[-1].sections]
            append_failure(self._folder, item.nodeid, "\n".join(reports + output))
        cpu_seconds, seconds = _cpu_seconds_between(before, self._cpu_times), time.monotonic() - start
        append(self._folder, Entry(item.nodeid, self._variant, outcome, round(cpu_seconds, 2), round(seconds, 2)))
        return result

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if self._finished and session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            session.exitstatus = pytest.ExitCode.OK


def _variant(config: pytest.Config) -> str:
    words = [os.environ.get(f"JETBRIDGE_TEST_{name}") for name in SETTINGS]
    words.append("long" if config.getoption("--long", False) else None)
    return " ".join(filter(None, words))


def _finished_tests(folder: Path, variant: str) -> list[str]:
    return [entry.test for entry in latest(folder) if entry.variant == variant and entry.outcome != FAILED]


def _unit(item: pytest.Item) -> str:
    """Return the name of the tests that are repeated together."""
    if not item.get_closest_marker(IN_ORDER):
        return item.nodeid
    return item.parent.nodeid


class _Times(NamedTuple):
    own: float = 0.0
    of_ended_children: float = 0.0


def _cpu_times() -> dict[int, _Times]:
    """Return the CPU times of this process and its descendants, by process id."""
    this = psutil.Process()
    found = {}
    for process in (this, *this.children(recursive=True)):
        with contextlib.suppress(psutil.Error):
            times = process.cpu_times()
            found[process.pid] = _Times(times.user + times.system, times.children_user + times.children_system)
    return found


def _cpu_seconds_between(before: dict[int, _Times], after: dict[int, _Times]) -> float:
    """An ended process passes its whole time to its parent, but an orphan's time is lost."""
    of_running = of_ended = 0.0
    for pid, times in after.items():
        earlier = before.get(pid, _Times())
        of_running += times.own - earlier.own
        of_ended += times.of_ended_children - earlier.of_ended_children
    already_counted = sum(sum(before[pid]) for pid in before.keys() - after.keys())
    return of_running + max(of_ended - already_counted, 0)
