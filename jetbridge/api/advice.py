"""Tells a refused caller who holds the busy resources, and what that caller can do about it.

The advice is written when it is read, because it depends on the reader's rights and on the holders' present state.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from jetbridge.api import policy
from jetbridge.db import competitors, quota_usage, request_specs, servers, verdicts
from jetbridge.db.connection import Connection
from jetbridge.db.faults import Fault
from jetbridge.model.context import RequestContext
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server, VmState
from jetbridge.model.waiting import WAIT_KEY, wait_seconds
from jetbridge.quota import demand
from jetbridge.quota.resources import devices_of
from jetbridge.reasons import OTHER_DEVICES, counted
from jetbridge.steps import restores

MAX_EXAMINED = 100
MAX_NAMED = 3

# Prefixes of the scheduler's refusal rules that mean a shortage of devices, or of CPUs and memory.
_DEVICE_RULES = (OTHER_DEVICES, "pci", "device", "placement.eligible")
_CAPACITY_RULES = ("cpu", "ram", "numa", "pci.numa", "placement.conflict")


def advice(
    conn: Connection, context: RequestContext, spec: RequestSpec, rules: Collection[str], *, may_wait: bool = True
) -> str:
    """Return sentences about the holders, or nothing if the refusal's ``rules`` are not about resources in use.

    ``may_wait`` is false for the actions that never join the queue.
    """
    holders: Sequence[Server] = ()
    if any(rule.startswith(_DEVICE_RULES) for rule in rules):
        holders = _holders(conn, context, spec, of_devices=True)
    if not holders and any(rule.startswith(_CAPACITY_RULES) for rule in rules):
        holders = _holders(conn, context, spec, of_devices=False)
    if not holders:
        return ""
    sentences = [*_sentences(context, holders), "You can also wait and retry."]
    if may_wait and not wait_seconds(spec.full_flavor):
        sentences.append(f"New servers of a flavor with the key {WAIT_KEY} wait in a queue instead.")
    return " ".join(sentences)


def advice_while_waiting(conn: Connection, context: RequestContext, spec: RequestSpec) -> str:
    """Return sentences about the holders of the devices that a request in the queue could use."""
    return " ".join(_sentences(context, _holders(conn, context, spec, of_devices=True)))


def with_advice(conn: Connection, context: RequestContext, server: Server, fault: Fault) -> Fault:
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
    text = advice(conn, context, request_specs.get(conn, server.uuid), rules)
    return replace(fault, message=f"{fault.whole_message.rstrip('.')}. {text}" if text else fault.whole_message)


def _holders(conn: Connection, context: RequestContext, spec: RequestSpec, *, of_devices: bool) -> list[Server]:
    uuids = [
        uuid
        for project in (context.project, None)
        for uuid in competitors.find(
            conn, project_id=project, host=spec.force_host, with_devices=of_devices, limit=MAX_EXAMINED
        )
        if uuid != spec.instance_uuid
    ]
    if of_devices and uuids:
        kinds = quota_usage.device_kinds(conn)
        requested_devices, holder_specs = devices_of(demand.of_server(spec, kinds)), request_specs.get_many(conn, uuids)
        uuids = [uuid for uuid, each in holder_specs.items() if requested_devices & demand.of_server(each, kinds)]
    return sorted(servers.get_many(conn, uuids).values(), key=lambda server: not _is_stopped(server))


def _sentences(context: RequestContext, holders: Sequence[Server]) -> Iterator[str]:
    visible = [each for each in holders if context.sees(each.project_id)]
    for server in visible[:MAX_NAMED]:
        state = "is stopped and still holds" if _is_stopped(server) else "is using"
        remedy = _remedy(context, server)
        yield f"Server {server.display_name} {state} such resources{f': {remedy}' if remedy else ''}."
    if len(visible) > MAX_NAMED:
        yield f"`jetbridge servers` lists {counted(len(visible) - MAX_NAMED, 'more holder')}."
    # Reveal no names, projects or counts of servers that the caller cannot see.
    if hidden := [each for each in holders if not context.sees(each.project_id)]:
        if any(map(_is_stopped, hidden)):
            yield "A stopped server of another project holds such resources: an administrator can release it."
        else:
            yield "Another project is using such resources."


def _remedy(context: RequestContext, server: Server) -> str | None:
    """Return the commands that free the server's resources without deleting data, if the caller may run them."""

    def may(*rules: str) -> bool:
        allowed = all(policy.allowed(context, rule, server.project_id, server.user_id) for rule in rules)
        return allowed and (context.is_admin or not server.locked)

    stop, release = f"`openstack server stop {server.uuid}`", f"`jetbridge release {server.uuid}`"
    commands = []
    if server.task_state is not None or server.vm_state not in (VmState.STOPPED, VmState.ACTIVE):
        return None
    if _is_stopped(server):
        commands += [release] if may("jetbridge:servers:release") else []
    elif releases_on_stop(server.flavor):
        commands += [stop] if may("os_compute_api:servers:stop") else []
    elif may("os_compute_api:servers:stop", "jetbridge:servers:release"):
        commands.append(f"{stop} and then {release}")
    if may("os_compute_api:os-shelve:shelve") and not server.flavor.ephemeral_gb:
        commands.append(f"`openstack server shelve {server.uuid}`")
    return f"free them with {', or '.join(commands)}" if commands else None


def _is_stopped(server: Server) -> bool:
    return server.vm_state is VmState.STOPPED and server.task_state is None
