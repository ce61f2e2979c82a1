"""Refuses the requests that would let a server outlast its time limit, its reservation or its preemption."""

from __future__ import annotations

from jetbridge.api.call import Call
from jetbridge.db import time_limits
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model.flavor import Flavor
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.server import Server
from jetbridge.model.time_limit import limit_seconds
from jetbridge.steps.evictions import CAUSES, Eviction, overdue


def refuse_overdue(call: Call, conn: Connection, server: Server, *, shelving: bool = False) -> None:
    """Raise ``Conflict`` if the server is due for eviction.

    An eviction needs an idle server, so new tasks could postpone it indefinitely.
    """
    eviction = overdue(conn, server, utcnow())
    if eviction is None or call.allowed("jetbridge:servers:extend:beyond_max"):
        return
    if eviction is not Eviction.TIME_LIMIT or releases_on_stop(server.flavor):
        raise Conflict(f"Instance {server.uuid} {CAUSES[eviction]} and will be released. Retry after that.")
    if not shelving:
        raise Conflict(
            f"Instance {server.uuid} {CAUSES[eviction]} and will be shelved. Unshelve it then for a new period."
        )


def refuse_overdue_resize(conn: Connection, server: Server, flavor: Flavor) -> None:
    """Raise ``Conflict`` if the server would be shelved right after the resize."""
    timer = None if limit_seconds(server.flavor) is None else time_limits.of_server(conn, server)
    if timer is not None and timer.has_ended(flavor, utcnow()):
        raise Conflict(
            f"Instance {server.uuid} has run longer than the time limit of flavor {flavor.name}."
            " Shelve and unshelve it to start a new period, then resize it."
        )
