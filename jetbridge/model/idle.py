"""Decides when a server that holds GPUs without using them is warned, and from when it may be released. Pure."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import NamedTuple

from jetbridge.limits import POSTPONED_DAYS
from jetbridge.model.flavor import Flavor
from jetbridge.model.guests.load import BUSY_PERCENT, IDLE_KEY, Sample
from jetbridge.model.server import VmState
from jetbridge.model.time_limit import parse_duration

WARNING_KEY = "jetbridge:idle_warning"
WHEN_KEY = "jetbridge:idle_release"
WHEN_NEEDED, ALWAYS = "when_needed", "always"
WARNING_ACTION = "idle_warning"

DEFAULT_WARNING = timedelta(minutes=15)
MAX_POSTPONEMENT = timedelta(days=POSTPONED_DAYS.maximum)
RELEASABLE = (VmState.ACTIVE, VmState.STOPPED)
"""In any other state, such as an unconfirmed resize, the owner is in the middle of something."""
BUSY_VCPUS = 0.25
"""Not a share of all vCPUs, because one thread that prepares data is work, also in a large guest."""
BUSY_BYTES_PER_SECOND = 1 << 20
"""A download or a copy needs little CPU time, and is work too."""


class Idleness(NamedTuple):
    """A server was idle from ``since`` to ``until``. Its warning has set ``release_at``."""

    since: datetime | None = None
    until: datetime | None = None
    release_at: datetime | None = None

    @property
    def is_due(self) -> bool:
        """Whether it is known to have stayed idle throughout its warning."""
        return self.release_at is not None and self.until is not None and self.until >= self.release_at


def idle_limit(flavor: Flavor) -> timedelta | None:
    seconds = parse_duration(flavor.extra_specs.get(IDLE_KEY, ""))
    return timedelta(seconds=seconds) if seconds else None


def releases_always(flavor: Flavor) -> bool:
    """Return whether an idle server is released even if no request needs its devices."""
    return flavor.extra_specs.get(WHEN_KEY) == ALWAYS


def advanced(before: Idleness, sample: Sample | None, vcpus: int) -> Idleness:
    """Extend the idle period by a sample. Activity ends the period and its warning, and so does missing data."""
    if sample is None or sample.reported_at is None:
        return Idleness()
    load, until = sample.load, sample.reported_at
    if load.gpu_peak is None or load.gpu_peak >= BUSY_PERCENT or sample.busy_share:
        return Idleness()
    if load.cpu is None or load.cpu / 100 * vcpus >= BUSY_VCPUS:
        return Idleness()
    if max(load.disk or 0, load.network or 0) >= BUSY_BYTES_PER_SECOND:
        return Idleness()
    return Idleness(before.since or until, until, before.release_at)


def needs_warning(idleness: Idleness, flavor: Flavor) -> bool:
    since, until, release_at = idleness
    if since is None or until is None or release_at is not None or (limit := idle_limit(flavor)) is None:
        return False
    return until - since >= limit


def warned(idleness: Idleness, flavor: Flavor, now: datetime) -> Idleness:
    return idleness._replace(release_at=release_time(flavor, now))


def release_time(flavor: Flavor, warned_at: datetime) -> datetime:
    seconds = parse_duration(flavor.extra_specs.get(WARNING_KEY, ""))
    return warned_at + (timedelta(seconds=seconds) if seconds else DEFAULT_WARNING)
