"""Keeps a server's marks for borrowing up to date. ``queueing/borrowing.py`` decides who borrows.

``Server.loan_asked_at`` is set from the grant of a loan until that turn ends, or the request gets a regular one.
"""

from __future__ import annotations

from datetime import datetime

from jetbridge.db import loans, servers
from jetbridge.db.connection import Connection
from jetbridge.db.queue import Entry
from jetbridge.model import states
from jetbridge.model.boot_devices import boot_devices
from jetbridge.model.server import Footprint, Server
from jetbridge.model.workflow import UNCHANGED, Details, Update, storing


def end_for_start(conn: Connection, server: Server, *, preempted: bool) -> Update:
    """End the server's last loan. Return what gives a ``preempted`` borrower's new request the place of its old one."""
    if server.loan_asked_at is None:
        return UNCHANGED
    loans.end(conn, server.uuid)
    if not preempted:
        return UNCHANGED
    protected_at = server.loan_protected_at.isoformat() if server.loan_protected_at else None
    return storing(asked_at=server.loan_asked_at.isoformat(), protected_at=protected_at)


def in_old_place(entry: Entry, details: Details) -> Entry:
    """Return the entry with the age and the protection that its server had before it borrowed, if it did."""
    if details.asked_at is None:
        return entry
    protected_at = datetime.fromisoformat(details.protected_at) if details.protected_at else None
    return entry._replace(since=datetime.fromisoformat(details.asked_at), protected_at=protected_at)


def end_with_turn(conn: Connection, seen: Server) -> None:
    """Forget the loan if the server neither holds its devices nor asks for them. A queued job's start ends it."""
    if seen.loan_asked_at is None:
        return
    server = servers.get(conn, seen.uuid, deleted_too=True)
    if server.task_state is None and not (server.borrows or server.has_queued_job):
        loans.end(conn, server.uuid)


def is_first_boot(server: Server) -> bool:
    """Return whether the server has its devices, and has yet to finish a boot with such ones."""
    return server.footprint is Footprint.FULL and server.booted_with != boot_devices(server.flavor)


def record_boot(conn: Connection, server: Server) -> None:
    """Record that the guest's cloud-init and recipes have ended. A preemption could have left either half done."""
    if is_first_boot(server):
        servers.update(conn, server.uuid, booted_with=boot_devices(server.flavor))


def forget_boot_of_old_disk(conn: Connection, server: Server, details: Details) -> None:
    has_other_disk = details.disk_left_behind or details.action in (states.REBUILD.name, states.RECOVER.name)
    if has_other_disk and server.booted_with is not None:
        servers.update(conn, server.uuid, booted_with=None)
