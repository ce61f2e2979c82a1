"""Generates a team's requests, the passing of time, hardware changes and faults.

The sequence depends only on the seed, never on the cloud's responses. An operation with a ``die`` uses it to choose among
what the cloud has and offers at that moment.
"""

from __future__ import annotations

import random
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import cycle, islice

from jetbridge.model.workflow import WORKFLOWS
from jetbridge.steps.observer import Moment
from tests.kill.steps import PARTS
from tests.long import (  # noqa: F401  they register situations and activities
    borrowing,
    card_errors,
    clock_steps,
    durations,
    jobs,
    lost_host,
    lost_machine,
    panics,
    recipes,
    visits,
)
from tests.long.activities import ACTIVITIES, ACTIVITY_WEIGHTS
from tests.long.fleet import ADMIN, FLAVORS, GENERATED, HARDWARE, HOSTS, MEMBERS, REBUILDS, Site
from tests.long.situations import SITUATIONS
from tests.system.support.child import SENT, KillPoint

MESSAGES = ("select-host", "select_destinations", "claim", "stop", "define_domain", "destroy_domain")
PHASE = 125
"""After this many operations, the team prefers other flavors."""


@dataclass(frozen=True)
class Boot:
    user: str
    flavor: str
    volume: str | None = None  # a new volume: "blank", or "image" for one that the server boots from
    group: str | None = None  # the policy of the project's server group


@dataclass(frozen=True)
class Act:
    """Choose a server, and mostly one of its allowed actions. ``flavor`` is the first choice for a resize."""

    die: int
    flavor: str


@dataclass(frozen=True)
class Reserve:
    """``what`` is flavor, server (a released one) or adjoining (to one of the project's reservations)."""

    die: int
    user: str
    flavor: str
    what: str = "flavor"
    in_hours: int = 0
    hours: int = 2
    count: int = 1


@dataclass(frozen=True)
class UseReservation:
    """``what`` is start, release (one of its servers), spoil (release with a broken cleaner), change (any
    action on one of its servers), extend, shorten or delete.
    """

    die: int
    what: str


@dataclass(frozen=True)
class UseVolume:
    """``what`` is create, attach, detach, extend, snapshot or delete (also of a snapshot)."""

    die: int
    what: str


@dataclass(frozen=True)
class UseNetwork:
    """``what`` is one of ``NETWORK_USES``."""

    die: int
    what: str


@dataclass(frozen=True)
class Image:
    """``what`` is upload, edit or delete. ``die`` picks any image, even a shelved disk or an unfinished snapshot."""

    die: int
    what: str


@dataclass(frozen=True)
class Advance:
    """Let time pass. Without ``minutes``, until the next reservation begins or ends."""

    minutes: int | None = None


@dataclass(frozen=True)
class Laze:
    """For an hour, most guests report that their GPUs are idle. ``die`` picks the others, and an owner who postpones."""

    die: int


@dataclass(frozen=True)
class Quota:
    user: str
    gpus: int  # -1: unlimited


@dataclass(frozen=True)
class Change:
    """Replace a host's hardware by an entry of ``HARDWARE``, while its guests run unless it ``is_shut_down``."""

    host: str
    hardware: str
    is_shut_down: bool = False


@dataclass(frozen=True)
class Trouble:
    """``what`` is a broken cleaner, a slow cleaner, a disabled card, a drain, forced down or dead (loss of power)."""

    host: str
    what: str


@dataclass(frozen=True)
class Repair:
    """End the host's troubles and faults."""

    host: str


@dataclass(frozen=True)
class Hurry:
    """Send the next ``count`` operations without waiting for their results."""

    count: int


@dataclass(frozen=True)
class Kill:
    """Send SIGKILL now, or when the service reaches the given kill point."""

    kill_point: KillPoint | None = None


@dataclass(frozen=True)
class Restart:
    """Stop the service gracefully and start it again."""


@dataclass(frozen=True)
class Settle:
    """Repair all hosts, recover displaced disks, and check the invariants of a cloud at rest."""


@dataclass(frozen=True)
class Backup:
    """Back up without waiting for the operations that run or wait."""

    with_images: bool


@dataclass(frozen=True)
class Restore:
    """Restore the last backup, try to delete every image, and recover the disks that the database has lost."""


@dataclass(frozen=True)
class Rename:
    host: str


@dataclass(frozen=True)
class Do:
    """Do one of ``ACTIVITIES``."""

    die: int
    activity: str


@dataclass(frozen=True)
class Play:
    """Empty the cloud, and play one of ``SITUATIONS``."""

    die: int
    situation: str


@dataclass(frozen=True)
class Finish:
    """Stop and delete every server, and check that nothing is left."""


Operation = object

OPENING = (
    Boot("bo", "spot-vgpu"),
    Boot("bo", "spot-vgpu"),
    Boot("ana", "vgpu"),
    Reserve(0, "cy", "vgpu-turn", in_hours=1),
    Advance(),
    UseReservation(0, "start"),
    *[Boot("bo", "accelerator")] * 2,
    Boot("ana", "accelerator-turn"),
    Laze(0),
)
"""A run has a preemption, uses a reservation and releases an idle server, unless its site has the defaults."""
DEFAULT_OPENING = (Boot("ana", "generated"), Do(0, "guests_report_their_gpus"))
ONE_CARD_OPENING = (Play(0, "a_second_card_runs_a_server_or_the_admin_is_told"),)

WEIGHTS = {
    "boot": 15,
    "act": 50,
    "reserve": 4,
    "reservation": 9,
    "volume": 10,
    "image": 3,
    "network": 8,
    "advance": 5,
    "laze": 0.7,
    "quota": 0.7,
    "change": 1.2,
    "rebuild": 0.8,
    "trouble": 3,
    "hurry": 1.5,
    "failed cleaning": 0.6,
    "situation": 0.7,
    "settle": 0.5,
    "kill": 0.25,
    "arm": 0.4,
    "restart": 0.1,
    "rename": 0.05,
    "backup": 0.15,
    **ACTIVITY_WEIGHTS,
}
NEED_OPTIONS = ("reserve", "reservation", "network", "laze", "failed cleaning")
"""A site with the default settings lacks these."""
VOLUME_USES = (*["attach"] * 5, *["detach"] * 3, "create", "create", "extend", "snapshot", "upload", "delete", "delete")
NETWORK_USES = (
    *("create group", "delete group", "add rule", "delete rule", *["join group", "leave group"] * 2),
    *("get floating IP", "move floating IP", "delete floating IP", "allow destination", "deny destination"),
)
TROUBLES = ("broken cleaner", "slow cleaner", "disabled card", "drain", "drain", "drain", "forced down", "dead")


def operations(seed: int, count: int) -> list[Operation]:
    """Return ``count`` operations. Even a short run has a kill, and a backup with its restore."""
    generated = _Generator(seed, {count // 2: "kill", count * 5 // 8: "backup"}, min(count // 8, 40)).run()
    return [*islice(generated, count - 2), Settle(), Finish()]


class _Generator:
    def __init__(self, seed: int, fixed: dict[int, str], restore_after: int) -> None:
        self._rng, self._fixed, self._restore_after = random.Random(seed), fixed, restore_after
        self._site = Site.of(seed)
        self._kinds = {
            kind: each for kind, each in WEIGHTS.items() if not (self._site.defaults and kind in NEED_OPTIONS)
        }
        if self._site.one_card:  # such a site is about to grow
            self._kinds["rebuild"] *= 5
        self._weights: list[float] = []
        situations = [name for name, each in SITUATIONS.items() if each.suits(self._site)]
        self._situations = cycle(self._rng.sample(situations, len(situations)))
        self._later: list[tuple[int, Operation]] = []
        self._number = 0

    def run(self) -> Iterator[Operation]:
        batch, phase = list(DEFAULT_OPENING if self._site.defaults else OPENING), -1
        batch += ONE_CARD_OPENING if self._site.one_card else ()
        while True:
            yield from batch
            self._number += len(batch)
            if phase != self._number // PHASE:
                phase = self._number // PHASE
                self._weights = [self._popularity(each) for each in self._site.flavors]
            if due := [each for each in self._later if each[0] <= self._number]:
                self._later.remove(due[0])
                batch = [due[0][1]]
            elif fixed := [number for number in self._fixed if number <= self._number]:
                batch = list(self._of_kind(self._fixed.pop(fixed[0])))
            else:
                batch = list(self._of_kind(self._rng.choices(list(self._kinds), list(self._kinds.values()))[0]))

    def _popularity(self, flavor: str) -> float:
        if flavor in GENERATED:
            return self._rng.choice((2, 8))
        if self._site.defaults:
            return 1
        return self._rng.choice((0.2, 0.2, 1, 8)) * (1 + FLAVORS[flavor].gpu)

    def _flavor(self) -> str:
        return self._rng.choices(self._site.flavors, self._weights)[0]

    def _after(self, count: int, operation: Operation) -> None:
        self._later.append((self._number + count, operation))

    def _of_kind(self, kind: str) -> Iterator[Operation]:
        rng = self._rng
        die, user, host = rng.randrange(10**6), rng.choice(MEMBERS), rng.choice(HOSTS)
        match kind:
            case "boot":
                volume = rng.choice(("blank", "image", *[None] * 10))
                yield Boot(user, self._flavor(), volume, rng.choice(("anti-affinity", "affinity", *[None] * 8)))
            case "act":
                yield Act(die, self._flavor())
            case "reserve":
                what = rng.choice(("flavor", "flavor", "flavor", "server", "adjoining"))
                period = rng.choice((0, 0, 1, 3)), rng.choice((1, 3, 8))
                yield Reserve(die, user, self._flavor(), what, *period, rng.choice((1, 1, 2)))
            case "reservation":
                yield UseReservation(
                    die, rng.choice((*["start"] * 5, *["change"] * 3, "release", "extend", "shorten", "delete"))
                )
            case "failed cleaning":
                self._after(rng.randrange(6, 12), Settle())
                yield Reserve(die, user, rng.choice(("one", "one", "accelerator")))
                yield from (UseReservation(die, what) for what in ("start", "spoil", "start"))
            case "volume":
                yield UseVolume(die, rng.choice(VOLUME_USES))
            case "network":
                yield UseNetwork(die, rng.choice(NETWORK_USES))
            case "image":
                yield Image(die, rng.choice(("upload", "edit", "delete", "delete", "delete")))
            case "advance":
                yield Advance(rng.choice((None, None, None, 20, 60, 60, 180)))
            case "laze":
                yield Laze(die)
            case "quota":
                self._after(rng.randrange(10, 60), Quota(user, -1))
                yield Quota(user, rng.randrange(1, 4))
            case "change":
                self._after(rng.randrange(3, 15), Repair(host))
                yield Change(host, rng.choice(HARDWARE))
            case "rebuild":
                self._after(rng.randrange(5, 40), Repair(host))
                yield Change(host, rng.choice(REBUILDS), is_shut_down=True)
            case "trouble":
                self._after(rng.randrange(5, 25), Repair(host))
                yield Trouble(host, rng.choice(TROUBLES))
            case "hurry":
                yield Hurry(rng.randrange(4, 16))
            case _ if kind in ACTIVITIES:
                yield Do(die, kind)
            case "situation":
                yield Play(die, next(self._situations))
            case "settle":
                yield Settle()
            case "kill":
                yield from (Hurry(3), Act(die, self._flavor()), Boot(user, self._flavor()), Kill())
            case "arm":
                yield Kill(_kill_point(rng))
            case "restart":
                yield Restart()
            case "rename":
                yield Rename(host)
            case "backup" if not any(each == Restore() for _, each in self._later):
                self._after(10 + rng.randint(1, self._restore_after), Restore())
                yield from self._busy_backup()

    def _busy_backup(self) -> Iterator[Operation]:
        """Back up while requests wait and others run. Two hosts have an accelerator, so one of these creates waits."""
        yield from (Settle(), Hurry(7))
        yield from (Act(self._rng.randrange(10**6), self._flavor()) for _ in range(3))
        yield from [Boot(ADMIN, "generated" if self._site.defaults else "accelerator-turn")] * 3
        yield Backup(self._rng.random() < 0.5)


def _kill_point(rng: random.Random) -> KillPoint:
    skip = rng.randrange(4)
    if rng.random() < 0.3:
        return KillPoint(rng.choice(MESSAGES), SENT, skip)
    steps = [name for parts in PARTS.values() for name in parts]
    steps += sorted({name for workflow in WORKFLOWS.values() for name in workflow.steps})
    return KillPoint(rng.choice(steps), rng.choice(list(Moment)), skip)
