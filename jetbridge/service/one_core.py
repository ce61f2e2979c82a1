"""All threads of a process on one core: the one that others leave most of.

Python computes in one thread at a time. On several cores each change of the thread wakes another core, whose caches know nothing of the work, and
threads change at every statement of SQLite. A busy service spends more on that than the other cores could ever give it (docs/reference/performance.md).
"""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from pathlib import Path

SECONDS = 5.0
"""How often the others are looked at."""
WORTH_A_MOVE = 0.25
"""Of a core's time: how much more of another one must be free."""

_STAT = Path("/proc/stat")
_TICK = 1 / os.sysconf("SC_CLK_TCK")


def core_seconds(stat: str) -> dict[int, float]:
    """How long each core has been busy since the machine started, of the text of /proc/stat (proc_stat(5)): all but idle and iowait."""
    found = {}
    for line in stat.splitlines():
        name, *fields = line.split()
        if name.startswith("cpu") and name != "cpu":
            user, nice, system, _, _, irq, softirq, steal, *_ = map(int, fields)
            found[int(name[3:])] = (user + nice + system + irq + softirq + steal) * _TICK
    return found


def better(others: Mapping[int, float], now: int | None, seconds: float) -> int:
    """The core to be on. ``others``: for how long of the last ``seconds`` each was busy with others than us; ``now``: where we are."""
    best = min(others, key=lambda core: (others[core], core))
    if now is None or others[now] - others[best] > WORTH_A_MOVE * seconds:
        return best
    return now


class OneCore:
    """``follow`` is to be called again and again. Threads that are made later stay with those that made them; so do programs that are started."""

    def __init__(
        self,
        cores: Collection[int],
        busy: Callable[[], Mapping[int, float]] = lambda: core_seconds(_STAT.read_text()),
        ours: Callable[[], float] = time.process_time,
        monotonic: Callable[[], float] = time.monotonic,
    ) -> None:
        self._cores = cores
        self._busy = busy
        self._ours = ours
        self._monotonic = monotonic
        self._now: int | None = None
        self._last = self._look()

    def follow(self) -> None:
        last, self._last = self._last, self._look()
        (then, busy_then, ours_then), (now, busy, ours) = last, self._last
        others = {core: busy[core] - busy_then[core] for core in self._cores if core in busy and core in busy_then}
        if self._now in others:
            others[self._now] -= ours - ours_then
        if len(others) < 2:
            return
        core = better(others, self._now, now - then)
        if core != self._now:
            self._now = core
            _move(core)

    def _look(self) -> tuple[float, Mapping[int, float], float]:
        return self._monotonic(), self._busy(), self._ours()


def _move(core: int) -> None:
    for thread in os.listdir("/proc/self/task"):
        with suppress(OSError):  # it ended meanwhile, or the system lets nobody choose
            os.sched_setaffinity(int(thread), {core})
