"""The queue that limits concurrent reports to Placement."""

from __future__ import annotations

import logging
from collections.abc import Callable

import pytest

from jetbridge.compute.reporting.report_queue import ReportQueue
from jetbridge.errors import ServiceUnavailable

Work = Callable[[], None]


class ManualPool:
    """A pool that runs its tasks only when the test says so."""

    def __init__(self) -> None:
        self.tasks: list[Work] = []

    def __call__(self, work: Work) -> None:
        self.tasks.append(work)

    def do_one(self) -> None:
        self.tasks.pop(0)()

    def do_all(self) -> None:
        while self.tasks:
            self.do_one()


def test_concurrent_reports_are_limited() -> None:
    pool, done = ManualPool(), list[int]()
    queue = ReportQueue(pool, at_once=2)
    for number in range(5):
        queue.submit(f"host {number}", lambda number=number: done.append(number))
    assert len(pool.tasks) == 2
    pool.do_one()
    assert len(pool.tasks) == 2
    pool.do_all()
    assert done == [0, 1, 2, 3, 4]
    assert queue.wait_until_idle(timeout=0)


def test_a_waiting_key_is_replaced_and_a_running_key_runs_once_more() -> None:
    pool, done = ManualPool(), list[str]()
    queue = ReportQueue(pool, at_once=1)

    def first() -> None:
        done.append("first")
        for _ in range(3):
            queue.submit("a", lambda: done.append("again"))

    queue.submit("a", first)
    queue.submit("b", lambda: done.append("b"))
    queue.submit("b", lambda: done.append("b, newer"))
    pool.do_all()
    assert done == ["first", "b, newer", "again"]


def test_a_failed_report_does_not_block_later_ones(caplog: pytest.LogCaptureFixture) -> None:
    pool, done = ManualPool(), list[str]()
    queue = ReportQueue(pool, at_once=1)

    def unavailable() -> None:
        raise ServiceUnavailable(reason="Placement is away")

    def broken() -> None:
        raise ZeroDivisionError

    queue.submit("a", unavailable)
    queue.submit("b", broken)
    queue.submit("c", lambda: done.append("c"))
    pool.do_all()
    assert done == ["c"]
    assert "The report of a to Placement failed: Placement is away" in caplog.text


def test_progress_is_logged_for_many_reports(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO)
    pool = ManualPool()
    queue = ReportQueue(pool)
    for number in range(40):
        queue.submit(f"host {number}", lambda: None)
    pool.do_all()
    assert "4 of 40 hosts" in caplog.text
    assert "40 of 40 hosts" in caplog.text
    assert len(caplog.records) == 10


def test_no_report_starts_while_the_queue_is_held() -> None:
    pool, done = ManualPool(), list[str]()
    queue = ReportQueue(pool, at_once=2)
    queue.submit("before", lambda: done.append("before"))
    with queue.paused():
        with queue.paused():
            for name in ("a", "b", "c"):
                queue.submit(name, lambda name=name: done.append(name))
        pool.do_all()
        assert done == ["before"]
    assert len(pool.tasks) == 2
    pool.do_all()
    assert done == ["before", "a", "b", "c"]
    assert queue.wait_until_idle(timeout=0)
