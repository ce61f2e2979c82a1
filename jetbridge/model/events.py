"""The event emitted when a request crosses a service boundary."""

from __future__ import annotations

import enum
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field


class HopKind(enum.StrEnum):
    CAST = "CAST"  # a one-way message
    CALL = "CALL"  # a blocking call, in process or over the bus
    REST = "REST"  # HTTP to a service
    LIBRARY = "LIBRARY"  # libvirt, VFIO, sysfs


@dataclass(frozen=True)
class HopEvent:
    """One hop of a request between services.

    ``source`` and ``target`` are service names, such as api, compute:HOST or libvirt. ``what`` names the message or
    call. ``at`` is a Unix time, and ``seconds`` is the duration, once known.

    Two fields keep the names of stored columns: ``seam`` is the kind of hop, and ``essentials`` holds its attributes.
    """

    seam: HopKind
    source: str
    target: str
    what: str
    request_id: str | None
    server: str | None
    at: float
    seconds: float | None = None
    essentials: Mapping[str, str] = field(default_factory=dict)


EventSink = Callable[[HopEvent], None]
"""Receives an event. It must return quickly and never raise."""


def no_events(event: HopEvent) -> None:
    """Discard the event."""
