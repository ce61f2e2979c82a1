"""Puts the test's process into another time zone, or its commands on a terminal."""

import io
import sys
import time
from contextlib import contextmanager

import pytest


@contextmanager
def in_zone(name):
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("TZ", name)
            time.tzset()
            yield
    finally:
        time.tzset()


class _Terminal(io.StringIO):
    def isatty(self):
        return True


@contextmanager
def on_terminal(typed=""):
    """Yield the screen, which gets both output streams."""
    screen = _Terminal()
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("COLUMNS", "200")
        for name, stream in (("stdin", _Terminal(typed)), ("stdout", screen), ("stderr", screen)):
            patch.setattr(sys, name, stream)
        yield screen
