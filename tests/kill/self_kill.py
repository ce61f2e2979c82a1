"""Runs `jetbridge` in a process that kills itself: ``python -m tests.kill.self_kill STEP MOMENT SKIP ARGUMENTS...``."""

from __future__ import annotations

import os
import signal
import sys
from typing import Any

from jetbridge.cli.main import main
from jetbridge.service.process import Process
from tests.system.support import points
from tests.system.support.child import SENT, sent_name


def arm(step: str, moment: str, skip: str) -> None:
    """Make this process kill itself at the given step and moment, after passing it ``skip`` times."""
    original_init = Process.__init__
    skips_left = [int(skip)]

    def observe(name: str, when: str) -> None:
        if (name, when) == (step, moment):
            if skips_left[0] > 0:
                skips_left[0] -= 1
                return
            os.kill(os.getpid(), signal.SIGKILL)

    def observing_init(self: Process, *arguments: Any, **options: Any) -> None:
        original_init(self, *arguments, **options)
        self._observe = observe
        self._events = lambda event: observe(sent_name(event), SENT)

    Process.__init__ = observing_init  # type: ignore[method-assign]
    if moment in points.MOMENTS:
        points.watch(observe)


if __name__ == "__main__":
    arm(*sys.argv[1:4])
    sys.argv[1:] = sys.argv[4:]
    main()
