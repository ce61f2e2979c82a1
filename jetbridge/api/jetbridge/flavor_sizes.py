"""/jetbridge/v1/flavor-sizes: gives flavors and their servers the sizes that suit the present hosts."""

from __future__ import annotations

import logging
from collections.abc import Iterator, Sequence
from dataclasses import replace

from fastapi import APIRouter
from pydantic import Field, StrictBool

from jetbridge.api.agents import SOURCE
from jetbridge.api.call import ComputeCall
from jetbridge.api.compute import server_flavors
from jetbridge.api.fields import Body, Line
from jetbridge.api.health import flavor_review
from jetbridge.api.health.flavor_review import Review
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.jetbridge.flavor_proposals import RULE
from jetbridge.api.jetbridge.names import Names, NamesOf
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.api.services import ApiServices
from jetbridge.db import flavors, queue, reservations, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.model import flavor_fit
from jetbridge.model.flavor import Flavor
from jetbridge.model.flavor_change import with_size_of
from jetbridge.model.flavor_fit import GpuFlavor
from jetbridge.model.gpu_flavor import family_of, is_resizable
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, VmState
from jetbridge.model.states import CHANGE_FLAVOR
from jetbridge.steps import notice_events, waiting_requests, workflows
from jetbridge.views.findings import FindingView
from jetbridge.views.flavors import FlavorProblems, FlavorSize, FlavorSizes, ServerSize

logger = logging.getLogger(__name__)

MAX_NAMED = 1000

router = APIRouter(prefix=PREFIX)


class Resize(Body):
    flavors: list[Line] = Field(default_factory=list, max_length=MAX_NAMED)
    dry_run: StrictBool = False


@router.get("/flavor-problems", dependencies=[needs(RULE)], **returns(FlavorProblems))
def problems(call: ComputeCall) -> FlavorProblems:
    """List the flavors that cannot boot, and the hosts whose GPUs the flavors cannot all use at once."""
    return {"problems": findings(call.services)}


@router.post("/flavor-sizes", dependencies=[needs(RULE)], **returns(FlavorSizes))
def resize(body: Resize, call: ComputeCall, names: NamesOf) -> FlavorSizes:
    """Size the generated flavors so that each GPU can run a server at once, as ``jetbridge flavor resize`` does.

    ``flavors`` names up to 1,000 flavors to change instead, which may be an admin's own. No server changes.
    The result has the ``flavors`` that change, the ``servers`` with other sizes, and the ``problems`` that remain.
    ``dry_run`` changes nothing.
    """

    def work(conn: Connection) -> FlavorSizes:
        before = read_review(call.services, conn)
        chosen = _chosen(conn, before.flavors, body.flavors)
        after = before._replace(flavors=_new_sizes(conn, before, chosen))
        pairs = [(old.flavor, new.flavor) for old, new in zip(before.flavors, after.flavors, strict=True)]
        changed = [(old, new) for old, new in pairs if old != new]
        if not body.dry_run:
            for _, new in changed:
                flavors.set_size(conn, new)
        return {
            "flavors": [
                {"id": new.flavorid, "name": new.name, "before": _size(old), "after": _size(new)}
                for old, new in changed
            ],
            "servers": list(_other_sizes(conn, names, [new for _, new in pairs if new.name in chosen])),
            "problems": [each.to_message() for each in after.findings()],
        }

    if body.dry_run:
        with call.services.database.read() as conn:
            return work(conn)
    result = call.services.database.write(work)
    logger.info("User %a resized the flavors %a", call.context.user, result["flavors"])
    return result


@router.post("/servers/{key}/flavor-size", dependencies=[needs(RULE)], **returns(FlavorSize))
def resize_server(key: str, call: ComputeCall) -> FlavorSize:
    """Give a released or waiting server the present vCPUs and memory of its flavor, and return its size.

    It keeps its disks and its rules. A waiting server keeps its place, and can only become smaller.
    """
    server = find_server(call.services, call.context, key)
    with call.services.database.read() as conn:
        flavor = with_size_of(server.flavor, flavors.get(conn, server.flavor.flavorid))
        is_waiting = bool(queue.requests_of(conn, [server.uuid]))
    if flavor == server.flavor:
        return _size(flavor)
    server_flavors.require_image_fits(call, server, flavor)
    if not is_waiting:
        server_flavors.take_size(call, server.uuid, flavor)
        return _size(flavor)

    def write(conn: Connection) -> Operation:
        present = servers.get(conn, server.uuid)
        operation = waiting_requests.shrink(conn, present, flavor)
        if operation is None:
            raise Conflict(f"Server {server.uuid} cannot take that size while it waits. Repeat this after its turn.")
        notice_events.server_changed(conn, call.context, servers.get(conn, server.uuid), CHANGE_FLAVOR.name)
        return operation

    workflows.announce(call.services.bus, call.context, call.services.database.write(write), SOURCE)
    return _size(flavor)


def read_review(services: ApiServices, conn: Connection) -> Review:
    return flavor_review.read(conn, services.aliases, in_placement=services.settings.pci_in_placement)


def findings(services: ApiServices, host: str | None = None) -> list[FindingView]:
    with services.database.read() as conn:
        review = read_review(services, conn)
    return [each.to_message() for each in review.findings(host)]


def _chosen(conn: Connection, known: Sequence[GpuFlavor], keys: Sequence[str]) -> set[str]:
    """Return the names of the flavors to change. A named one brings along the generated flavors of its model."""
    if not keys:
        return {each.flavor.name for each in known if each.is_generated and is_resizable(each.flavor)}
    named = {_resizable(conn, known, key).name for key in keys}
    families = set(map(family_of, named))
    return named | {each.flavor.name for each in known if each.is_generated and family_of(each.flavor.name) in families}


def _resizable(conn: Connection, known: Sequence[GpuFlavor], key: str) -> Flavor:
    for flavor in (each.flavor for each in known if key in (each.flavor.name, each.flavor.flavorid)):
        if not is_resizable(flavor):
            raise Invalid(f"The keys of flavor {key!r} depend on its size. Create a flavor with another size instead.")
        return flavor
    if any(key in (each.name, each.flavorid) for each in flavors.find(conn, is_public=None)):
        raise Invalid(
            f"Flavor {key!r} is disabled, or asks for no GPU that a host has, so no size follows from the hosts."
        )
    raise NotFound(f"Flavor {key!r} could not be found. `openstack flavor list --all` shows the flavors.")


def _new_sizes(conn: Connection, review: Review, chosen: set[str]) -> list[GpuFlavor]:
    """A reserved flavor does not grow, because a larger server would not fit the place that was reserved for it."""
    reserved = {each.flavor for each in reservations.current(conn, utcnow())}
    found = []
    for old, new in zip(review.flavors, flavor_fit.resized(review.hosts, review.flavors, chosen), strict=True):
        flavor = new.flavor
        if flavor.flavorid in reserved:
            vcpus, memory_mb = min(flavor.vcpus, old.flavor.vcpus), min(flavor.memory_mb, old.flavor.memory_mb)
            flavor = replace(flavor, vcpus=vcpus, memory_mb=memory_mb)
        found.append(replace(new, flavor=flavor))
    return found


def _other_sizes(conn: Connection, names: Names, resized: Sequence[Flavor]) -> Iterator[ServerSize]:
    waiting = {each.instance_uuid for each in queue.entries(conn) if each.parked}
    for flavor in resized:
        for server in servers.find(conn, ServerFilter(flavorid=flavor.flavorid)):
            after = with_size_of(server.flavor, flavor)
            has_failed_build = server.vm_state is VmState.ERROR and server.launched_at is None  # it never starts
            if after != server.flavor and not has_failed_build:
                yield {
                    "id": server.uuid,
                    "name": server.display_name,
                    "project": names.projects.get(server.project_id, server.project_id),
                    "before": _size(server.flavor),
                    "after": _size(after),
                    "can_change": _can_change(server, after, is_waiting=server.uuid in waiting),
                }


def _can_change(server: Server, after: Flavor, *, is_waiting: bool) -> bool:
    if is_waiting:
        return waiting_requests.can_shrink(server, after)
    return server.is_released and server.task_state is None


def _size(flavor: Flavor) -> FlavorSize:
    return {"vcpus": flavor.vcpus, "ram": flavor.memory_mb, "disk": flavor.root_gb}
