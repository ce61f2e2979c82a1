"""Measure what watching the queue and a long history cost: `python -m benchmarks.watchers`.

`jetbridge up` runs with 16 busy GPUs. A watcher polls its waiting server every 5 s, as `jetbridge launch` does.
All figures are CPU time of the service and Placement, less what they use meanwhile without the measured work.
A hand-over's figure is the difference between two periods, so it is imprecise: a ratio below 1 is noise.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from statistics import mean, median
from typing import Any

from benchmarks.hand_over import Bench
from benchmarks.measure import report
from benchmarks.running import GPUS, Service, all_in_one
from tests.system.support.history import THREE_YEARS, repeat_history

HOSTS, WATCHERS, STOPPED = 2, 30, 12
POLL_SECONDS = 5
POLLS = WATCHERS * 60 // POLL_SECONDS
"""The polls of one minute, which is the longest life of a forecast."""
WINDOW_SECONDS = 10
LISTS = 30
SERVERS = "/jetbridge/v1/servers"


class Team(Bench):
    def gpu_flavor(self, **keys: str) -> str:
        specs = self.extra_specs("alias") | {f"jetbridge:{key}": value for key, value in keys.items()}
        return self.flavor_with("bench", specs)

    def servers(self) -> list[Any]:
        return list(self._request("GET", SERVERS)[1]["servers"])

    def queued(self) -> list[str]:
        return [each["server_id"] for each in self._request("GET", "/jetbridge/v1/queue")[1]["queue"]]

    def fill_queue(self, flavor: str, length: int) -> list[str]:
        while (present := self.waiting()) < length:
            self.request(flavor, count := min(length - present, 50))
            while self.waiting() < present + count:
                time.sleep(3)
        return self.queued()

    def poll(self, server: str) -> None:
        assert self._request("GET", f"{SERVERS}/{server}")[0] == 200

    def remove(self, server: str) -> None:
        self._json("DELETE", f"/servers/{server}")

    def act_on_all(self, action: str) -> None:
        for server in self.servers():
            self._json("POST", f"/servers/{server['id']}/action", {action: None})
        self.settle()

    def settle(self) -> None:
        while any(each["task_state"] for each in self.servers()):
            time.sleep(1)


def cpu_ms(service: Service, work: Callable[[], object]) -> float:
    before = sum(service.cpu_s().values())
    work()
    return 1000 * (sum(service.cpu_s().values()) - before)


def poll_ms(service: Service, team: Team, waiting: Sequence[str]) -> float:
    """Return the cost of one poll in a minute's worth. The queue has just changed, so they include one forecast."""
    *watched, last = waiting
    team.delete(last)
    time.sleep(POLL_SECONDS)
    began = time.monotonic()
    polling = cpu_ms(service, lambda: [team.poll(watched[number % len(watched)]) for number in range(POLLS)])
    elapsed = time.monotonic() - began
    return (polling - cpu_ms(service, lambda: time.sleep(elapsed))) / POLLS


def window_ms(service: Service, team: Team, *, watchers: int, hand_over: bool) -> float:
    """Return the cost of a fixed period. With ``hand_over``, it begins with a delete, whose GPU goes to the queue."""
    holder, watched = team.active()[0], team.queued()[-WATCHERS:][:watchers]

    def watch(number: int) -> None:
        for offset in range(0, WINDOW_SECONDS, POLL_SECONDS):
            time.sleep(max(began + offset + POLL_SECONDS * number / watchers - time.monotonic(), 0))
            team.poll(watched[number])

    def run() -> None:
        with ThreadPoolExecutor(WATCHERS) as pool:
            polls = pool.map(watch, range(watchers))
            if hand_over:
                team.remove(holder)
            list(polls)
        time.sleep(max(began + WINDOW_SECONDS - time.monotonic(), 0))

    began = time.monotonic()
    used = cpu_ms(service, run)
    while len(active := team.active()) < HOSTS * GPUS or (hand_over and holder in active):
        print(f"A hand-over took longer than {WINDOW_SECONDS} s, so a part of it is not counted.", file=sys.stderr)
        time.sleep(WINDOW_SECONDS)
    return used


def hand_overs(service: Service, team: Team, rounds: int) -> dict[str, float]:
    """Compare periods with and without a hand-over, so that the polls themselves do not count."""
    extra: dict[int, list[float]] = {0: [], WATCHERS: []}
    for _ in range(rounds):
        for watchers, found in extra.items():
            window = partial(window_ms, service, team, watchers=watchers)
            found.append(window(hand_over=True) - window(hand_over=False))
    return compared(unwatched_ms=median(extra[0]), watched_ms=median(extra[WATCHERS]))


def waiting_figures(longest: int, rounds: int) -> dict[str, Any]:
    with all_in_one(HOSTS, "alias") as service:
        team = Team(service.url)
        team.await_reports()
        flavor = team.gpu_flavor(wait="7d", time_limit="1h")
        team.request(flavor, HOSTS * GPUS)
        team.settle()
        short = mean(poll_ms(service, team, team.fill_queue(flavor, 10 + 1)) for _ in range(2))
        team.fill_queue(flavor, WATCHERS + 2 * rounds)
        figures = {f"hand_over_{WATCHERS}_waiting": hand_overs(service, team, rounds)}
        long = mean(poll_ms(service, team, team.fill_queue(flavor, longest + 1)) for _ in range(2))
        figures[f"hand_over_{longest}_waiting"] = hand_overs(service, team, rounds)
        return {"poll": compared(**{"10_waiting_ms": short, f"{longest}_waiting_ms": long}), **figures}


def list_ms(service: Service, team: Team) -> float:
    return cpu_ms(service, lambda: [team.servers() for _ in range(LISTS)]) / LISTS


def history_figures() -> dict[str, float]:
    """Alternate lists between two services. The stopped servers of one have started and stopped daily for three years."""
    with ExitStack() as stack:
        lists = []
        for days in (0, THREE_YEARS):
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
            service = stack.enter_context(all_in_one(HOSTS, "alias", kept=folder))
            team = Team(service.url)
            team.await_reports()
            team.request(team.gpu_flavor(release_on_stop="true"), STOPPED)
            team.settle()
            team.act_on_all("os-stop")
            if days:
                repeat_history(folder / "state/jetbridge.sqlite3", days)
            team.act_on_all("os-start")
            team.act_on_all("os-stop")
            lists.append(partial(list_ms, service, team))
        new, old = zip(*([measure() for measure in lists] for _ in range(7)), strict=True)
        return compared(new_ms=median(new), three_years_ms=median(old))


def compared(**two: float) -> dict[str, float]:
    first, second = two.values()
    return {**{name: round(value, 1) for name, value in two.items()}, "ratio": round(second / first, 2)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--waiting", type=int, default=1000)
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    report({**waiting_figures(options.waiting, options.rounds), "list": history_figures()})


if __name__ == "__main__":
    main()
