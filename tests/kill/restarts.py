"""Kills the service at several points of one operation, and restarts it after each."""

from contextlib import contextmanager, suppress

import httpx


@contextmanager
def killed_at_each(cloud, kill_points, check):
    """The block sends the request. ``check`` runs after each kill, while the service is down."""
    first, *rest = kill_points
    cloud.arm(first)
    with suppress(httpx.TransportError):
        yield
    for kill_point in (*rest, None):
        cloud.wait_killed()
        check()
        with suppress(EOFError):  # it may reach the step before it has finished starting
            cloud.start(kill_point=kill_point)
