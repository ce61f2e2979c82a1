"""Starts workflows for server actions, and builds the request spec of the server's next claim."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from fastapi import Response

from jetbridge.api.call import Call
from jetbridge.api.compute.fit_check import require_fit
from jetbridge.api.compute.flavor_resources import requested_groups
from jetbridge.api.compute.overdue import refuse_overdue, refuse_overdue_resize
from jetbridge.api.compute.server_create import host_traits, required_host_networks, with_network_affinity
from jetbridge.api.compute.server_profiles import port_groups, profile_groups
from jetbridge.api.compute.servers import SOURCE, find, refuse_locked
from jetbridge.db import request_specs, services
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, OverQuota
from jetbridge.model.flavor import Flavor
from jetbridge.model.footprint import reduced_like, restored
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.workflow import MIGRATION_KINDS, WORKFLOWS
from jetbridge.network.nics import ResolvedNic
from jetbridge.numa.request import guest_topology
from jetbridge.pci.flavor import requests_from_flavor
from jetbridge.placement.groups import groups_of, pci_groups
from jetbridge.placement.host_traits import with_host_traits
from jetbridge.steps import workflows

# Workflows that a server booted from a volume refuses, each with the end of its error message.
_NEED_ROOT_DISK = {
    "snapshot": "an image cannot hold. Use `openstack volume snapshot create --force`",
    "rebuild": "a rebuild would erase. Create a new server instead",
}


def load_for_workflow(call: Call, server_id: str, kind: str) -> tuple[Server, RequestSpec]:
    """Return the server and its request spec, if its state allows the workflow."""
    with call.services.database.read() as conn:
        server = find(call, server_id, conn)
        _check(call, conn, server, kind)
        spec = request_specs.get(conn, server.uuid)
    workflows.refuse_data_loss(kind, spec)
    return server, spec


def start(call: Call, loaded: Server, kind: str, spec: RequestSpec | None = None, **details: Any) -> Response:
    begin(call, loaded, kind, spec, **details)
    return Response(status_code=202)


def begin(
    call: Call,
    loaded: Server,
    kind: str,
    spec: RequestSpec | None = None,
    check: Callable[[Connection], None] = lambda conn: None,
    **details: Any,
) -> Operation:
    """Queue the workflow. Refuse if the server has changed since ``loaded``, from which ``spec`` was derived.

    ``check`` runs in the same transaction, and may refuse too.
    """

    def write(conn: Connection) -> Operation:
        server = find(call, loaded.uuid, conn)
        _check(call, conn, server, kind)
        if _spec_inputs(server) != _spec_inputs(loaded):
            raise Conflict(f"Instance {server.uuid} was changed by another request. Retry.")
        check(conn)
        admitted = request_specs.to_json(_admit(call, conn, server, kind, spec)) if spec else {}
        return workflows.begin(conn, call.context, server, kind, spec=admitted, **details)

    if spec is not None and kind in (*MIGRATION_KINDS, "unshelve"):
        # Check the quota before the fit, because the quota may restrict the request to the server's host.
        # The quota reservation counts only once the action has begun.
        require_fit(
            call, loaded, kind, call.services.database.write(lambda conn: _admit(call, conn, loaded, kind, spec))
        )
    operation = call.services.database.write(write)
    workflows.announce(call.services.bus, call.context, operation, SOURCE)
    return operation


def _spec_inputs(server: Server) -> tuple[object, ...]:
    """Return what a request spec depends on. A resize or rebuild gives the server another folder."""
    return server.folder, server.footprint, server.networks, [each.volume_id for each in server.attached_volumes]


def _admit(call: Call, conn: Connection, server: Server, kind: str, spec: RequestSpec) -> RequestSpec:
    """Reserve the quota for the new claim. Return its request, which the quota may confine to the server's host."""
    quotas, request_id = call.services.quotas, call.context.request_id
    if kind == "unshelve":
        quotas.reserve(conn, server, spec, request_id)
    elif kind == "migration" and not call.context.is_admin:  # a full quota must not stop a drain
        quotas.reserve_move(conn, server, spec, request_id)
    elif kind == "resize":
        refuse_overdue_resize(conn, server, spec.flavor)
        try:
            quotas.reserve_move(conn, server, spec, request_id)
        except OverQuota:  # on its own host, the server's two claims share their devices
            quotas.reserve(conn, server, spec, request_id)
            return replace(spec, force_host=server.host)
    return spec


def _check(call: Call, conn: Connection, server: Server, kind: str) -> None:
    if kind not in ("snapshot", "export"):
        refuse_locked(call, server)
    WORKFLOWS[kind].transition.check(server)
    if server.flavor.volume_backed and kind in _NEED_ROOT_DISK:
        raise Invalid(f"Instance {server.uuid} boots from a volume, which {_NEED_ROOT_DISK[kind]}.")
    if server.host is None:
        return
    refuse_overdue(call, conn, server, shelving=kind == "shelve")
    if kind != "evacuation":
        require_up(call, conn, server, server.host)
    elif not any(agent.forced_down for agent in services.computes(conn, [server.host]).values()):
        raise Invalid(
            f"Compute service of {server.host} is still in use. Power the host off, so that the server cannot run"
            " twice, and"
            f" run: openstack compute service set --down {server.host} nova-compute. To leave a working host, use"
            " migrate."
        )


def require_up(call: Call, conn: Connection, server: Server, host: str) -> None:
    agent = services.computes(conn, [host]).get(host)
    if agent is None or not agent.is_alive(utcnow(), call.services.settings.service_down_time):
        raise Conflict(f"The host with the disk of instance {server.uuid} is down. Retry when it is back.")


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
    requests = spec.pci_requests
    alias_group_ids = {group.requester_id for request in requests for group in groups_of(request, spec.groups)}
    groups = tuple(replace(group, providers=()) for group in spec.groups if group.requester_id not in alias_group_ids)
    topology = spec.numa_topology
    if flavor is not None:
        flavor_requests = requests_from_flavor(
            flavor.extra_specs, properties, call.services.aliases, call.services.new_id
        )
        requests = (*flavor_requests, *(request for request in requests if request.from_port))
        groups = with_host_traits(
            (*requested_groups(call.services, flavor), *profile_groups(call, flavor), *port_groups(call, nics)),
            host_traits(flavor, properties, nics),
        )
        topology = guest_topology(flavor.vcpus, flavor.memory_mb, flavor.extra_specs, properties)
    spec = replace(
        spec,
        flavor=flavor or spec.flavor,
        pci_requests=requests,
        groups=(*groups, *(pci_groups(requests) if call.services.settings.pci_in_placement else ())),
        numa_topology=with_network_affinity(topology, nics),
        networks=required_host_networks(call, nics),
        force_host=host,
    )
    # A released server stays released. One that runs without its GPUs gets those of a new flavor.
    return reduced_like(spec, server.footprint, current_spec) if server.is_released or flavor is None else spec
