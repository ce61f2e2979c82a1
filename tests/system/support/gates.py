"""Holds operations at chosen steps."""

import threading
from contextlib import contextmanager

from jetbridge.steps.observer import Moment


class Gates:
    """Holds operations at the start of a step. Its instance is the service's observer."""

    def __init__(self):
        self._closed = {}
        self.after = {}
        """Functions that run once, after the work of a step."""

    def __call__(self, step, moment):
        if moment is Moment.CHANGED and step in self.after:
            self.after.pop(step)()
        if moment is Moment.RECORDED and (gate := self._closed.get(step)):
            reached, opened = gate
            reached.set()
            opened.wait(60)

    @contextmanager
    def holding(self, step, begin):
        """Call ``begin``, and run the block while its operation is held in the step."""
        reached, opened = self._closed[step] = threading.Event(), threading.Event()
        try:
            begin()
            assert reached.wait(30), f"no operation reached the step {step}"
            del self._closed[step]
            yield
        finally:
            self._closed.pop(step, None)
            opened.set()
