"""Loads the facts for ``model/admission.py``, and reserves quota. The API, drains, the queue and evictions use it alike.

In a write transaction, read the server first: that locks it, so the facts hold until the commit.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from jetbridge.db import (
    mobility,
    operations,
    request_specs,
    reservation_members,
    restore_holds,
    server_locks,
    services,
    time_limits,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import OverQuota
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.extra_specs.settings import GuestSettings
from jetbridge.model.admission import Caller, Facts, needs_all_facts, refusal, resolve
from jetbridge.model.context import RequestContext
from jetbridge.model.eviction import Eviction
from jetbridge.model.needs import Quota
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint, Server
from jetbridge.model.time_limit import has_limit
from jetbridge.model.workflow import WORKFLOWS, Action
from jetbridge.policy.engine import allowed
from jetbridge.quota.checks import Quotas

PREEMPTION_NOTICE = timedelta(seconds=30)
"""How long ``Server.preempted_at`` stays valid. The scheduler renews it for as long as it needs the devices."""


def caller_of(context: RequestContext, server: Server) -> Caller:
    """Return the caller of an API request, with the policy's rules applied to this server."""
    return Caller(
        lambda rule: allowed(context, rule, server.project_id, server.user_id),
        context.is_admin,
        allowed(context, "jetbridge:servers:extend:beyond_max"),
        context.project,
        context.user,
        allows_if_own=lambda rule: allowed(context, rule, server.project_id),
    )


def delegate_of(context: RequestContext) -> Caller:
    """Return the caller for whom a service continues a request. Only the API has the policy, and it has checked it."""
    return Caller(lambda rule: True, context.is_admin, may_overstay=context.is_admin)


def load(
    conn: Connection, server: Server, down_time: int, *, other_host: str | None = None, for_copy: bool = True
) -> Facts:
    """Return the facts about a server. ``other_host`` defaults to the source of its unconfirmed move.

    Without ``for_copy``, leave out the image's properties, and the server's data on its host unless it is overdue.
    Only a copy of the disk or a new login depends on them.
    """
    now = utcnow()
    unfinished, visit = _operations_and_visit(conn, server)
    other_host = other_host or next((each.fields.source_host for each in unfinished if each.state == "waiting"), None)
    agents = services.computes(conn, [host for host in (server.host, other_host) if host])
    up = {None, *(host for host, agent in agents.items() if agent.is_alive(now, down_time))}
    guest = _guest_settings(conn, server) if for_copy else GuestSettings()
    eviction = overdue(conn, server, now)
    return Facts(
        server,
        unfinished,
        host_is_up=server.host in up,
        host_is_forced_down=any(agent.forced_down for host, agent in agents.items() if host == server.host),
        other_host_is_up=other_host in up,
        eviction=eviction,
        locked_by_admin=server.locked and server_locks.holder(conn, server.uuid) == server_locks.ADMIN,
        needs_quiesce=bool(guest.flag("os_require_quiesce")),
        is_windows=guest.windows,
        hold=restore_holds.of_server(conn, server),
        host_data=_host_data(conn, server, eviction, for_copy=for_copy),
        visit=visit,
    )


def _operations_and_visit(conn: Connection, server: Server) -> tuple[list[Operation], Operation | None]:
    unfinished = operations.unfinished(conn, instance_uuid=server.uuid)
    visit = next((operation for operation in unfinished if WORKFLOWS[operation.kind].gives_way), None)
    return [operation for operation in unfinished if operation is not visit], visit


def require(
    conn: Connection, caller: Caller, server: Server, name: str, down_time: int, *, other_host: str | None = None
) -> tuple[Action, Facts]:
    """Return what the named action means for the server, and the facts that admit it. Raises its refusal."""
    action = resolve(name, server)
    facts = load(conn, server, down_time, other_host=other_host, for_copy=needs_all_facts(action))
    if error := refusal(action, facts, caller):
        raise error
    return action, facts


def reserve_quota(
    conn: Connection, quotas: Quotas, context: RequestContext, server: Server, need: Quota, spec: RequestSpec
) -> RequestSpec:
    """Reserve the quota for a new claim, or only check it in a read transaction. Raises ``OverQuota``.

    Return the request, which the quota may confine to the server's host.
    """
    request_id = context.request_id
    if need is Quota.INCREASE:
        quotas.reserve(conn, server, spec, request_id)
    elif need is Quota.SECOND_HOST and not context.is_admin:  # a full quota must not stop a drain
        quotas.reserve_move(conn, server, spec, request_id)
    elif need is Quota.SECOND_HOST_OR_STAY:
        try:
            quotas.reserve_move(conn, server, spec, request_id)
        except OverQuota:  # on its own host, the server's two claims share their devices
            quotas.reserve(conn, server, spec, request_id)
            return replace(spec, force_host=server.host)
    return spec


def overdue(conn: Connection, server: Server, now: datetime) -> Eviction | None:
    """Return the reason why the server must release its devices now, or None."""
    if server.host is None or server.is_released:
        return None
    if server.outlives_job:
        return Eviction.JOB
    if server.preempted_at is not None and abs(now - server.preempted_at) < PREEMPTION_NOTICE:
        return Eviction.PREEMPTION
    ends = {Eviction.RESERVATION: reservation_end(conn, server), Eviction.TIME_LIMIT: deadline(conn, server)}
    return next((eviction for eviction, end in ends.items() if end is not None and end <= now), None)


def deadline(conn: Connection, server: Server) -> datetime | None:
    timer = time_limits.of_server(conn, server) if has_limit(server) else None
    return timer.deadline(server.flavor) if timer else None


def reservation_end(conn: Connection, server: Server) -> datetime | None:
    if server.footprint is not Footprint.FULL:
        return None
    return reservation_members.end_times(conn, utcnow(), server.uuid).get(server.uuid)


def _host_data(conn: Connection, server: Server, eviction: Eviction | None, *, for_copy: bool) -> str | None:
    return mobility.host_data(conn, server) if for_copy or eviction else None


def _guest_settings(conn: Connection, server: Server) -> GuestSettings:
    properties = request_specs.get(conn, server.uuid).image_properties
    return stored_settings(server.flavor, properties)
