"""Finds the space for a server's larger disks: on its own host, or else on another one if it is released."""

from __future__ import annotations

from collections.abc import Callable

from jetbridge.api.call import Call
from jetbridge.api.compute.fit_check import fits_now
from jetbridge.api.compute.server_workflows import require_unchanged
from jetbridge.api.compute.servers import admit
from jetbridge.db import claims, compute_nodes, services
from jetbridge.db.connection import Connection
from jetbridge.db.host_states import host_state, resources_without_claim
from jetbridge.errors import Conflict, Promised
from jetbridge.model.capacity import capacity_refusals, disk_gb
from jetbridge.model.claim import Claim
from jetbridge.model.flavor import Flavor
from jetbridge.model.needs import Needs
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.workflow import UNCHANGED, Action, Update
from jetbridge.model.workflow.released import CLAIM_DISK_SPACE
from jetbridge.steps import gate, turns

_MOVE = Action(Needs(), kind=CLAIM_DISK_SPACE)


class _HostIsFull(Exception):
    def __init__(self, refusal: Conflict) -> None:
        self.refusal = refusal


def require_space(conn: Connection, claim: Claim, flavor: Flavor, wanted: str) -> None:
    """Check that the claim's host can spare the flavor's disks. Call it within ``in_place_or_elsewhere``.

    ``wanted`` names the disks, for the refusal.
    """
    if (added_gb := disk_gb(flavor) - disk_gb(claim.spec.flavor)) <= 0:
        return
    usage, guests, _ = resources_without_claim(conn, claim.compute_node_id, claim)
    state = host_state(compute_nodes.get(conn, claim.compute_node_id), usage, guests, frozenset(), None)
    for reason in (each for each in capacity_refusals(state, flavor) if each.rule == "disk"):
        text = f"The host of server {claim.server.uuid} has no space for {wanted}: {reason.text}. Choose smaller disks."
        raise _HostIsFull(Conflict(text).with_sentence("busy.disk"))
    try:
        gate.require_disk(conn, claim.host, added_gb, claim.server.uuid)
    except Promised as error:
        raise _HostIsFull(error) from error


def has_space(call: Call, server: Server, kind: str, spec: RequestSpec) -> bool:
    """Return whether the request could be stored without a move. Raises what ``gate.require_request`` does."""

    def check(conn: Connection) -> None:
        if claim := claims.current(conn, server):
            require_space(conn, claim, spec.flavor, "the disks")
        gate.require_request(conn, call.services.quotas, server, spec)

    try:
        gate.check(call.services.database, call.services.bus, call.context, kind, check)
    except _HostIsFull:
        return False
    return True


def in_place_or_elsewhere(
    call: Call,
    loaded: Server,
    kind: str,
    spec: RequestSpec,
    in_place: Callable[[Connection], Operation],
    *,
    may_move: bool = True,
    check_quota: Callable[[Connection], None] = lambda conn: None,
    update: Update = UNCHANGED,
) -> Operation:
    """Run the transaction ``in_place``. If that finds the host full, queue a move that gives the server ``spec``."""
    database, bus = call.services.database, call.services.bus
    try:
        return gate.write(database, bus, call.context, kind, in_place)
    except _HostIsFull as full:
        if not may_move:
            raise full.refusal from None
        _require_other_host(call, loaded, spec, full.refusal)

    def move(conn: Connection) -> Operation:
        server, action, _ = admit(call, conn, loaded.uuid, kind)
        require_unchanged(server, loaded)
        check_quota(conn)
        gate.require_request(conn, call.services.quotas, server, spec)
        assert action.transition is not None
        return turns.begin_disk_move(conn, call.context, server, spec, action.transition, update)

    return gate.write(database, bus, call.context, kind, move)


def _require_other_host(call: Call, server: Server, spec: RequestSpec, refusal: Conflict) -> None:
    """Raise the own host's ``refusal`` unless the server can move, with the reason if there are other hosts."""
    with call.services.database.read() as conn:
        if len(services.hosts_of(conn, services.COMPUTE)) < 2:
            raise refusal
        reason = turns.why_stay(conn, server, call.services.settings)
        request = turns.with_home(conn, server, call.services.settings, spec)
    if reason is not None:
        raise type(refusal)(f"{refusal.message} The server cannot move to another host, because {reason}.")
    if not fits_now(call, server, _MOVE, request):
        raise type(refusal)(f"{refusal.message} No other host can take the server with them now.")
