"""Starts workflows for server actions, and builds the request spec of the server's next claim."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from fastapi import Response

from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call
from jetbridge.api.compute.fit_check import require_fit
from jetbridge.api.compute.request_assembly import alias_requests, assemble, host_needs, stored_needs
from jetbridge.api.compute.servers import admit
from jetbridge.db import request_specs
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model import states
from jetbridge.model.firmware import recorded
from jetbridge.model.flavor import Flavor
from jetbridge.model.footprint import reduced_like, restored
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.share import requested_shares
from jetbridge.model.workflow import ACTIONS, UNCHANGED, Action, Update, storing
from jetbridge.network.nics import ResolvedNic
from jetbridge.steps import admission, durations, jobs, workflows


def load_for_workflow(call: Call, server_id: str, name: str) -> tuple[Server, RequestSpec]:
    """Return the server and its request spec, if the named action is admitted."""
    with call.services.database.read() as conn:
        server, *_ = admit(call, conn, server_id, name)
        return server, request_specs.get(conn, server.uuid)


def start(
    call: Call,
    loaded: Server,
    name: str,
    spec: RequestSpec | None = None,
    update: Update = UNCHANGED,
    step: str | None = None,
) -> Response:
    begin(call, loaded, name, spec, update=update, step=step)
    return Response(status_code=202)


def begin(
    call: Call,
    loaded: Server,
    name: str,
    spec: RequestSpec | None = None,
    check: Callable[[Connection], None] = lambda conn: None,
    update: Update = UNCHANGED,
    step: str | None = None,
    stated_seconds: int | None = None,
) -> Operation:
    """Queue the named action's workflow. Refuse if the server has changed since ``loaded``, from which ``spec`` was derived.

    ``check`` runs in the same transaction, and may refuse too. ``stated_seconds`` is the duration of a new turn.
    """

    def write(conn: Connection) -> Operation:
        server, action, _ = admit(call, conn, loaded.uuid, name)
        require_unchanged(server, loaded)
        check(conn)
        if spec is not None and ACTIONS[name].claims and _media(spec) != _media(request_specs.get(conn, server.uuid)):
            raise Conflict(f"Instance {server.uuid} got another CD, share or firmware by another request. Retry.")
        admitted = request_specs.to_json(_within_quota(call, conn, server, action, spec)) if spec else {}
        if action.transition is states.UNSHELVE:
            durations.request(conn, server, stated_seconds)
        elif action.transition is states.SHELVE:
            jobs.cancel_following(conn, server)
        return workflows.begin(conn, call.context, server, str(action.kind), update | storing(spec=admitted), step=step)

    if spec is not None and ACTIONS[name].claims:
        tried = replace(spec, stated_seconds=stated_seconds)
        check_claim(call, loaded, name, tried, may_wait=bool(update.fields.wait_seconds))
    operation = call.services.database.write(write)
    workflows.announce(call.services.bus, call.context, operation, SOURCE)
    return operation


def check_claim(call: Call, server: Server, name: str, spec: RequestSpec, *, may_wait: bool | None = None) -> None:
    """Raise if the quota or the scheduler would refuse a new claim now. The quota may confine it to the server's host."""
    with call.services.database.read() as conn:
        spec = _within_quota(call, conn, server, ACTIONS[name], spec)
    require_fit(call, server, ACTIONS[name], spec, may_wait=may_wait)


def require_unchanged(server: Server, loaded: Server) -> None:
    if _spec_inputs(server) != _spec_inputs(loaded):
        raise Conflict(f"Instance {server.uuid} was changed by another request. Retry.")


def _spec_inputs(server: Server) -> tuple[object, ...]:
    """Return what a request spec depends on. A resize or rebuild gives the server another folder."""
    volumes = [each.volume_id for each in server.attached_volumes]
    return server.folder, server.flavor, server.footprint, server.networks, volumes


def _media(spec: RequestSpec) -> tuple[object, ...]:
    return spec.cds, requested_shares(spec.hints), recorded(spec.image_properties)


def _within_quota(call: Call, conn: Connection, server: Server, action: Action, spec: RequestSpec) -> RequestSpec:
    return admission.reserve_quota(conn, call.services.quotas, call.context, server, action.needs.quota, spec)


def next_spec(
    call: Call, server: Server, spec: RequestSpec, *, flavor: Flavor | None = None, host: str | None = None
) -> RequestSpec:
    """Return the request spec for a new claim, with the server's current NICs.

    Without ``flavor``, it keeps the server's device requests. ``host`` forces the destination.
    """
    current_spec, spec = spec, restored(spec)
    ports, properties = call.services.ports, spec.image_properties
    nics = [
        ResolvedNic(ports.network(nic.network_id or nic.network), ports.port(nic.port_id) if nic.port_id else None)
        for nic in server.networks
        if nic.task != "detach"  # its port was deleted in Neutron
    ]
    if flavor is None:
        requests, needs = spec.pci_requests, stored_needs(spec)
    else:
        of_ports = [request for request in spec.pci_requests if request.from_port]
        requests = (*alias_requests(call, flavor, properties), *of_ports)
        needs = host_needs(call, flavor, properties, nics)
    base = replace(spec, flavor=flavor or spec.flavor, force_host=host)
    spec = assemble(call, base, requests, needs, nics)
    # A released server stays released. One that runs without its GPUs gets those of a new flavor.
    return reduced_like(spec, server.footprint, current_spec) if server.is_released or flavor is None else spec
