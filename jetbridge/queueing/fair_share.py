"""Orders waiting requests by their projects' recent usage."""

from __future__ import annotations

import math
from collections.abc import Iterable
from datetime import datetime, timedelta

from jetbridge.queueing.state import Request, State


def decayed_hours(start: datetime, end: datetime | None, now: datetime, half_life: timedelta) -> float:
    """Return the hours for which one device was held, with each moment's weight halved for every ``half_life`` of age."""
    since, until = max((now - start) / half_life, 0), max((now - (end or now)) / half_life, 0)
    return max(math.exp2(-until) - math.exp2(-since), 0) * (half_life / timedelta(hours=1)) / math.log(2)


def in_order(state: State, requests: Iterable[Request]) -> list[Request]:
    """Sort requests: preemptible ones last, protected ones first, then by least usage, then oldest first."""
    usage, never = state.usage, datetime.max.replace(tzinfo=state.now.tzinfo)
    return sorted(
        requests,
        key=lambda each: (each.preemptible, each.protected or never, usage.get(each.project, 0), each.submitted),
    )
