"""Finds the turn of each waiting request by running the policy on, with no new requests. This decides nothing.

The promises of one plan are no forecast, because each turn changes the usage, and with it the order of the next plan.
The package's docstring defines the terms.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from math import ceil, inf
from typing import NamedTuple

from jetbridge.queueing.backlog import Backlog
from jetbridge.queueing.decisions import Place, Preemption, Start, Turn
from jetbridge.queueing.entries import UNDATED
from jetbridge.queueing.fair_share import in_order
from jetbridge.queueing.future import Future
from jetbridge.queueing.idle import idle_victims
from jetbridge.queueing.open_hosts import OpenHosts
from jetbridge.queueing.planner import Planner
from jetbridge.queueing.resources import cards_of
from jetbridge.queueing.short_pass import ShortPass
from jetbridge.queueing.state import REVIEW_SECONDS, Holder, Request, State
from jetbridge.queueing.timetable import Timetable

MAX_TURNS = 200
"""Later requests have no expected start."""

MAX_WORK, MAX_WORK_PER_HOST = 105_000, 3_000
"""Nor have those that take more work than both to reach. The unit is half the cost of putting one request in order."""

HORIZON = timedelta(weeks=52)
"""Usage alone can change the order. After the last known change of the hosts, it is followed for so long."""


class Outlook(NamedTuple):
    """``turns`` are by server, in the order of their starts. ``last`` is the state just after the last of them."""

    turns: dict[str, Turn]
    last: State


def outlook(state: State, only: str | None = None) -> Outlook:
    """Return the turns that have a known time. With ``only``, stop at that server's.

    A request whose wait ends before its turn delays nobody. It gets the turn that it would have if all waited longer.
    """
    max_work = max(MAX_WORK, MAX_WORK_PER_HOST * len(state.hosts))
    first = _Run(state, {only} if only else {each.server for each in state.waiting}, max_work)
    first.run()
    turns = first.turns
    if lapsed := [server for server in first.lapsed if only in (None, server)]:
        waiting = [each._replace(patience=inf) for each in state.waiting]
        patient = _Run(replace(state, waiting=waiting), lapsed, max_work - first.work)
        patient.run()
        for server in lapsed:
            if server in patient.turns and patient.turns[server].start >= first.lapsed[server]:
                turns[server] = patient.turns[server]
    return Outlook(dict(sorted(turns.items(), key=lambda item: item[1].start)), first.last)


class _Run:
    """Serves the queue as the scheduler does, until the ``wanted`` requests have started or their waits have ended."""

    def __init__(self, state: State, wanted: Collection[str], max_work: int) -> None:
        self.turns: dict[str, Turn] = {}
        self.lapsed: dict[str, datetime] = {}  # by server: the end of its wait
        self.last = state
        self._wanted, self._work, self._max_work = set(wanted), 0, max_work
        self._future, self._backlog = Future(state), Backlog(state)
        self._requests = {each.server: each for each in state.waiting}  # and those of servers that are preempted
        self._first_waiting, self._began = set(self._requests), state.now
        self._expiries = {
            each.server: state.now + timedelta(seconds=each.patience) for each in state.waiting if each.patience < inf
        }
        self._expiring = sorted(self._expiries, key=self._expiries.__getitem__, reverse=True)
        self._refused = [each.server for each in state.waiting if each.refused_on]
        self._open_hosts = OpenHosts(state)
        self._deciding: list[str] = []  # of the last pass
        self._has_preemptible = any(each.preemptible for group in (state.holders, state.waiting) for each in group)
        self._minds_shutdowns = True  # whether the end of a turn can change a pass, before its hand-over has ended
        self._copies: dict[str, tuple[datetime, Holder]] = {}  # the servers that claim when their disks have arrived
        self._preempted: set[str] = set()
        self._idle_victims: list[Holder] = []
        self._after_idle: set[str] = set()  # the requests for which those were released

    @property
    def work(self) -> int:
        return self._work + 2 * self._backlog.work

    def run(self) -> None:
        while self.work < self._max_work:
            if self._serve():
                continue
            is_done = not self._wanted and not self._future.has_heir(self.turns)
            if is_done or len(self.turns) >= MAX_TURNS or not self._advance():
                break
        for server in self._future.carried_on.keys() & self.turns.keys():
            turn = self.turns[server]
            self.turns[server] = turn._replace(place=Place(turn.place.host, self._future.carried_on[server]))

    # --- one moment ---

    def _serve(self) -> bool:
        """Run a pass, if one could have an effect. Return whether another at the same time could too."""
        future = self._future
        self._deciding = []
        self._minds_shutdowns = self._has_preemptible or bool(future.reservations or future.idle)
        open_hosts = self._open_hosts.update(future)
        if not open_hosts and not future.reservations:
            return False
        state = future.state()
        planner = Planner(state)
        planner.table.preemption |= self._has_preemptible and any(each.preemptible for each in self._backlog.shortest())
        if future.review(planner.table):  # the scheduler stores the slots' hosts, and plans from those
            self._work += _pass_work(planner)
            return True
        short_pass = ShortPass(planner, self._backlog, open_hosts, self._expiries)
        short_pass.run()
        self._work += _pass_work(planner)
        self._deciding = short_pass.deciding()
        self._minds_shutdowns |= any(each.start >= UNDATED for each in planner.promises.values())
        self._wake_for_promises(planner)
        has_preempted = self._preempt(planner.preemptions)
        if planner.starts:
            return self._apply_starts(short_pass)
        return has_preempted or self._release_idle(state)

    def _apply_starts(self, short_pass: ShortPass) -> bool:
        """Return whether a request could follow at once, because the order or the chosen devices now allow it."""
        planner, overtaken = short_pass.planner, short_pass.overtaken()
        is_final = not (overtaken or self._minds_shutdowns) and short_pass.is_final()
        for server in overtaken:
            self._backlog.put(self._backlog.requests[server]._replace(protected=self._future.now))
        for start in planner.starts.values():
            self._start(start, planner.table)
        self.last = self._future.state()
        self._open_hosts.update(self._future)
        return not is_final or self._head(self.last) != self._deciding

    def _preempt(self, preemptions: Sequence[Preemption]) -> bool:
        self._preempted.update(victim for each in preemptions for victim in each.victims)
        stopped = [each for each in preemptions if self._stop(each.victims, each.server)]
        return bool(stopped)

    def _wake_for_promises(self, planner: Planner) -> None:
        """A protected request stops collecting devices once its promise is near."""
        for server, promise in planner.promises.items():
            if planner.far < promise.start < UNDATED and self._backlog.requests[server].protected:
                self._future.wake_at(planner.table.time(promise.start - planner.far + 1))

    def _release_idle(self, state: State) -> bool:
        due = {server for server, time in state.idle.items() if time <= state.now}
        if not any(each.server in due and each.host in self._open_hosts.hosts for each in state.holders):
            return False
        waiting = list(self._backlog.requests.values())
        self._work += 4 * len(waiting)
        if (release := idle_victims(replace(state, waiting=waiting))) is None:
            # Whether a release helps depends on the promises that would then be made.
            head = self._backlog.first(state, max(len(self._deciding), 2 * state.rules.depth))
            self._deciding = [each.server for each in head]
            if self._future.has_hand_overs:  # it also depends on how long those still take
                self._future.wake_at(state.now + timedelta(seconds=REVIEW_SECONDS))
            return False
        self._idle_victims += [each for each in state.holders if each.server in release.victims]
        self._after_idle.add(release.server)
        return self._stop(release.victims, release.server)

    def _stop(self, victims: Collection[str], server: str) -> bool:
        """Stop servers for a request, whose wait then lasts until their hand-over ends. Return whether any still ran."""
        future = self._future
        holders = [each for on_host in future.holders.values() for each in on_host.values() if each.server in victims]
        stopped = [each for each in holders if future.stop(each._replace(keeps_disk=True))]
        if self._expiries.get(server, datetime.max) <= future.now + timedelta(seconds=future.rules.turnover):
            del self._expiries[server]
        return bool(stopped)

    def _start(self, start: Start, table: Timetable) -> None:
        future, request = self._future, self._backlog.pop(start.server)
        self._expiries.pop(start.server, None)
        holder = future.start(request, start.host, start.reservation)
        delay = request.delay_on(start.host)
        begins = future.now if future.now == self._began and not delay else table.time(delay)
        if request.affinity is not None:
            self._follow(request.affinity, start.host)
        if holder.copying:
            self._copies[start.server] = table.time(delay), holder
            future.wake_at(table.time(delay))
        elif start.server in self._first_waiting and start.server not in self.turns:
            self.turns[start.server] = Turn(begins, Place(start.host, start.reservation), self._is_after_idle(holder))
            self._wanted.discard(start.server)

    def _is_after_idle(self, holder: Holder) -> bool:
        cards = cards_of(self._future.hosts[holder.host].pools)
        victims = (each for each in self._idle_victims if each.host == holder.host)
        return holder.server in self._after_idle or any(cards.compete(each.demand, holder.demand) for each in victims)

    def _follow(self, group: str, host: str) -> None:
        """Tie the rest of an affinity group to the host of its first server."""
        for request in [each for each in self._backlog.requests.values() if each.affinity == group]:
            self._backlog.put(request._replace(host=request.host or host, unplaced_members=frozenset()))

    # --- from one moment to the next ---

    def _advance(self) -> bool:
        """Go to the next time at which a pass could decide otherwise than the last. Return whether there is one."""
        future = self._future
        while self.work < self._max_work:
            change = min(filter(None, (future.next_change(), self._next_expiry())), default=None)
            reordering = self._next_reordering(change or future.now + HORIZON)
            if (time := reordering or change) is None:
                break
            freed, is_woken = future.advance(max(time, future.now))
            for holder in freed:
                self._after_hand_over(holder)
            has_lost_promise = not self._end_waits().isdisjoint(self._deciding)
            self._end_copies()
            has_shutdown = self._minds_shutdowns and future.changed
            if any((reordering, freed, is_woken, has_lost_promise, has_shutdown)):
                return True
        return False

    def _next_reordering(self, latest: datetime) -> datetime | None:
        """Return the first of the scheduler's regular passes at which usage has changed the deciding part of the order."""
        now, step = self._future.now, timedelta(seconds=REVIEW_SECONDS)

        def state_at(passes: int) -> State:
            return self._future.state(min(now + passes * step, latest))

        def differs(passes: int) -> bool:
            return passes > 0 and self._head(state_at(passes)) != self._deciding

        def rivals_differ(passes: int) -> bool:
            self._work += _state_work(state := state_at(passes)) + 2 * len(rivals)
            return [each.server for each in in_order(state, rivals)][: len(self._deciding)] != self._deciding

        last = ceil((latest - now) / step)
        if not self._deciding or last < 1 or (head := self._head(state_at(last))) == self._deciding:
            return None
        # The requests that are first before and after nearly always suffice to find the time, at a tenth of the cost.
        rivals = [self._backlog.requests[server] for server in dict.fromkeys(self._deciding + head)]
        passes = bisect_left(range(last), True, lo=1, key=rivals_differ)
        if not differs(passes) or differs(passes - 1):
            passes = bisect_left(range(last), True, lo=1, key=differs)
        return min(now + passes * step, latest)

    def _head(self, state: State) -> list[str]:
        """Return the first servers of the order in this state, as many as decided the last pass."""
        self._work += _state_work(state)
        return [each.server for each in self._backlog.first(state, len(self._deciding))] if self._deciding else []

    def _next_expiry(self) -> datetime | None:
        while self._expiring and self._expiring[-1] not in self._expiries:
            self._expiring.pop()
        return self._expiries[self._expiring[-1]] if self._expiring else None

    def _end_waits(self) -> set[str]:
        """Remove the requests that may wait no longer, and return their servers."""
        ended = set()
        while (expiry := self._next_expiry()) is not None and expiry <= self._future.now:
            ended.add(server := self._expiring.pop())
            self.lapsed[server] = self._expiries.pop(server)
            self._backlog.pop(server)
        self._wanted -= ended
        return ended

    def _after_hand_over(self, holder: Holder) -> None:
        for request in [self._backlog.requests[each] for each in self._refused if each in self._backlog.requests]:
            self._backlog.put(request._replace(refused_on=request.refused_on - {holder.host}))
        if holder.server in self._preempted:
            self._preempted.remove(holder.server)
            self._requeue(holder)

    def _end_copies(self) -> None:
        """A server whose disks have arrived comes before all other requests on that host."""
        for server, (arrival, holder) in list(self._copies.items()):
            if arrival <= self._future.now:
                del self._copies[server]
                if server in self._future.holders[holder.host]:
                    self._future.remove(holder)
                at_home = self._restart(self._requests[server], holder)
                self._backlog.put(at_home._replace(host=holder.host, protected=datetime.min))

    def _requeue(self, holder: Holder) -> None:
        """Let a preempted server wait again. Only a request shows what its flavor asks of the hosts."""
        alike = (each for each in self._requests.values() if each.preemptible and each.flavor == holder.flavor)
        request = self._requests.get(holder.server) or next(alike, None)
        if request is not None and holder.owner is not None and holder.server not in self._backlog.requests:
            project, user = holder.owner
            own = request._replace(server=holder.server, project=project, user=user, protected=None)
            self._requests[holder.server] = own
            self._backlog.put(self._restart(own, holder))

    def _restart(self, request: Request, holder: Holder) -> Request:
        host = holder.host if request.host else None
        return request._replace(submitted=self._future.now, host=host, home=holder.host, refused_on=frozenset())


def _state_work(state: State) -> int:
    return 10 + len(state.holders) + len(state.personal_usage)


def _pass_work(planner: Planner) -> int:
    """Return the work of a pass, apart from its order. ``benchmarks/forecast.py`` shows the effect of these weights."""
    state = planner.state
    calendars = 80 + 2 * len(state.holders) + 60 * len(list(planner.table.all_slots()))
    promises = (100 + 19 * len(state.hosts)) * len(planner.promises)
    return _state_work(state) + calendars + 220 * len(planner.starts) + promises + len(planner.held_back)
