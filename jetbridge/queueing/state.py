"""The input of the policy: hosts, the servers that hold devices, waiting requests and reservations, at one time."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple


class Pool(NamedTuple):
    """Equal devices of one card: a whole GPU, the VFs of one PF, the vGPUs of one type, or an accelerator's handles.

    Pools with the same ``card`` exclude each other: while a device of one is in use, the others offer nothing.
    ``count`` includes the devices in use. ``withheld`` of them have failed or are disabled, and no server holds those.
    """

    name: str
    card: str
    count: int = 1  # type: ignore[assignment]  # hides tuple.count
    withheld: int = 0


@dataclass(frozen=True)
class Host:
    """``amounts`` is the capacity for servers by resource, such as CPUs and memory. Pool names are unique in a host.

    A host that is down or disabled is not ``available``.
    """

    name: str
    pools: tuple[Pool, ...] = ()
    amounts: Mapping[str, int] = field(default_factory=dict)
    available: bool = True


class Need(NamedTuple):
    """``count`` devices from any of the named pools. The host chooses among them, so the policy assumes the worst."""

    count: int  # type: ignore[assignment]
    pools: frozenset[str]


class Demand(NamedTuple):
    """What one server takes of one host. ``amounts`` are pairs of a resource of ``Host.amounts`` and a quantity."""

    needs: tuple[Need, ...] = ()
    amounts: tuple[tuple[str, int], ...] = ()

    @property
    def devices(self) -> int:
        return sum(need.count for need in self.needs)


@dataclass(frozen=True, eq=False)
class Shape:
    """A kind of server: its demand on each host whose filters it would pass if the host were empty.

    Shapes are compared by identity. Equal requests must share one, because the policy examines each shape only once.
    """

    demands: Mapping[str, Demand]


class Holder(NamedTuple):
    """A server that holds resources or is about to claim them, or devices that are being cleaned.

    After the claim, each ``Need`` of ``demand`` names one pool. ``ends`` is the deadline of the time limit, if any.
    A ``leaving`` holder is being stopped, deleted or cleaned, and its ``ends`` is when that began, if it is known.
    """

    server: str
    host: str
    demand: Demand
    ends: datetime | None = None
    leaving: bool = False
    preemptible: bool = False
    started: datetime | None = None
    reservation: str | None = None


class Request(NamedTuple):
    """A create, start, unshelve or move of one server.

    - ``seconds`` is how long its time limit lets it hold the devices, or None without a limit.
    - ``host`` is the only host allowed, as for the start of a released server.
    - ``flavor`` lets it use a reservation of its project for that flavor. With None it uses no reservation.
    - ``protected`` is the time at which a plan listed it in ``Plan.protect``.
    - ``refused_on`` are hosts that the scheduler has just refused for a reason that the policy does not see.
    """

    server: str
    project: str
    shape: Shape
    submitted: datetime
    seconds: int | None = None
    host: str | None = None
    preemptible: bool = False
    flavor: str | None = None
    protected: datetime | None = None
    refused_on: frozenset[str] = frozenset()


class Reservation(NamedTuple):
    """Capacity for some servers of one flavor. ``hosts`` has the host of each, so its length is their number."""

    id: str
    project: str
    flavor: str
    shape: Shape
    start: datetime
    end: datetime
    hosts: tuple[str, ...]


class Rules(NamedTuple):
    """A holder's devices are free ``grace_seconds`` and ``cleaning_seconds`` after its end.

    The first ``depth`` requests that cannot start get a promise. So does the first that competes with none of them.
    """

    grace_seconds: int = 60
    cleaning_seconds: int = 60
    depth: int = 8

    @property
    def turnover(self) -> int:
        return self.grace_seconds + self.cleaning_seconds


@dataclass(frozen=True)
class State:
    """``usage`` is each project's decayed device-hours. ``reservations`` are in the order in which they were granted."""

    now: datetime
    hosts: Sequence[Host]
    holders: Sequence[Holder] = ()
    waiting: Sequence[Request] = ()
    reservations: Sequence[Reservation] = ()
    usage: Mapping[str, float] = field(default_factory=dict)
    rules: Rules = field(default_factory=Rules)
