"""Determines which processes are alive from their heartbeats."""

from __future__ import annotations

import logging
import os
import socket
import time
from collections.abc import Callable, Collection
from datetime import timedelta
from pathlib import Path

from jetbridge.db import operations, services
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database
from jetbridge.db.services import Service
from jetbridge.errors import JetbridgeError
from jetbridge.reasons import some

logger = logging.getLogger(__name__)

MAX_NAMED = 5

POLL_SECONDS = 0.5


class ServedByAnother(JetbridgeError):
    template = "{services} of this database: served by another process, {process}, which is alive. Stop that process first, or give this one a database of its own: another [database]connection, or for SQLite another --state-dir"


def new_owner() -> str:
    """Return a name for this process that is unique across machines and restarts."""
    return f"{socket.gethostname()}:{os.getpid()}:{time.time_ns():x}"


def dead_owners(database: Database, owner: str, service_down_time: int) -> frozenset[str]:
    """Return the other processes that own running operations but have no live service."""
    with database.read() as conn:
        others = operations.running_owners(conn) - {owner}
        return frozenset(others - services.live_owners(conn, others, utcnow() - timedelta(seconds=service_down_time)))


def refuse_served(
    database: Database,
    owner: str,
    seconds: float,
    service_down_time: int,
    binary: str | None = None,
    hosts: Collection[str] | None = None,
    pause: Callable[[float], object] = time.sleep,
) -> None:
    """Raise ``ServedByAnother`` if another live process serves ``binary`` on one of ``hosts`` (None matches any).

    Taking over its services would disable that process permanently. A killed process cannot withdraw them, so one on
    another machine counts as dead if it sends no heartbeat within ``seconds``.
    """

    only = next(iter(hosts)) if hosts and len(hosts) == 1 else None  # a joined host's session reads only its own row

    def others() -> dict[int, Service]:
        with database.read() as conn:
            rows = services.listing(conn, binary=binary, host=only)
        now = utcnow()
        return {
            row.id: row
            for row in rows
            if (hosts is None or row.host in hosts)
            and row.owner not in (None, owner)
            and row.is_alive(now, service_down_time)
            and not exited_locally(str(row.owner))
        }

    initial = others()
    if not initial:
        return
    names = some([f"{row.binary} on {row.host}" for row in initial.values()], MAX_NAMED)
    logger.info("%s: served by another process a moment ago; waiting up to %.0f s for a heartbeat", names, seconds)
    for _ in range(int(seconds / POLL_SECONDS) + 1):
        pause(POLL_SECONDS)
        latest = others()
        alive = [row for key, row in latest.items() if key in initial and row.last_seen_up != initial[key].last_seen_up]
        if alive:
            machine, process, _ = str(alive[0].owner).rsplit(":", 2)
            raise ServedByAnother(services=names, process=f"number {process} on {machine}")
        if not latest.keys() & initial.keys():
            return


def exited_locally(owner: str) -> bool:
    """Return whether ``owner`` was a process on this machine that has exited."""
    machine, _, rest = owner.partition(":")
    pid = rest.partition(":")[0]
    if machine != socket.gethostname() or not pid.isdecimal():
        return False
    if int(pid) == os.getpid():
        return True  # its name differs from ours, so it is an earlier process with the same pid
    try:
        state = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0]
    except OSError:
        return True
    return state in "ZX"
