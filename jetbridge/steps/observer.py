"""The hook through which tests see each step, and pause, fail or kill it."""

from __future__ import annotations

import enum
from collections.abc import Callable


class Moment(enum.StrEnum):
    """Where a process can die around a step."""

    BEFORE_RECORD = "before-record"  # the previous step has ended, and this one has not begun
    RECORDED = "recorded"
    CHANGED = "changed"


Observer = Callable[[str, Moment], None]
"""Takes the name of a step or of one of its parts. An exception within the step fails it."""


def no_observer(step: str, moment: Moment) -> None:
    """Do nothing."""
