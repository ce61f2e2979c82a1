"""The hook through which tests see each step, and pause, fail or kill it."""

from __future__ import annotations

import enum
from collections.abc import Callable


class Moment(enum.StrEnum):
    """The points around a step at which a test can inject a failure or a crash."""

    BEFORE_RECORD = "before-record"  # the previous step has ended, and this one has not begun
    RECORDED = "recorded"  # the step is recorded as running, and its function or part is about to run
    CHANGED = "changed"  # the function or part has made its changes and returned


Observer = Callable[[str, Moment], None]
"""Takes the name of a step or of one of its parts. An exception within the step fails it."""


def no_observer(step: str, moment: Moment) -> None:
    """Do nothing."""
