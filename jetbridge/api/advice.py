"""Tells a refused caller who holds the busy resources, and what that caller can do about it.

The advice is written when it is read, because it depends on the reader's rights and on the holders' present state.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from jetbridge.db import competitors, pci_devices, quota_usage, request_specs, servers, verdicts
from jetbridge.db.connection import Connection
from jetbridge.db.faults import Fault
from jetbridge.model.admission import SERVICE, Caller, is_offered
from jetbridge.model.context import RequestContext
from jetbridge.model.footprint import reduced, releases_on_stop
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.model.waiting import WAIT_KEY, wait_seconds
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
    """``is_freed_by`` tells whether the server would give up a wanted resource if it held only the given request."""

    server: Server
    is_freed_by: Callable[[RequestSpec], bool]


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
    if not holders:
        return ""
    sentences = [*_sentences(conn, context, holders, down_time), "You can also wait and retry."]
    if may_wait and not wait_seconds(spec.full_flavor):
        sentences.append(f"New servers of a flavor with the key {WAIT_KEY} wait in a queue instead.")
    return " ".join(sentences)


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
    tests: dict[str, Callable[[RequestSpec], bool]] = dict.fromkeys(uuids, lambda kept: True)
    if of_devices and uuids:
        kinds = quota_usage.device_kinds(conn)
        requested = devices_of(demand.of_server(spec, kinds))

        def frees_requested(held: Counter[str], kept: RequestSpec) -> bool:
            return bool(requested & (held - demand.of_server(kept, kinds)))

        held = {uuid: demand.of_server(each, kinds) for uuid, each in request_specs.get_many(conn, uuids).items()}
        tests = {uuid: partial(frees_requested, amounts) for uuid, amounts in held.items() if requested & amounts}
    holders = (_Holder(server, tests[uuid]) for uuid, server in servers.get_many(conn, list(tests)).items())
    return sorted(holders, key=lambda holder: not _is_stopped(holder.server))


def _sentences(conn: Connection, context: RequestContext, holders: Sequence[_Holder], down_time: int) -> Iterator[str]:
    visible = [each for each in holders if context.sees(each.server.project_id)]
    for holder in visible[:MAX_NAMED]:
        state = "is stopped and still holds" if _is_stopped(holder.server) else "is using"
        commands = ", or ".join(_remedies(conn, admission.caller_of(context, holder.server), holder, down_time))
        remedy = f": free them with {commands}" if commands else ""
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
    server, stop = holder.server, f"`openstack server stop {holder.server.uuid}`"
    facts = admission.load(conn, server, down_time, for_copy=False)
    devices = pci_devices.of_instance(conn, server.uuid)
    drives = {str(each.request_id) for each in devices if is_drive(each.extra_info.get("class"))}
    if holder.is_freed_by(reduced(request_specs.get(conn, server.uuid), Footprint.DISKS_ONLY, drives)):
        stopped = replace(facts, server=replace(server, vm_state=VmState.STOPPED))
        if is_offered("release", facts, caller):
            yield _release(server)
        elif is_offered("stop", facts, caller) and releases_on_stop(server.flavor):
            yield stop
        elif is_offered("stop", facts, caller) and is_offered("release", stopped, caller):
            yield f"{stop} and then {_release(server)}"
    if not drives and is_offered("shelve", facts, caller):  # a shelved server loses its drives
        yield f"`openstack server shelve {server.uuid}`"


def _release(server: Server) -> str:
    return f"`jetbridge release {server.uuid}`"


def _is_stopped(server: Server) -> bool:
    return server.vm_state is VmState.STOPPED and server.task_state is None
