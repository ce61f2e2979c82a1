"""Reads what a guest's reporter says about the state of each GPU. Pure.

The guest can send anything. Only a short line of a fixed form counts, and it is only ever shown.
"""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from typing import NamedTuple

PREFIX = b"gpus"
MAX_GPUS = 32
MAX_SILENCE = timedelta(minutes=5)
"""The reporter sends a line once a minute."""

_GPU = (
    rb" ([0-9a-f]{4,8}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]),([0-9a-f]{4}):([0-9a-f]{4})"
    rb",([A-Za-z0-9_-]{1,32}),([a-z-]{1,32})"
)
_ONE_GPU = re.compile(_GPU)
_LINE = re.compile(rb"%b(?:%b){0,%d}" % (PREFIX, _GPU, MAX_GPUS))
_NO_DRIVER = "-"


class ReportedGpu(NamedTuple):
    """``address`` is the guest's. ``condition`` is ``ok``, or the fault that the reporter has found."""

    address: str
    vendor_id: str
    product_id: str
    driver: str | None
    condition: str


class Watch(NamedTuple):
    """What an agent remembers of a guest's reporter: its latest state line, and when it last sent anything."""

    run: int
    size: int
    heard_at: datetime
    line: str | None

    def current_line(self, now: datetime) -> str | None:
        return self.line if now - self.heard_at <= MAX_SILENCE else None


def is_state_line(line: bytes) -> bool:
    return _LINE.fullmatch(line) is not None


def watched(before: Watch | None, run: int, size: int, tail: bytes, now: datetime) -> Watch:
    """Take in the end of the ``size`` bytes that the reporter has sent in this run of the guest."""
    if before is not None and before.run != run:
        before = None
    *lines, _ = tail.split(b"\n")
    states = [each for each in lines if each.startswith(PREFIX)]
    line = before.line if before else None  # the file may have been rotated
    if states:
        line = states[-1].decode() if is_state_line(states[-1]) else None
    heard_at = before.heard_at if before and before.size == size else now
    return Watch(run, size, heard_at, line)


def gpus_in(line: str) -> list[ReportedGpu]:
    """Return the GPUs of a state line."""
    found = []
    for fields in _ONE_GPU.findall(line.encode()):
        address, vendor_id, product_id, driver, condition = (each.decode() for each in fields)
        found.append(ReportedGpu(address, vendor_id, product_id, None if driver == _NO_DRIVER else driver, condition))
    return found
