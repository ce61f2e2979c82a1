"""The simulation of ``world.py`` with borrowers that ask for every flavor on every host, all the time."""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from jetbridge.queueing.decisions import Start
from jetbridge.queueing.policy import plan
from tests.unit.queueing.world import FLAVORS, RULES, World, seconds

GREEDY = "greedy"
WITH_CHOICE = "any", "anyx3", "mixed", "small", "large"


@dataclass
class GreedyWorld(World):
    """Requests are served oldest first, and those of the borrowers last. A borrower never ends by itself.

    ``due`` has the time by which a request must start, because it would have started without the borrowers. That
    holds unless something else happens during the hand-over, such as the start of a request that comes first by then.
    """

    due: dict = field(default_factory=dict)
    _beside: dict = field(default_factory=dict)  # by server: the starts that would have come with its own

    @property
    def state(self):
        return replace(super().state, usage={GREEDY: 1})

    def serve(self):
        self._note_who_would_start()
        super().serve()
        self._borrow()

    def _note_who_would_start(self):
        if not self.waiting or not any(each.borrows for each in self.holders.values()):
            return
        without = replace(self.state, holders=[each for each in self.holders.values() if not each.borrows])
        starts = plan(without).starts
        for server in (self.due.keys() & self.waiting.keys()) - {each.server for each in starts}:
            if self.due[server] >= self.now:  # another request comes first by now
                del self.due[server]
        for start in starts:
            if start.server not in self.due and _could_start_later(without, start):
                self.due[start.server] = self.now + self._hand_overs(start, starts) * seconds(RULES.turnover + 1)
                self._beside[start.server] = starts

    def _hand_overs(self, start, starts):
        """If a server could take either of two models or shared cards, only its claim shows what it leaves."""
        shapes = [self.waiting[each.server].shape for each in starts if each.host == start.host]
        return len(shapes) if any(self.shapes[flavor] in shapes for flavor in WITH_CHOICE) else 1

    def claim(self, request, host, reservation):
        super().claim(request, host, reservation)
        if not request.preemptible:
            self.forget_due(Start(request.server, host, reservation))

    def forget_due(self, start=None):
        """Release the requests that are not yet late, except for those that expected this start."""
        for server, time in list(self.due.items()):
            if server not in self.started and time >= self.now and start not in self._beside[server]:
                del self.due[server]

    def _borrow(self):
        """Take every loan, and as a further loan each regular turn that is left over."""
        greedy = {}
        for flavor in self.rng.sample(list(FLAVORS), len(FLAVORS)):
            for host in self.shapes[flavor].demands:
                request = self.request(flavor, project=GREEDY, seconds=None, host=host, home=host)
                greedy[request.server] = request._replace(can_borrow=True, resumes=True)
        decided = plan(replace(self.state, waiting=[*self.waiting.values(), *greedy.values()]))
        self.counts["loans"] += len(decided.loans)
        vacated = {self.holders[each.victims[0]].host for each in decided.preemptions}  # only in this plan
        for server, host, _ in (*decided.starts, *decided.loans):
            if server in greedy and host not in vacated:
                self.claim(greedy[server]._replace(preemptible=True), host, None)
                self.holders[server] = self.holders[server]._replace(borrows=True)


def _could_start_later(state, start):
    """A turn that fills a gap before a promise to within one hand-over no longer fits that gap afterwards."""

    def longer(request):
        return request._replace(seconds=request.seconds and request.seconds + RULES.turnover + 1)

    waiting = [longer(each) if each.server == start.server else each for each in state.waiting]
    return start in plan(replace(state, waiting=waiting)).starts
