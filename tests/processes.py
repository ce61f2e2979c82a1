"""Waiting for a process that is not the test's own child."""

import time
from contextlib import suppress

import psutil


def wait_ended(pid, seconds=30):
    """Wait until the process has ended. Init may reap it at any moment, or, in a container, never."""
    end = time.monotonic() + seconds
    with suppress(psutil.NoSuchProcess):
        process = psutil.Process(pid)
        while process.status() != psutil.STATUS_ZOMBIE:
            assert time.monotonic() < end, f"{process} still runs"
            time.sleep(0.05)
