"""Tells a refused caller who holds the busy resources, and what that caller can do about it.

The advice is written when it is read, because it depends on the reader's rights and on the holders' present state.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from jetbridge.db import (
    competitors,
    pci_devices,
    quota_usage,
    request_specs,
    reservation_members,
    reservations,
    servers,
    verdicts,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.faults import Fault
from jetbridge.model.admission import SERVICE, Caller, is_offered
from jetbridge.model.context import RequestContext
from jetbridge.model.footprint import reduced, releases_on_stop
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.reservation import may_use_reservation
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.model.waiting import WAIT_KEY, is_preemptible, wait_seconds
from jetbridge.pci.device import PciDevice
from jetbridge.pci.used import is_drive
from jetbridge.quota import demand
from jetbridge.quota.resources import devices_of
from jetbridge.reasons import OTHER_DEVICES, counted
from jetbridge.steps import admission, restores

MAX_EXAMINED = 100
MAX_NAMED = 3

# Prefixes of the scheduler's refusal rules that mean a shortage of devices, or of CPUs and memory.
_DEVICE_RULES = (OTHER_DEVICES, "pci", "device", "placement.eligible")
_CAPACITY_RULES = ("cpu", "ram", "numa", "pci.numa", "placement.conflict")


class _Holder(NamedTuple):
    """A server that has resources of the requested kind.

    ``is_freed_by`` tells whether the request would gain if the server held only the given request. Its second argument
    says that the server keeps the last drive of a model on its host.
    The resources of a ``reserved`` server would go back to a reservation that the request cannot use.
    """

    server: Server
    is_freed_by: Callable[[RequestSpec, bool], bool]
    reserved: bool


def advice(
    conn: Connection,
    context: RequestContext,
    spec: RequestSpec,
    rules: Collection[str],
    down_time: int,
    *,
    may_wait: bool = True,
) -> str:
    """Return sentences about the holders, or nothing if the refusal's ``rules`` are not about resources in use.

    ``may_wait`` is false for the actions that never join the queue.
    """
    holders: Sequence[_Holder] = ()
    if any(rule.startswith(_DEVICE_RULES) for rule in rules):
        holders = _holders(conn, context, spec, of_devices=True)
    if not holders and any(rule.startswith(_CAPACITY_RULES) for rule in rules):
        holders = _holders(conn, context, spec, of_devices=False)
    sentences = [_own_reservation(conn, spec)] if "promised.reservation" in rules else []
    if not holders:
        return "".join(sentences)
    sentences += [*_sentences(conn, context, holders, down_time), "You can also wait and retry."]
    if may_wait and not wait_seconds(spec.full_flavor):
        sentences.append(f"New servers of a flavor with the key {WAIT_KEY} wait in a queue instead.")
    return " ".join(filter(None, sentences))


def _own_reservation(conn: Connection, spec: RequestSpec) -> str:
    """Say why the request did not enter its project's next reservation of such devices, if there is one."""
    now, requested = utcnow(), devices_of(demand.of_server(spec, quota_usage.device_kinds(conn)))
    own = [each for each in reservations.current(conn, now, spec.project_id) if requested & devices_of(each.amounts)]
    if not own or not may_use_reservation(spec):
        return ""
    found = min(own, key=lambda each: (max(each.start, now), each.flavor != spec.flavor.flavorid))
    subject = f"The project's reservation {found.name or found.id}"
    if found.start > now:
        return f"{subject} begins at {found.start:%Y-%m-%dT%H:%M:%SZ}, for flavor {found.spec.flavor.name}."
    if found.flavor != spec.flavor.flavorid:
        return f"{subject} is only for flavor {found.spec.flavor.name}."
    return f"{subject} has no place for it: see `jetbridge reservation show {found.id}`."


def advice_while_waiting(conn: Connection, context: RequestContext, spec: RequestSpec, down_time: int) -> str:
    """Return sentences about the holders of the devices that a request in the queue could use."""
    return " ".join(_sentences(conn, context, _holders(conn, context, spec, of_devices=True), down_time))


def with_advice(conn: Connection, context: RequestContext, server: Server, fault: Fault, down_time: int) -> Fault:
    """Add the advice to the fault of a server that found no host. Use the full message, which ends with a hint."""
    if server.host is not None or server.deleted or fault.message.startswith(restores.REASON):
        return fault
    stored = verdicts.of_server(conn, server.uuid)
    last_attempt = [each.group for each in stored if each.attempt == stored[-1].attempt]
    rules = (
        [group.reason.rule for group in last_attempt if group.reason]
        if not any(each.passed for each in last_attempt)
        else []
    )
    if not rules:
        return fault
    text = advice(conn, context, request_specs.get(conn, server.uuid), rules, down_time)
    return replace(fault, message=f"{fault.whole_message.rstrip('.')}. {text}" if text else fault.whole_message)


def _holders(conn: Connection, context: RequestContext, spec: RequestSpec, *, of_devices: bool) -> list[_Holder]:
    uuids = [
        uuid
        for project in (context.project, None)
        for uuid in competitors.find(
            conn, project_id=project, host=spec.force_host, with_devices=of_devices, limit=MAX_EXAMINED
        )
        if uuid != spec.instance_uuid
    ]
    tests: dict[str, Callable[[RequestSpec, bool], bool]] = dict.fromkeys(uuids, lambda kept, last_drive: True)
    if of_devices and uuids:
        kinds = quota_usage.device_kinds(conn)
        requested = devices_of(demand.of_server(spec, kinds))

        def frees_requested(held: Counter[str], kept: RequestSpec, last_drive: bool) -> bool:
            remaining = demand.of_server(kept, kinds)
            return bool(requested & (held - remaining)) and not (last_drive and requested & remaining)

        held = {uuid: demand.of_server(each, kinds) for uuid, each in request_specs.get_many(conn, uuids).items()}
        tests = {uuid: partial(frees_requested, amounts) for uuid, amounts in held.items() if requested & amounts}
    reserved, found = _reserved_for_others(conn, spec), servers.get_many(conn, list(tests))
    holders = (_Holder(server, tests[uuid], uuid in reserved) for uuid, server in found.items())
    return sorted(holders, key=lambda holder: (holder.reserved, not _is_stopped(holder.server)))


def _reserved_for_others(conn: Connection, spec: RequestSpec) -> set[str]:
    """Return the servers that run in a reservation which the request cannot use."""
    now = utcnow()
    members = {} if is_preemptible(spec.flavor) else reservation_members.current(conn, now)
    closed = {
        each.id
        for each in (reservations.current(conn, now) if members else ())
        if each.id != members.get(spec.instance_uuid)
        and not (may_use_reservation(spec) and (each.project, each.flavor) == (spec.project_id, spec.flavor.flavorid))
    }
    return {server for server, reservation in members.items() if reservation in closed}


def _sentences(conn: Connection, context: RequestContext, holders: Sequence[_Holder], down_time: int) -> Iterator[str]:
    visible = [each for each in holders if context.sees(each.server.project_id)]
    for holder in visible[:MAX_NAMED]:
        state = "is stopped and still holds" if _is_stopped(holder.server) else "is using"
        commands = ", or ".join(_remedies(conn, admission.caller_of(context, holder.server), holder, down_time))
        remedy = f": free them with {commands}" if commands else " in a reservation" if holder.reserved else ""
        yield f"Server {holder.server.display_name} {state} such resources{remedy}."
    if len(visible) > MAX_NAMED:
        yield f"`jetbridge servers` lists {counted(len(visible) - MAX_NAMED, 'more holder')}."
    # Reveal no names, projects or counts of servers that the caller cannot see.
    if hidden := [each for each in holders if not context.sees(each.server.project_id)]:
        stopped = [each for each in hidden if _is_stopped(each.server)][:MAX_NAMED]
        if any(_release(each.server) in _remedies(conn, SERVICE, each, down_time) for each in stopped):
            yield "A stopped server of another project holds such resources: an administrator can release it."
        else:
            yield "Another project is using such resources."


def _remedies(conn: Connection, caller: Caller, holder: _Holder, down_time: int) -> Iterator[str]:
    """Yield the commands that free the wanted resources without deleting data, and that the caller may run now."""
    if holder.reserved:
        return
    server, stop = holder.server, f"`openstack server stop {holder.server.uuid}`"
    facts = admission.load(conn, server, down_time, for_copy=False)
    drives = [each for each in pci_devices.of_instance(conn, server.uuid) if is_drive(each.extra_info.get("class"))]
    kept = reduced(request_specs.get(conn, server.uuid), Footprint.DISKS_ONLY, {str(d.request_id) for d in drives})
    if holder.is_freed_by(kept, any(not _has_spare(conn, each) for each in drives)):
        stopped = replace(facts, server=replace(server, vm_state=VmState.STOPPED))
        if is_offered("release", facts, caller):
            yield _release(server)
        elif is_offered("stop", facts, caller) and releases_on_stop(server.flavor):
            yield stop
        elif is_offered("stop", facts, caller) and is_offered("release", stopped, caller):
            yield f"{stop} and then {_release(server)}"
    if not drives and is_offered("shelve", facts, caller):  # a shelved server loses its drives
        yield f"`openstack server shelve {server.uuid}`"


def _has_spare(conn: Connection, device: PciDevice) -> bool:
    """Return whether the device's host has a free one of the same model."""
    free = (each for each in pci_devices.of_host(conn, device.compute_node_id) if not each.owned)
    return any((each.vendor_id, each.product_id) == (device.vendor_id, device.product_id) for each in free)


def _release(server: Server) -> str:
    return f"`jetbridge release {server.uuid}`"


def _is_stopped(server: Server) -> bool:
    return server.vm_state is VmState.STOPPED and server.task_state is None
