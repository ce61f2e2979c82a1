"""Refuses the requests that would let a server outlast its time limit."""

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


def refuse_overdue(call: Call, conn: Connection, server: Server) -> None:
    """Raise ``Conflict`` after the deadline. The shelve waits for an idle server, so new tasks could postpone it for ever."""
    if _has_ended(conn, server, server.flavor) and not call.allowed("jetbridge:servers:extend:beyond_max"):
        ending = "released. Start" if releases_on_stop(server.flavor) else "shelved. Unshelve"
        raise Conflict(
            f"Instance {server.uuid} has reached its time limit and will be {ending} it then for a new period."
        )


def refuse_overdue_resize(conn: Connection, server: Server, flavor: Flavor) -> None:
    """Raise ``Conflict`` if the server would be shelved right after the resize."""
    if limit_seconds(server.flavor) is not None and _has_ended(conn, server, flavor):
        raise Conflict(
            f"Instance {server.uuid} has run longer than the time limit of flavor {flavor.name}."
            " Shelve and unshelve it to start a new period, then resize it."
        )


def _has_ended(conn: Connection, server: Server, flavor: Flavor) -> bool:
    timer = None if limit_seconds(flavor) is None else time_limits.of_server(conn, server)
    return timer is not None and timer.has_ended(flavor, utcnow())
