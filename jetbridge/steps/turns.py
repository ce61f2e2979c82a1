"""Queues the release of a server's GPUs, CPUs and memory, and the start that claims them again.

Call ``workflows.announce`` after the commit.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from jetbridge.db import claims, request_specs, servers
from jetbridge.db.connection import Connection
from jetbridge.model import states
from jetbridge.model.context import RequestContext
from jetbridge.model.footprint import reduced_like, restored
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint, Server
from jetbridge.model.workflow import CLAIM_AND_START, STOP_AND_RELEASE
from jetbridge.quota.checks import Quotas
from jetbridge.steps import workflows


def begin_release(
    conn: Connection,
    context: RequestContext,
    server: Server,
    *,
    grace_seconds: float | None = None,
    transition: states.Transition | None = None,
    preempted: bool = False,
) -> Operation:
    """Queue the shutdown of a server and the release of its GPUs, CPUs and memory.

    The guest is forced off after ``grace_seconds``, by default its usual shutdown timeout. A ``preempted`` server
    then returns to the queue.
    """
    if server.preempted_at is not None:
        servers.update(conn, server.uuid, preempted_at=None)
    details: dict[str, Any] = {
        "grace_seconds": grace_seconds,
        "preempted": preempted,
        "without_gpus": server.footprint is Footprint.WITHOUT_GPUS,
    }
    return workflows.begin(conn, context, server, STOP_AND_RELEASE, transition=transition, **details)


def start_spec(conn: Connection, server: Server, *, without_gpus: bool = False) -> RequestSpec:
    """Return what the server must claim on its own host in order to start."""
    current_spec = request_specs.get(conn, server.uuid)
    new_spec = (
        reduced_like(current_spec, Footprint.WITHOUT_GPUS, current_spec) if without_gpus else restored(current_spec)
    )
    return replace(new_spec, force_host=server.host)


def begin_start(
    conn: Connection,
    context: RequestContext,
    server: Server,
    quotas: Quotas,
    *,
    without_gpus: bool = False,
    transition: states.Transition | None = None,
    preempted: bool = False,
) -> Operation:
    """Queue the start of a server that does not hold its whole flavor. Raises ``OverQuota``."""
    (transition or states.START).check(server)
    spec, claim = start_spec(conn, server, without_gpus=without_gpus), claims.current(conn, server)
    assert claim is not None
    assert server.footprint is not Footprint.FULL
    quotas.reserve(conn, server, spec, context.request_id)
    details: dict[str, Any] = {
        "spec": request_specs.to_json(spec),
        "source": claim.uuid,
        "start_guest": True,
        "preempted": preempted,
    }
    return workflows.begin(conn, context, server, CLAIM_AND_START, transition=transition, **details)
