"""Confirms the resizes and migrations that have waited longer than ``resize_confirm_window``."""

from __future__ import annotations

from contextlib import suppress
from uuid import uuid4

from jetbridge.db import operations
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict
from jetbridge.model import states
from jetbridge.model.admission import SERVICE
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.steps import admission, waiting, workflows


def confirm_overdue(database: Database, window: int, service_down_time: int) -> None:
    """Queue the confirmation of resizes that have waited ``window`` seconds, unless the new host is down. 0: never."""

    def write(conn: Connection) -> None:
        now = utcnow()
        for candidate in operations.unfinished(conn):
            waited = (now - (candidate.updated_at or candidate.created_at)).total_seconds()
            if candidate.state != "waiting" or waiting.waits_in_queue(candidate) or waited < window:
                continue
            server, operation = workflows.load(conn, candidate)
            if operation.state == "waiting":
                context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), f"req-{uuid4()}")
                with suppress(Conflict):
                    admission.require(conn, SERVICE, server, "confirm", service_down_time)
                    workflows.proceed(conn, context, server, states.CONFIRM)

    if window:
        database.write(write)
