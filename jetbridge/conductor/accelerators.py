"""Creates and binds a build's accelerator requests after its host is chosen."""

from __future__ import annotations

import logging
from dataclasses import dataclass

from jetbridge.accelerator.bindings import RequestedProfile, ServerBindings, requested_profiles
from jetbridge.db import compute_nodes, operations, server_arqs, servers
from jetbridge.db.engine import Database
from jetbridge.errors import BuildAborted
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import Selection
from jetbridge.steps.runtime import Observer, Step, run_steps

logger = logging.getLogger(__name__)


@dataclass(frozen=True)
class Accelerating:
    """The state that one build's accelerator steps share."""

    bindings: ServerBindings
    server: str
    build_id: int
    project: str
    wanted: tuple[RequestedProfile, ...]
    node: str
    selection: Selection


def _create(build: Accelerating) -> Accelerating:
    build.bindings.create(build.server, build.build_id, build.project, build.wanted)
    return build


def _bind(build: Accelerating) -> Accelerating:
    build.bindings.bind(build.server, build.node, build.selection.providers)
    return build


def _drop(build: Accelerating) -> None:
    build.bindings.drop(build.server)


ACCELERATOR_STEPS: tuple[Step[Accelerating], ...] = (
    Step("create-arqs", _create, _drop),
    Step("bind-arqs", _bind, _drop),
)
"""The build steps that run in the conductor. The host runs all others."""

STEP_NAMES = tuple(step.name for step in ACCELERATOR_STEPS)


def accelerate(
    database: Database,
    bindings: ServerBindings,
    build: Operation,
    spec: RequestSpec,
    selection: Selection,
    observe: Observer,
) -> None:
    """Create the server's ARQs and bind them to the selected providers. Raises ``StepFailed`` after a rollback."""
    wanted = requested_profiles(spec)
    if not wanted:
        return
    with database.read() as conn:
        node = compute_nodes.get(conn, selection.compute_node_id).hypervisor_hostname

    def record(step: str) -> None:
        if not database.write(lambda conn: operations.set_step(conn, build.id, step, now=bindings.now())):
            raise BuildAborted(server=build.instance_uuid, reason="its build was abandoned after a heartbeat timeout")

    start = Accelerating(bindings, build.instance_uuid, build.id, spec.project_id, wanted, node, selection)
    run_steps(ACCELERATOR_STEPS, start, record=record, observe=observe)


def drop_orphaned_arqs(database: Database, bindings: ServerBindings) -> int:
    """Delete the ARQs of servers that have no operation and no host. Return the number of such servers.

    ARQs bound to a host that still exists are left to that host, because its guest may already use them.
    """
    with database.read() as conn:
        rows = server_arqs.everything(conn)
        if not rows:
            return 0
        busy = operations.busy_servers(conn)
        placed = servers.get_many(conn, {row.instance_uuid for row in rows})
        hosts = {node.hypervisor_hostname for node in compute_nodes.listing(conn)}
    strays = {row.instance_uuid for row in rows} - busy
    for row in rows:
        server = placed.get(row.instance_uuid)
        on_a_host = server is not None and server.compute_node_id is not None
        if on_a_host or (row.hostname is not None and row.hostname in hosts):
            strays.discard(row.instance_uuid)
    for server_uuid in sorted(strays):
        logger.warning("Deleting the orphaned accelerator requests of server %s", server_uuid)
        bindings.guest_gone(server_uuid)
        bindings.drop(server_uuid)
    return len(strays)
