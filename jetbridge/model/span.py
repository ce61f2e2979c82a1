"""The span data type: one timed hop of a request."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime

from jetbridge.model.events import HopKind


@dataclass(frozen=True)
class Span:
    """One stored hop. ``seam`` is its kind and ``essentials`` its attributes, as in ``HopEvent``.

    - The IDs follow W3C Trace Context: ``trace_id`` has 32 hexadecimal digits, ``span_id`` and ``parent_id`` have 16.
    - ``parent_id`` is None for the root span.
    - ``started_at`` is naive UTC. ``seconds`` is the duration; a CAST ends when its message is sent.
    - ``error`` describes a failure, and starts with the error's class name.
    """

    trace_id: str
    span_id: str
    parent_id: str | None
    request_id: str | None
    server: str | None
    seam: HopKind
    source: str
    target: str
    what: str
    started_at: datetime
    seconds: float
    essentials: Mapping[str, str] = field(default_factory=dict)
    error: str | None = None
