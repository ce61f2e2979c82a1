"""Lets the questions about one state share its plan, which costs many times as much as any of them."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from copy import copy
from functools import cached_property
from typing import Any

from jetbridge.queueing.calendar import Calendar
from jetbridge.queueing.groups import Decisions
from jetbridge.queueing.planner import Planner
from jetbridge.queueing.slots import OpenSlots
from jetbridge.queueing.state import State
from jetbridge.queueing.timetable import Slot, Timetable

_CHANGEABLE = (Planner, Timetable, OpenSlots, Slot, Decisions)
"""The parts of a planner that a further request changes, besides calendars, dicts, lists and sets."""


class PlannedState(State):
    """A state that keeps its planners. One that ``replace`` makes from it has none yet. Thread-safe."""

    @cached_property
    def _planners(self) -> dict[Hashable, Planner]:
        return {}

    def planner(self, key: Hashable, plan: Callable[[], Planner]) -> Planner:
        """Return a copy of the planner that ``plan`` has made for this key. The caller may change it."""
        if key not in self._planners:
            self._planners[key] = plan()
        planner: Planner = _copied(self._planners[key], {})
        return planner


def _copied(value: Any, copies: dict[int, Any]) -> Any:
    """Copy what can change, and share the rest. ``deepcopy`` would also copy the hosts, and lose their cached answers."""
    kind = type(value)
    if kind is dict:
        return {_copied(key, copies): _copied(item, copies) for key, item in value.items()}
    if kind is list or kind is set:
        return kind(_copied(item, copies) for item in value)
    if kind is Calendar:
        return value.copy()
    if kind not in _CHANGEABLE:
        return value
    if id(value) not in copies:
        copies[id(value)] = part = copy(value)
        vars(part).update(_copied(vars(value), copies))
    return copies[id(value)]
