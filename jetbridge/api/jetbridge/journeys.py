"""Builds the view of one request's trace."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from jetbridge.journey.tree import Step
from jetbridge.views.journeys import JourneyView


def journey_view(request_id: str, steps: Sequence[Step]) -> JourneyView:
    began = min(step.span.started_at for step in steps)
    ended = max(step.span.started_at + timedelta(seconds=step.span.seconds) for step in steps)
    return {
        "request_id": request_id,
        "started_at": began.isoformat(timespec="milliseconds") + "Z",
        "seconds": _seconds(ended - began),
        "spans": [
            {
                "depth": step.depth,
                "seam": step.span.seam.value,
                "from": step.span.source,
                "to": step.span.target,
                "what": step.span.what,
                "server": step.span.server,
                "at": _seconds(step.span.started_at - began),
                "seconds": round(step.span.seconds, 6),
                "essentials": dict(step.span.essentials),
                "error": step.span.error,
                "trace_id": step.span.trace_id,
                "span_id": step.span.span_id,
                "parent_id": step.span.parent_id,
            }
            for step in steps
        ],
    }


def _seconds(length: timedelta) -> float:
    return round(length.total_seconds(), 6)
