"""Routes that plan, start, show and cancel the drain of a host. The conductor carries it out."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from functools import partial
from typing import Any

from fastapi import APIRouter
from pydantic import Field

from jetbridge.api import fields, host_drains
from jetbridge.api.call import Call, ComputeCall, ServicesOf
from jetbridge.api.compute.server_views import status
from jetbridge.api.compute.server_workflows import load_for_workflow, next_spec
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.recovery.from_disk import unused_disks
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import claims, compute_nodes, mobility, request_specs, servers
from jetbridge.db import services as service_rows
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Forbidden, Invalid, NotFound
from jetbridge.model.claim import Role
from jetbridge.model.drain import AWAITS_JOB, Move
from jetbridge.model.footprint import reduced
from jetbridge.model.operation import UNFINISHED, Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.steps import gate, turns, workflows
from jetbridge.views.drains import (
    DrainPlan,
    DrainView,
    LatestDrain,
    MoveProgress,
    PlannedServerMove,
    PlannedVolumeMove,
    StartedDrain,
)
from jetbridge.volume import drain as volume_drain

DELEGATED_RULES = (
    "os-services:update",
    "os-migrate-server:migrate",
    "os-migrate-server:migrate:host",
    "servers:confirm_resize",
)
"""The Compute API actions that a drain performs for its caller."""


class NewDrain(fields.Body):
    """``moves`` has the destination of each server in the plan that the user confirmed. Other servers then stay."""

    reason: fields.Line | None = None
    moves: dict[fields.Uuid, fields.HostName] | None = Field(None, max_length=10_000)
    interrupt_jobs: list[fields.Uuid] | None = Field(None, max_length=10_000)


router = APIRouter(prefix=f"{PREFIX}/hosts", dependencies=[needs("jetbridge:hosts:drain")])


@router.get("/{host}/drain-plan", **returns(DrainPlan))
def plan(host: str, call: ComputeCall) -> DrainPlan:
    """Show the destination of each of a host's ``servers`` and ``volumes``, or the reason why it has none.

    ``volumes`` has the volumes and snapshots that no server takes along.
    """
    migrations, volumes = _plan(call, host), _plan_volumes(call, host)
    return {"host": host, "servers": list(map(_server_view, migrations)), "volumes": list(map(_volume_view, volumes))}


@router.get("/{host}/drain", **returns(LatestDrain))
def show(services: ServicesOf, host: str) -> LatestDrain:
    """Show the host's latest ``drain``, or null.

    An entry's ``state`` goes from ``waiting`` through ``moving`` and ``confirming`` to ``moved``. It can also end as
    ``blocked`` (no destination), ``failed``, ``skipped`` (already gone) or ``cancelled``. See its ``reason``.
    """
    with services.database.read() as conn:
        latest = host_drains.latest(conn, host)
        return {"drain": None if latest is None else view(conn, latest)}


@router.post("/{host}/drain", **returns(StartedDrain, 202))
def start(host: str, body: NewDrain, call: ComputeCall) -> StartedDrain:
    """Disable the host and start a drain. A running drain gives 409.

    ``moves`` maps up to 10,000 server IDs to their destinations. With it, other servers stay. The caller also needs the
    Compute API's rules to disable a service, migrate to a named host and confirm.

    ``interrupt_jobs`` has the IDs of up to 10,000 jobs that the drain may interrupt. It waits for the end of any other,
    so ``[]`` lets all jobs finish. Without this field, it interrupts every job.
    """
    for rule in DELEGATED_RULES:
        call.require(f"os_compute_api:{rule}")
    migrations = [_with_consent(move, body.interrupt_jobs) for move in _plan(call, host, body.moves)]
    moves = [asdict(move) for move in (*migrations, *_plan_volumes(call, host))]

    def write(conn: Connection) -> Operation:
        node = compute_nodes.of_host(conn, host)
        compute_nodes.lock(conn, node.id)
        if (latest := host_drains.latest(conn, host)) and latest.state in UNFINISHED:
            raise Conflict(f"Host {host} is already being drained. Wait for that drain, or cancel it.")
        agent = service_rows.find(conn, host, service_rows.COMPUTE)
        service_rows.set_disabled(conn, agent.id, True, body.reason or agent.disabled_reason or "drained")
        service_rows.set_should_be_empty(conn, host, True)
        return workflows.begin_drain(conn, call.context, node, moves)

    started = call.services.database.write(write)
    workflows.announce(call.services.bus, call.context, started, "api")
    with call.services.database.read() as conn:
        return {"drain": view(conn, host_drains.latest(conn, host) or started)}


@router.delete("/{host}/drain", **returns(LatestDrain, 202))
def cancel(host: str, call: ComputeCall) -> LatestDrain:
    """Cancel the host's drain. Enabling the host does that too."""
    if cancelled := call.services.database.write(lambda conn: host_drains.cancel(conn, host)):
        workflows.announce(call.services.bus, call.context, cancelled, "api")
    return show(call.services, host)


def _with_consent(move: Move, interruptible: Sequence[str] | None) -> Move:
    if interruptible is None:
        return move
    job_id = move.summary["job_id"]
    if job_id in interruptible:
        return replace(move, interruptible=[job_id])
    if job_id and move.state == "waiting":
        return replace(move, interruptible=[], reason=AWAITS_JOB)
    return replace(move, interruptible=[])


def _plan(call: Call, host: str, confirmed: Mapping[str, str] | None = None) -> list[Move]:
    """Return a move for each server and each retained disk on the host. Nothing is reserved."""
    with call.services.database.read() as conn:
        host_claims = claims.of_node(conn, compute_nodes.of_host(conn, host).id)
        retained_disks = unused_disks.retained(conn, host)
        on_host = {claim.server.uuid: claim.server for claim in host_claims if claim.role is not Role.RETAINED}
        departed = servers.get_many(conn, (confirmed or {}).keys() - on_host.keys())
    specs, leaving, blocked = {}, [], []
    for server in on_host.values():
        try:
            is_starting, chosen = _own_move(call, server, host)
            if not is_starting:
                _require_no_pending_move(server, host)
            _require_no_host_data(call, server)
            loaded = load_for_workflow(call, server.uuid, "migrate-while-starting" if is_starting else "migrate")
            if chosen is None:
                specs[server.uuid] = next_spec(call, *loaded)
            else:
                leaving.append(_move(server, chosen))
        except (Conflict, Forbidden, Invalid, NotFound) as error:
            blocked.append(_move(server, reason=error.message))
    request = {"host": host, "specs": [_as_moved(on_host[uuid], spec) for uuid, spec in specs.items()]}
    moves = []
    for planned in call.services.bus.call(call.context, "scheduler", "plan_drain", request, source="api")["moves"]:
        uuid, destination, reason = planned["server"], planned["destination"], planned["reason"]
        if destination and confirmed is not None:
            destination = confirmed.get(uuid)
            reason = None if destination else "It is not in the confirmed plan."
        spec = request_specs.to_json(replace(specs[uuid], force_host=destination)) if destination else None
        moves.append(_move(on_host[uuid], destination, reason, spec))
    if confirmed:  # the conductor reports these as skipped
        moves += [_move(each, confirmed[uuid]) for uuid, each in departed.items() if call.context.sees(each.project_id)]
    owners = {claim.server.uuid: claim.server for claim in host_claims}
    for disk in retained_disks:
        reason = f"Its old disk {disk.id} is still on {host}. {disk.advice}"
        blocked.append(_move(owners[str(disk.server)], reason=reason))
    return [*leaving, *moves, *blocked]


def _as_moved(server: Server, spec: RequestSpec) -> dict[str, Any]:
    """Return the request for which the destination needs room. The end of a job releases its server."""
    return request_specs.to_json(reduced(spec, Footprint.DISKS_ONLY, ()) if _running_job(server) else spec)


def _running_job(server: Server) -> str | None:
    """Return the ID of the job for which the server holds its GPUs."""
    if server.job is None or not server.job.is_open or server.is_released:
        return None
    return server.job.id


def _plan_volumes(call: Call, host: str) -> list[Move]:
    planned = partial(volume_drain.plan, host=host, settings=call.services.settings)
    return gate.check(call.services.database, call.services.bus, call.context, "volume-move", planned)


def _require_no_pending_move(server: Server, host: str) -> None:
    if server.vm_state is VmState.RESIZED:
        raise Conflict(f"An earlier move is unconfirmed. Run: openstack server resize confirm {server.uuid}")
    if server.host != host:
        raise Conflict(f"An unfinished move holds resources on {host}. Retry when it has ended.")


def _require_no_host_data(call: Call, server: Server) -> None:
    with call.services.database.read() as conn:
        if host_data := mobility.host_data(conn, server):
            raise Conflict(
                f"It stays, because {host_data}. To move it without that data: openstack server migrate {server.uuid}"
            )


def _own_move(call: Call, server: Server, host: str) -> tuple[bool, str | None]:
    """Return whether a start or rescue can move the server, and the other host that it has chosen, if any."""
    if not (server.is_released and server.task_state):
        return False, None
    with call.services.database.read() as conn:
        own = turns.host_search_of(conn, server)
    if own is None:
        return False, None
    hosts = own.fields.target_host, own.fields.source_host
    return True, next((each for each in hosts if each not in (None, host)), None)


def _move(
    server: Server, destination: str | None = None, reason: str | None = None, spec: dict[str, Any] | None = None
) -> Move:
    job_id = _running_job(server)
    summary = {
        "name": server.display_name,
        "project_id": server.project_id,
        "status": status(server),
        "flavor": server.flavor.name,
        "destination": destination,
        "restarts": destination is not None and server.vm_state is not VmState.STOPPED and job_id is None,
        "job_id": job_id,
        "is_starting": destination is not None and server.is_released and server.task_state is not None,
    }
    nics = [nic.id for nic in server.networks]
    return Move(
        server.uuid, summary, "waiting" if destination else "blocked", reason, spec, nics, had_job=job_id is not None
    )


def _server_view(move: Move) -> PlannedServerMove:
    return {
        "id": move.server,
        "name": move.summary["name"],
        "project_id": move.summary["project_id"],
        "status": move.summary["status"],
        "flavor": move.summary["flavor"],
        "destination": move.summary["destination"],
        "restarts": move.summary["restarts"],
        "is_starting": move.summary.get("is_starting", False),  # earlier releases did not store it
        "job_id": move.summary.get("job_id"),
        "reason": move.reason,
    }


def _volume_view(move: Move) -> PlannedVolumeMove:
    return {
        "id": move.server,
        "name": move.summary["name"],
        "project_id": move.summary["project_id"],
        "kind": move.summary["kind"],
        "size": move.summary["size"],
        "destination": move.summary["destination"],
        "reason": move.reason,
    }


def view(conn: Connection, drain: Operation) -> DrainView:
    host = drain.fields.source_host
    assert host is not None
    moves = [Move(**each) for each in drain.fields.moves]
    moving = servers.get_many(conn, [move.server for move in moves if move.state == "moving"])
    progress: dict[str, int | None] = {uuid: server.progress for uuid, server in moving.items()}
    progress |= {move.server: volume_drain.progress(conn, move) for move in moves if move.is_volume}

    def state(move: Move) -> MoveProgress:
        return {"state": move.state, "moved": move.state == "moved", "progress": progress.get(move.server)}

    return {
        "id": drain.id,
        "host": host,
        "running": drain.state in UNFINISHED,
        "cancelled": drain.fields.cancelled,
        "started_at": f"{drain.created_at:%Y-%m-%dT%H:%M:%SZ}",
        "servers": [{**_server_view(move), **state(move)} for move in moves if not move.is_volume],
        "volumes": [{**_volume_view(move), **state(move)} for move in moves if move.is_volume],
    }
