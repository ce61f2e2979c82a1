"""The span data type: one timed hop of a request."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime

from jetbridge.model.events import HopKind


@dataclass(frozen=True)
class Span:
    """``trace_id`` (32) and ``span_id``, ``parent_id`` (16) are hexadecimal digits (W3C Trace Context); ``parent_id`` None: the first of its
    trace. ``source``, ``target``, ``what`` and ``essentials`` as in ``HopEvent``. ``started_at`` is UTC without zone, ``seconds`` how
    long it took: of a CAST until the message was handed over. ``error``: how it failed, beginning with the class of the error."""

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
