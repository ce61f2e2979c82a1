"""The ticker, which schedules periodic tasks."""

from __future__ import annotations

import threading
from collections.abc import Callable

from jetbridge.service.ticker import Ticker


class Harness:
    """A ticker with a manual clock that runs work synchronously."""

    def __init__(self) -> None:
        self.now = 0.0
        self.done: list[str] = []
        self.ticker = Ticker(lambda work: work(), lambda: self.now)

    def work(self, name: str) -> Callable[[], None]:
        return lambda: self.done.append(name)

    def at(self, now: float) -> list[str]:
        """Advance the clock to ``now``, and return the names of the tasks that ran."""
        self.now, self.done = now, []
        for task in self.ticker._pop_due(now):
            self.ticker._dispatch(task)
        return self.done


def test_each_task_runs_at_its_own_interval() -> None:
    harness = Harness()
    harness.ticker.add("slow", 10, harness.work("slow"))
    harness.ticker.add("quick", 3, harness.work("quick"), after=1)
    assert [harness.at(now) for now in (0, 1, 3, 4, 9, 10)] == [[], ["quick"], [], ["quick"], ["quick"], ["slow"]]


def test_one_time_work_runs_once_and_may_ask_for_another_run() -> None:
    harness = Harness()
    harness.ticker.once("a", 1, harness.work("replaced"))
    harness.ticker.once("a", 2, lambda: harness.ticker.once("a", 3, harness.work("again")))
    assert [harness.at(now) for now in (1, 2, 5, 100)] == [[], [], ["again"], []]


def test_a_removed_task_stops_and_a_replaced_task_runs_only_its_new_work() -> None:
    harness = Harness()
    for name in ("gone", "other"):
        harness.ticker.add(name, 5, harness.work(name))
    harness.ticker.remove("gone")
    harness.ticker.add("other", 7, harness.work("new"))
    assert [harness.at(now) for now in (5, 7, 12, 14)] == [[], ["new"], [], ["new"]]


def test_a_task_removed_or_replaced_while_running_is_not_rescheduled() -> None:
    harness = Harness()
    harness.ticker.add("a", 5, lambda: harness.ticker.remove("a"))
    harness.ticker.add("b", 5, lambda: harness.ticker.add("b", 50, harness.work("new b")))
    assert [harness.at(now) for now in (5, 10, 55)] == [[], [], ["new b"]]


def test_a_task_is_not_submitted_again_while_it_runs() -> None:
    harness, held = Harness(), list[Callable[[], None]]()
    harness.ticker = Ticker(held.append, lambda: harness.now)
    harness.ticker.add("a", 1, harness.work("a"))
    for now in (1, 2, 3):
        harness.at(now)
    assert len(held) == 1
    held.pop()()
    harness.at(4)
    assert len(held) == 1


def test_adding_an_earlier_task_wakes_the_thread() -> None:
    done = threading.Event()
    ticker = Ticker(lambda work: work())
    ticker.add("late", 3600, lambda: None)
    ticker.start()
    try:
        ticker.add("soon", 3600, done.set, after=0.05)
        assert done.wait(5)
    finally:
        ticker.stop()


def test_tasks_with_a_rate_that_are_added_together_share_it_in_every_round() -> None:
    harness = Harness()
    for name in "abcdef":
        harness.ticker.add(name, 1, harness.work(name), rate=2)
    ran = ["".join(harness.at(half / 2)) for half in range(1, 14)]
    assert ran == ["", *"abcdef", *"abcdef"]


def test_a_task_that_is_added_again_and_again_delays_no_other() -> None:
    harness = Harness()
    for _ in range(100):
        harness.ticker.add("flapping", 10, harness.work("flapping"), rate=1)
    harness.ticker.add("other", 10, harness.work("other"), rate=1)
    assert [harness.at(now) for now in (10, 11, 12)] == [["flapping"], ["other"], []]
