"""Finds the servers that have the resources which a refused or waiting request lacks."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from jetbridge.db import competitors, quota_usage, request_specs, reservation_members, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model.context import RequestContext
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server, VmState
from jetbridge.quota import demand
from jetbridge.quota.resources import devices_of
from jetbridge.reasons import OTHER_DEVICES
from jetbridge.rpc.payloads import Freed

MAX_EXAMINED = 100
MAX_UNSEEN = 16
"""The advice only says whether other projects have competitors, so a sample of those is enough."""
MAX_TRIED = 8
"""The competitors whose release is tried, of those that the caller sees. Each trial plans the whole queue."""
MAX_TRIED_UNSEEN = 3

# Prefixes of the scheduler's refusal rules that mean a shortage of devices, or of CPUs and memory.
_DEVICE_RULES = (OTHER_DEVICES, "pci", "device", "placement.eligible")
_CAPACITY_RULES = ("cpu", "ram", "numa", "pci.numa", "placement.conflict")


class Competitor(NamedTuple):
    server: Server
    reserved: bool  # it runs in a reservation


def find(conn: Connection, context: RequestContext, spec: RequestSpec, rules: Collection[str]) -> list[Competitor]:
    """Return the competitors for what the scheduler's ``rules`` have found scarce. Stopped ones come first."""
    holders: list[Server] = []
    if any(rule.startswith(_DEVICE_RULES) for rule in rules):
        holders = _holders(conn, context, spec, of_devices=True)
    if not holders and any(rule.startswith(_CAPACITY_RULES) for rule in rules):
        holders = _holders(conn, context, spec, of_devices=False)
    members = reservation_members.current(conn, utcnow()) if holders else ()
    holders.sort(key=lambda server: (server.uuid in members, not is_stopped(server)))
    return [Competitor(server, server.uuid in members) for server in holders]


def trials(context: RequestContext, rivals: Sequence[Competitor]) -> Freed:
    """Choose the servers whose release or shelving is tried. Of unseen ones, an admin could release the stopped."""
    without_job = [rival.server for rival in rivals if not rival.server.has_open_job]
    seen = [server.uuid for server in without_job if context.sees(server.project_id)]
    unseen = [server.uuid for server in without_job if not context.sees(server.project_id) and is_stopped(server)]
    return {"released": seen[:MAX_TRIED] + unseen[:MAX_TRIED_UNSEEN], "shelved": seen[:MAX_TRIED]}


def is_stopped(server: Server) -> bool:
    return server.vm_state is VmState.STOPPED and server.task_state is None


def _holders(conn: Connection, context: RequestContext, spec: RequestSpec, *, of_devices: bool) -> list[Server]:
    def examined(project: str | None) -> list[str]:
        uuids = competitors.find(
            conn, project_id=project, host=spec.force_host, with_devices=of_devices, limit=MAX_EXAMINED
        )
        return [uuid for uuid in uuids if uuid != spec.instance_uuid]

    def competing(uuids: Sequence[str]) -> Iterator[str]:
        return _with_same_devices(conn, spec, uuids) if of_devices else iter(uuids)

    own = examined(context.project)
    others = [uuid for uuid in examined(None) if uuid not in own]
    most_others = None if context.project_scope is None else MAX_UNSEEN
    return list(servers.get_many(conn, [*competing(own), *islice(competing(others), most_others)]).values())


def _with_same_devices(conn: Connection, spec: RequestSpec, uuids: Sequence[str]) -> Iterator[str]:
    """Yield the servers that have a kind of the requested devices. Their requests are read only as they are needed."""
    if not uuids:
        return
    kinds = quota_usage.device_kinds(conn)
    requested = devices_of(demand.of_server(spec, kinds))
    for start in range(0, len(uuids), MAX_UNSEEN):
        batch = uuids[start : start + MAX_UNSEEN]
        held = request_specs.get_many(conn, batch)
        yield from (uuid for uuid in batch if uuid in held and requested & demand.of_server(held[uuid], kinds))
