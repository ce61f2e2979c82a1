"""Turns a guest's counters and its GPU reports into its load. Pure.

The reports come from the guest, so they may be absent, malformed or a flood. All of these make the GPU load unknown.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from statistics import fmean
from typing import NamedTuple

from jetbridge.limits import LOAD_DAYS
from jetbridge.model.flavor import Flavor
from jetbridge.model.guests import gpu_report
from jetbridge.pci.parsing import lenient_bool

REPORT_KEY = "jetbridge:report_load"
IDLE_KEY = "jetbridge:idle_limit"

PORT = "org.jetbridge.load"
"""The name of the virtio-serial port to which the guest's reporter writes."""
TAIL_BYTES = 2048
"""How much of the reports a host reads. That is an hour of them, with eight GPUs."""
BUSY_PERCENT = 5
"""A GPU is busy from this utilisation on. A desktop that nobody uses stays below it."""

HISTORY = timedelta(days=LOAD_DAYS.maximum)
STEP = timedelta(minutes=10)
"""The resolution of the history."""

_REPORT = re.compile(rb"gpu (100|[1-9]?[0-9]) (100|[1-9]?[0-9]) (100|[1-9]?[0-9])")
_MIN_INTERVAL, _MAX_INTERVAL = timedelta(seconds=5), timedelta(hours=2)
# The reporter writes once a minute, and later if nvidia-smi is slow. Its minutes do not line up with the host's passes.
_REPORT_PERIOD, _REPORT_DELAY = timedelta(seconds=90), timedelta(seconds=120)
_FLOOD_PERIOD, _SPARE_REPORTS = timedelta(seconds=20), 3
_MAX_COUNTER = 1 << 64


def reports_load(flavor: Flavor) -> bool:
    """Return whether the flavor's guests get the reporter. An idle limit needs it, and so implies it."""
    specs = flavor.extra_specs
    return lenient_bool(specs[REPORT_KEY]) if REPORT_KEY in specs else IDLE_KEY in specs


@dataclass(frozen=True)
class Counters:
    """A guest's totals since its start, with None where the hypervisor gave none. ``run`` changes at each start.

    ``reports`` are the last ``TAIL_BYTES`` of the ``report_bytes`` that its reporter has written.
    """

    run: int
    cpu_ns: int | None = None
    disk_bytes: int | None = None
    network_bytes: int | None = None
    report_bytes: int = 0
    reports: bytes = b""


class Load(NamedTuple):
    """Means over a period, with None for unknown. ``gpu_peak`` is the highest value of any GPU.

    The GPUs and the vCPUs are in percent of all of them. Disk and network are in bytes per second, both directions.
    """

    gpu: float | None = None
    gpu_peak: float | None = None
    cpu: float | None = None
    disk: float | None = None
    network: float | None = None


class GpuReport(NamedTuple):
    """In percent. ``busy`` is the share of the GPUs' time at ``BUSY_PERCENT`` or more."""

    mean: float
    peak: float
    busy: float


class Sample(NamedTuple):
    """The load during the last ``seconds``. The GPU figures hold until ``reported_at``."""

    seconds: float
    load: Load
    busy_share: float | None = None
    reported_at: datetime | None = None


@dataclass(frozen=True)
class Meter:
    """What an agent remembers of a guest between two passes. ``offset`` is the end of the reports that it has read."""

    at: datetime
    counters: Counters
    offset: int
    reported_at: datetime
    gpu: GpuReport | None = None

    @classmethod
    def start(cls, counters: Counters, now: datetime) -> Meter:
        return cls(now, replace(counters, reports=b""), counters.report_bytes, now)

    def is_fresh(self, now: datetime) -> bool:
        """Return whether it is too early for a meaningful sample."""
        return self.at <= now < self.at + _MIN_INTERVAL

    def covers(self, counters: Counters, now: datetime) -> bool:
        """Return whether the counters continue this meter's. A restart of the guest or a long gap ends that."""
        return counters.run == self.counters.run and self.at < now <= self.at + _MAX_INTERVAL


def measure(meter: Meter | None, counters: Counters, vcpus: int, now: datetime) -> tuple[Meter, Sample | None]:
    """Return the next meter, and a running guest's load since the previous one."""
    if meter is None or not meter.covers(counters, now):
        return Meter.start(counters, now), None
    seconds, before = (now - meter.at).total_seconds(), meter.counters
    meter = _with_reports(replace(meter, at=now, counters=replace(counters, reports=b"")), counters)
    cpu_ns = _rate(before.cpu_ns, counters.cpu_ns, seconds)
    load = Load(
        cpu=None if cpu_ns is None else min(cpu_ns / 1e7 / max(vcpus, 1), 100),
        disk=_rate(before.disk_bytes, counters.disk_bytes, seconds),
        network=_rate(before.network_bytes, counters.network_bytes, seconds),
    )
    if (gpu := meter.gpu) is None:
        return meter, Sample(seconds, load)
    return meter, Sample(seconds, load._replace(gpu=gpu.mean, gpu_peak=gpu.peak), gpu.busy / 100, meter.reported_at)


def measure_stopped(meter: Meter | None, run: int, now: datetime) -> tuple[Meter, Sample | None]:
    """Like ``measure``, for a guest that is off and still holds its devices. It is known to use nothing."""
    counters = Counters(run)
    if meter is None or not meter.covers(counters, now):
        return Meter.start(counters, now), None
    return Meter.start(counters, now), Sample((now - meter.at).total_seconds(), Load(0, 0, 0, 0, 0), 0, now)


def merged(first: Load, first_seconds: float, second: Load, second_seconds: float) -> Load:
    """Return the load over two periods."""

    def mean(a: float | None, b: float | None) -> float | None:
        return b if a is None else a if b is None else fmean((a, b), (first_seconds, second_seconds))

    peaks = [each.gpu_peak for each in (first, second) if each.gpu_peak is not None]
    return Load(*map(mean, first, second))._replace(gpu_peak=max(peaks, default=None))


def step_of(time: datetime) -> datetime:
    return time - (time - datetime.min) % STEP


def _rate(before: int | None, after: int | None, seconds: float) -> float | None:
    """A total falls when a disk or a NIC is detached."""
    if before is None or after is None or not 0 <= before <= after < _MAX_COUNTER:
        return None
    return (after - before) / seconds


def _with_reports(meter: Meter, counters: Counters) -> Meter:
    """Take in the reports that have arrived since the meter's offset. They must be well formed, and come in time."""
    now, size, tail = meter.at, counters.report_bytes, counters.reports[-TAIL_BYTES:]
    unknown = replace(meter, offset=size, reported_at=now, gpu=None)
    if not 0 <= size - meter.offset <= len(tail):  # a flood, or the file was rotated
        return unknown
    *lines, unfinished = tail[len(tail) - (size - meter.offset) :].split(b"\n")
    lines = [line for line in lines if not gpu_report.is_state_line(line)]
    is_overlong = len(unfinished) > len(b"gpu 100 100 100") and not unfinished.startswith(gpu_report.PREFIX)
    matches = [found for line in lines if (found := _REPORT.fullmatch(line))]
    waited = now - meter.reported_at
    if len(matches) < len(lines) or is_overlong:
        return unknown
    if not (waited - _REPORT_DELAY) / _REPORT_PERIOD <= len(lines) <= waited / _FLOOD_PERIOD + _SPARE_REPORTS:
        return unknown
    if not lines:
        return replace(meter, offset=size - len(unfinished))
    means, peaks, busy = zip(*(map(int, each.groups()) for each in matches), strict=True)
    report = GpuReport(fmean(means), max(*peaks, *means), fmean(busy))
    return replace(meter, offset=size - len(unfinished), reported_at=now, gpu=report)
