"""Gives an existing server the rules for turns that an admin has left for its next start.

A server that holds no GPUs gets them at once, because its limits begin only when it claims some.

Time and idle limits belong to the server's copy of its flavor. A change waits in ``instance_extra``, so that it never
moves a deadline on which the queue has planned.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from jetbridge.db import mobility, operations, servers, time_limits, turn_rules
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model.flavor import Flavor
from jetbridge.model.operation import Operation
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.model.time_limit import Timer, has_limit, limit_seconds
from jetbridge.model.turn_rules import Exemption, changes_running_limit, for_server, spec_with
from jetbridge.steps import waiting_requests


def effect(conn: Connection, server: Server, keys: Mapping[str, str]) -> tuple[Flavor, list[Exemption]]:
    """Return the server's flavor with those of the keys that it can take, and why it takes no others."""
    return for_server(server, keys, has_host_data=mobility.host_data(conn, server) is not None)


def holds_gpus(server: Server) -> bool:
    return server.host is not None and server.footprint is Footprint.FULL


def take(conn: Connection, server: Server) -> Server:
    """Apply the pending rules to a stopped or shelved server without an operation, and return it.

    If it holds its GPUs, its time limit begins now: call this only for its start, and lock its host first.
    """
    flavor = _pending_flavor(conn, server)
    if flavor is None or server.vm_state not in (VmState.STOPPED, VmState.SHELVED_OFFLOADED):
        return server
    if holds_gpus(server):
        if changes_running_limit(server, flavor):
            return server
        if limit_seconds(flavor) and not has_limit(server):
            time_limits.save(conn, server.uuid, Timer(utcnow()))
    _store(conn, server, flavor)
    return replace(server, flavor=flavor)


def as_at_start(conn: Connection, server: Server) -> Server:
    """Return a server without GPUs as ``take`` would. This is for a dry run, and stores nothing."""
    return server if holds_gpus(server) else with_pending(conn, server)


def with_pending(conn: Connection, server: Server) -> Server:
    """Return the server with the rules of the first turn that it begins after a release."""
    flavor = _pending_flavor(conn, server)
    return server if flavor is None else replace(server, flavor=flavor)


def take_without_gpus(conn: Connection, server_uuid: str) -> Operation | None:
    """Apply the pending rules if the server holds no GPUs, and is at rest or in the queue.

    A waiting request is scheduled again with them, and keeps its place. Announce that operation after the commit.
    """
    server = servers.get(conn, server_uuid, deleted_too=True)
    if server.deleted or holds_gpus(server):
        return None
    unfinished = operations.unfinished(conn, instance_uuid=server_uuid)
    if not unfinished:
        take(conn, server)
        return None
    flavor = _pending_flavor(conn, server)
    if flavor is None or (operation := waiting_requests.changeable(unfinished)) is None:
        return None
    _store(conn, server, flavor)
    return waiting_requests.schedule_again(conn, server_uuid, operation, partial(spec_with, flavor=flavor))


def _pending_flavor(conn: Connection, server: Server) -> Flavor | None:
    rules = turn_rules.pending(conn, server.uuid)
    return effect(conn, server, rules.keys)[0] if rules and rules.is_for(server.flavor) else None


def _store(conn: Connection, server: Server, flavor: Flavor) -> None:
    waiting_requests.store_flavor(conn, server, flavor, partial(spec_with, flavor=flavor))
    turn_rules.set_pending(conn, server.uuid, None)
