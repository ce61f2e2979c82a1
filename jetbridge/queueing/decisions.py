"""The output of the policy."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from datetime import datetime
from typing import NamedTuple


class Cause(enum.StrEnum):
    """Why a request cannot start now."""

    BUSY = "busy"  # servers hold the resources
    CROWDED = "crowded"  # the devices are free, but servers hold the memory or CPUs of their host
    QUEUED = "queued"  # free resources are promised to waiting requests
    KEPT = "kept"  # the same, but the promise is undated, so nobody knows for how long
    RESERVED = "reserved"  # a reservation needs the free resources before the request would end
    PREEMPTING = "preempting"  # preemptible servers must shut down first
    IDLE = "idle"  # idle servers hold the resources until their warnings end
    STAYING = "staying"  # its own host is free sooner than a copy of its disks would end
    APART = "apart"  # it could start, but the other servers of its affinity group could not join it
    UNFIT = "unfit"  # the scheduler would refuse it even with the devices, as for lack of disk space
    UNAVAILABLE = "unavailable"  # it fits only with hosts or devices that are down, disabled or faulty
    NEVER = "never"  # it would not fit on any empty host


class Start(NamedTuple):
    """A waiting request that may start now, on this host only. In a ``reservation``, the server ends with it."""

    server: str
    host: str
    reservation: str | None = None


class Place(NamedTuple):
    """Where a request is expected to run. If it takes a slot, ``reservation`` is the last that it would carry on into."""

    host: str
    reservation: str | None = None


class Turn(NamedTuple):
    """When and where a server begins to run. With ``after_idle``, it counts on the release of idle servers."""

    start: datetime
    place: Place
    after_idle: bool = False


class Wait(NamedTuple):
    """A request that keeps waiting. ``position`` starts at 1. ``expected`` is None where it is not known.

    ``host`` is the promised one, and ``reason`` the scheduler's text for ``Cause.UNFIT``. If free devices stay idle for
    this request and no end is known, ``in_the_way`` has the servers without a time limit that it waits for, largest first.
    ``unused`` has the reservations whose unused devices it waits for. ``starts_with`` is the longest duration that it
    could state to start now, in seconds. ``place`` belongs to ``expected``, and may differ from the promise.
    ``unusable`` is a reservation of its project that it waits behind, because that is for another flavor or server.
    It ``would_borrow`` now if its job resumed.
    """

    position: int
    cause: Cause
    expected: datetime | None = None
    host: str | None = None
    reason: str | None = None
    in_the_way: tuple[str, ...] = ()
    unused: tuple[str, ...] = ()
    starts_with: int | None = None
    place: Place | None = None
    unusable: str | None = None
    would_borrow: bool = False


class Preemption(NamedTuple):
    """The servers to shut down for the waiting request ``server``."""

    server: str
    victims: tuple[str, ...]


class Plan(NamedTuple):
    """What to do now.

    ``protect`` are requests that a smaller one has overtaken. The caller stores the time as ``Request.protected``.
    ``review_at`` is when time alone can next change the plan. ``wanted`` has the servers without a time limit whose
    devices another person waits for, each with one such request. ``loans`` start as preemptible servers.
    """

    starts: tuple[Start, ...] = ()
    preemptions: tuple[Preemption, ...] = ()
    protect: tuple[str, ...] = ()
    review_at: datetime | None = None
    wanted: Mapping[str, str] = {}
    loans: tuple[Start, ...] = ()


class Admission(NamedTuple):
    """The hosts on which a request that does not wait may start now, in a ``reservation`` or outside all of them.

    Without hosts, ``cause`` says why. ``refused`` has the hosts that it must not take, even if the scheduler finds room.
    """

    hosts: frozenset[str]
    reservation: str | None = None
    cause: Cause | None = None
    refused: Mapping[str, Cause] = {}


class Grant(NamedTuple):
    """The host of each server of a new reservation. If it is refused, ``earliest`` is the first possible start, if any.

    The new reservation bears each hand-over: its devices may be ready ``delay`` seconds after its start, and its servers
    stop ``early`` seconds before its end. ``reason`` is the scheduler's text for ``Cause.UNFIT``.
    """

    hosts: tuple[str, ...]
    earliest: datetime | None = None
    cause: Cause | None = None
    delay: int = 0
    early: int = 0
    reason: str | None = None


class ReservationPlacement(NamedTuple):
    """A reservation's hosts after replacing lost capacity. It is at risk if ``missing`` servers have no place.

    ``reason`` is the scheduler's text, if the devices are not the cause. ``heirs`` are the servers that carry on into it
    from an earlier reservation.
    """

    hosts: tuple[str, ...]
    missing: int = 0
    reason: str | None = None
    heirs: tuple[str, ...] = ()
