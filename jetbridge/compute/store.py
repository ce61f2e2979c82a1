"""The database access that operations, drivers and reconciliation share."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import wraps
from typing import TypeVar

from jetbridge.compute.devices.base import HostTransaction, HostView
from jetbridge.compute.host import AgentHost
from jetbridge.db import claims, compute_nodes, operations, pci_devices, servers
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, ServerNotFound
from jetbridge.model.claim import Claim, Role
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import IN_PROGRESS
from jetbridge.model.server import Server
from jetbridge.model.workflow import Allocation
from jetbridge.steps import gate

T = TypeVar("T")
_Write = Callable[[Connection], tuple[HostTransaction, T]]


def locked(host: AgentHost, context: RequestContext | None, node_id: int, work: Callable[[HostTransaction], T]) -> T:
    """Run ``work`` in one transaction under the host's lock. Raises ``HostNotFound``."""
    return _locked(host, context, node_id, work, host.database.write)


def taking_devices(
    host: AgentHost,
    context: RequestContext,
    kind: str | None,
    claim: Claim,
    work: Callable[[HostTransaction], T],
    allocation: Allocation | None = None,
) -> T:
    """Like ``locked``, for work that gives an existing claim more devices. Raises ``Promised``, and changes nothing then.

    ``kind`` is that of the workflow. ``allocation`` has the new vGPUs and accelerators.
    """

    @wraps(work)
    def gated(tx: HostTransaction) -> T:
        before = {each.address for each in pci_devices.of_claim(tx.conn, claim)}
        result = work(tx)
        after = {each.address for each in pci_devices.of_claim(tx.conn, claim)}
        gate.require_devices(tx.conn, claim, after - before, allocation or {})
        return result

    def transact(write: _Write[T]) -> tuple[HostTransaction, T]:
        return gate.write(host.database, host.bus, context, kind, write, host.source)

    return _locked(host, context, claim.compute_node_id, gated, transact)


def _locked(
    host: AgentHost,
    context: RequestContext | None,
    node_id: int,
    work: Callable[[HostTransaction], T],
    transact: Callable[[_Write[T]], tuple[HostTransaction, T]],
) -> T:
    @wraps(work)
    def write(conn: Connection) -> tuple[HostTransaction, T]:
        compute_nodes.lock(conn, node_id)
        tx = HostTransaction(conn, context)
        return tx, work(tx)

    tx, result = transact(write)
    host.follow_ups.update(tx.follow_ups)
    for callback in tx.after_commit:
        callback()
    return result


def node(host: AgentHost) -> ComputeNode:
    with host.database.read() as conn:
        return compute_nodes.of_host(conn, host.name)


def server(host: AgentHost, uuid: str, *, deleted_too: bool = False) -> Server | None:
    with suppress(ServerNotFound), host.database.read() as conn:
        return servers.get(conn, uuid, deleted_too=deleted_too)
    return None


def local_claims(host: AgentHost, server_uuid: str) -> tuple[Claim, ...]:
    """Return the server's claims on this host, even if the server is deleted."""
    with suppress(ServerNotFound), host.database.read() as conn:
        owner = servers.get(conn, server_uuid, deleted_too=True)
        return tuple(claim for claim in claims.of_server(conn, owner) if claim.host == host.name)
    return ()


def current_claim(host: AgentHost, server_uuid: str) -> Claim:
    """Return the server's current claim. Raises ``Conflict`` if it is not on this host."""
    for claim in local_claims(host, server_uuid):
        if claim.role is Role.CURRENT:
            return claim
    raise Conflict(f"Server {server_uuid} is no longer on host {host.name}. Retry the request.")


def is_busy(host: AgentHost, server_uuid: str) -> bool:
    with host.database.read() as conn:
        return any(each.state in IN_PROGRESS for each in operations.unfinished(conn, instance_uuid=server_uuid))


@contextmanager
def idle_server(host: AgentHost, server_uuid: str) -> Iterator[Server | None]:
    """Lock the server without waiting, and yield its current row. Yield None if it is locked, busy or deleted."""
    with host.locks.try_hold(server_uuid) as free:
        yield server(host, server_uuid) if free and not is_busy(host, server_uuid) else None


def is_busy_or_has_claim(host: AgentHost, server_uuid: str) -> bool:
    """Return whether the server has an operation in progress or a live claim on this host."""
    return is_busy(host, server_uuid) or any(claim.live for claim in local_claims(host, server_uuid))


def view(host: AgentHost) -> HostView:
    """Read the host's domains, claims and busy servers. Raises ``HypervisorError``."""
    # List the domains first: a domain's claim or operation is then in the database already.
    domains = {info.uuid: info for info in host.connection.domains()}
    with host.database.read() as conn:
        found = compute_nodes.of_host(conn, host.name)
        return HostView(found, claims.of_node(conn, found.id), operations.busy_servers(conn), domains)
