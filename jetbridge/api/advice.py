"""Tells a refused caller who holds the busy resources, and what that caller can do about it.

The advice is written when it is read, because it depends on the reader's rights and on the holders' present state.
A command is suggested only if admission offers it, and the request then starts in the scheduler's dry run.
No command stops someone else's server: the advice names its owner instead. None ends a job, which frees its server.
``with_advice`` and ``advice_while_waiting`` ask the scheduler, so call them outside any transaction.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple, cast

from jetbridge.api.services import ApiServices
from jetbridge.db import (
    lost_devices,
    mobility,
    quota_usage,
    request_specs,
    reservations,
    servers,
    verdicts,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.faults import Fault
from jetbridge.errors import JetbridgeError
from jetbridge.model.admission import SERVICE, is_offered
from jetbridge.model.context import RequestContext
from jetbridge.model.failure import BY_RESTORE
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.reservation import may_use_reservation
from jetbridge.model.server import Server, VmState
from jetbridge.model.time_limit import format_duration
from jetbridge.model.waiting import WAIT_HINT, longest_wait
from jetbridge.quota import demand
from jetbridge.quota.resources import devices_of
from jetbridge.reasons import OTHER_DEVICES, counted
from jetbridge.rpc.replies import Remedies
from jetbridge.steps import admission, competitors, waiting
from jetbridge.steps.competitors import Competitor, is_stopped

logger = logging.getLogger(__name__)

MAX_NAMED = 3

_UNTRIED: Remedies = {"released": [], "shelved": [], "can_wait": False}

UserName = Callable[[str], str | None]
"""Returns a user's name, given the ID."""


class Advice(NamedTuple):
    """``max_wait_seconds`` is the wait for which the refused request can ask, or 0 if the queue would not take it.

    ``holder`` is a stopped server of the caller's project that the caller can release, so that the request starts.
    ``owner`` names its owner, if that is someone else.
    """

    text: str = ""
    max_wait_seconds: int = 0
    holder: str | None = None
    owner: str | None = None


class _Holder(NamedTuple):
    """A server that has resources of the requested kind, with the commands that free them without deleting data."""

    server: Server
    reserved: bool  # it runs in a reservation
    release: str | None = None
    shelve: str | None = None


def advice(
    services: ApiServices,
    context: RequestContext,
    spec: RequestSpec,
    rules: Collection[str],
    remedies: Remedies,
    user_name: UserName,
    how_to_wait: str | None,
) -> Advice:
    """Return the advice for a refusal, or none if its ``rules`` are not about resources that are in use or promised.

    ``how_to_wait`` repeats the request with a wait of ``{duration}``. It is None for the actions that never wait.
    """
    with services.database.read() as conn:
        rivals = competitors.find(conn, context, spec, rules)
        if not _is_contested(rivals, rules):
            return Advice()
        sentences = [_own_reservation(conn, spec)] if "promised.reservation" in rules else []
        proven = _in_the_way(conn, context, rivals, remedies, services.settings.service_down_time)
        longest = longest_wait(waiting.with_present_key(conn, spec.full_flavor), services.settings.queue_max_wait_hours)
    sentences += _sentences(context, proven, user_name)
    own = (each.server for each in proven if each.release and each.server.project_id == spec.project_id)
    stopped = [each for each in own if is_stopped(each) and each.project_id == context.project]
    stopped.sort(key=lambda each: each.user_id != context.user)
    owner = _other_owner(context, stopped[0], user_name) if stopped else None
    holder = stopped[0].display_name if stopped else None
    if how_to_wait and remedies["can_wait"] and longest:
        sentences.append(f"To wait in the queue, {how_to_wait.format(duration=format_duration(longest))}.")
        return Advice(" ".join(filter(None, sentences)), longest, holder, owner)
    return Advice(" ".join(filter(None, sentences)), holder=holder, owner=owner)


def _is_contested(rivals: Sequence[Competitor], rules: Collection[str]) -> bool:
    return bool(rivals) or any(rule.startswith("promised.") for rule in rules)


def _own_reservation(conn: Connection, spec: RequestSpec) -> str:
    """Say why the request did not enter its project's next reservation of such devices, if there is one."""
    now, requested = utcnow(), devices_of(demand.of_server(spec, quota_usage.device_kinds(conn)))
    own = [each for each in reservations.current(conn, now, spec.project_id) if requested & devices_of(each.amounts)]
    if not own or not may_use_reservation(spec):
        return ""
    found = min(own, key=lambda each: (max(each.start, now), each.flavor != spec.flavor.flavorid, bool(each.server)))
    subject = f"The project's reservation {found.name or found.id}"
    if found.server != spec.instance_uuid and (owner := servers.get_many(conn, [str(found.server)])):
        return f"{subject} is only for server {owner[str(found.server)].display_name}."
    if found.start > now:
        return f"{subject} begins at {found.start:%Y-%m-%dT%H:%M:%SZ}, for flavor {found.spec.flavor.name}."
    if found.flavor != spec.flavor.flavorid:
        return f"{subject} is only for flavor {found.spec.flavor.name}."
    return f"{subject} has no place for it: see `jetbridge reservation show {found.id}`."


def advice_while_waiting(
    services: ApiServices, context: RequestContext, spec: RequestSpec, excluded: Sequence[str], user_name: UserName
) -> str:
    """Return sentences about the holders of the devices that a request in the queue could use."""
    with services.database.read() as conn:
        rivals = competitors.find(conn, context, spec, [OTHER_DEVICES])
    if not rivals:
        return ""
    remedies = _try(services, context, spec, excluded, rivals)
    with services.database.read() as conn:
        proven = _in_the_way(conn, context, rivals, remedies, services.settings.service_down_time)
    return " ".join(_sentences(context, proven, user_name))


def with_advice(
    services: ApiServices, context: RequestContext, server: Server, fault: Fault, user_name: UserName
) -> Fault:
    """Add the advice to the fault of a server that found no host. Use the full message, which ends with a hint."""
    if server.host is not None or server.deleted or fault.failure == BY_RESTORE:
        return fault
    with services.database.read() as conn:
        if not (rules := _refusing_rules(conn, server)):
            return fault
        spec = request_specs.get(conn, server.uuid)
        rivals = competitors.find(conn, context, spec, rules)
    remedies = _try(services, context, spec, (), rivals) if _is_contested(rivals, rules) else _UNTRIED
    again = f"delete this server and create it with `--hint {WAIT_HINT}={{duration}}`"
    how_to_wait = None if server.launched_at else again
    text = advice(services, context, spec, rules, remedies, user_name, how_to_wait).text
    return replace(fault, message=f"{fault.whole_message.rstrip('.')}. {text}" if text else fault.whole_message)


def _refusing_rules(conn: Connection, server: Server) -> list[str]:
    """Return the rules of the last attempt to schedule the server, or none if a host has passed."""
    stored = verdicts.of_server(conn, server.uuid)
    groups = [verdict.group for verdict in stored if verdict.attempt == stored[-1].attempt]
    if any(group.passed for group in groups):
        return []
    return [group.reason.rule for group in groups if group.reason]


def _try(
    services: ApiServices,
    context: RequestContext,
    spec: RequestSpec,
    excluded: Sequence[str],
    rivals: Sequence[Competitor],
) -> Remedies:
    """Ask for a view that clients poll, so the scheduler may give the same answer again."""
    trials = competitors.trials(context, rivals)
    payload = {"spec": request_specs.to_json(spec), "exclude_hosts": list(excluded), "trials": trials, "shared": True}
    try:
        return cast(Remedies, services.bus.call(context, "scheduler", "try_remedies", payload, source="api"))
    except JetbridgeError as error:
        logger.warning("[%s] Could not try the advice for server %s: %s", context.request_id, spec.instance_uuid, error)
        return _UNTRIED


def _in_the_way(
    conn: Connection, context: RequestContext, rivals: Sequence[Competitor], remedies: Remedies, down_time: int
) -> list[_Holder]:
    """Return the holders with the commands that work. If the request would not fit an empty host, no other is in its way.

    Neither is one whose card is lost, unless its stop would help.
    """
    lost = lost_devices.of_servers(conn, [rival.server for rival in rivals])
    holders = []
    for server, reserved in rivals:
        holder = _Holder(server, reserved)
        if server.uuid in remedies["released"] or server.uuid in remedies["shelved"]:
            offered = _with_commands(conn, context, holder, down_time)
            release = offered.release if server.uuid in remedies["released"] else None
            shelve = offered.shelve if server.uuid in remedies["shelved"] else None
            holder = holder._replace(release=release, shelve=shelve)
        if holder.release or holder.shelve or (remedies["can_wait"] and server.uuid not in lost):
            holders.append(holder)
    return holders


def _with_commands(conn: Connection, context: RequestContext, holder: _Holder, down_time: int) -> _Holder:
    server = holder.server
    release, stop = f"`jetbridge stop {server.uuid}`", f"`openstack server stop {server.uuid}`"
    facts = admission.load(conn, server, down_time, for_copy=False)
    if not context.sees(server.project_id):
        return holder._replace(release=release) if is_offered("release", facts, SERVICE) else holder
    caller = admission.caller_of(context, server)
    stopped = replace(facts, server=replace(server, vm_state=VmState.STOPPED))
    if is_offered("release", facts, caller):
        holder = holder._replace(release=release)
    elif is_offered("stop", facts, caller) and releases_on_stop(server.flavor):
        holder = holder._replace(release=stop)
    elif is_offered("stop", facts, caller) and is_offered("release", stopped, caller):
        holder = holder._replace(release=release)
    if not mobility.host_data(conn, server) and is_offered("shelve", facts, caller):
        holder = holder._replace(shelve=f"`openstack server shelve {server.uuid}`")
    return holder


def _sentences(context: RequestContext, holders: Sequence[_Holder], user_name: UserName) -> Iterator[str]:
    visible = [each for each in holders if context.sees(each.server.project_id)]
    visible.sort(key=lambda each: (not each.release, not each.shelve, each.server.user_id != context.user))
    for holder in visible[:MAX_NAMED]:
        state = "is stopped and still holds" if is_stopped(holder.server) else "is using"
        owner = _other_owner(context, holder.server, user_name)
        subject = f"{holder.server.display_name} of {owner}" if owner else holder.server.display_name
        yield f"Server {subject} {state} such resources{_remedy(holder, is_own=owner is None)}."
    if len(visible) > MAX_NAMED:
        yield f"`jetbridge servers` lists {counted(len(visible) - MAX_NAMED, 'more holder')}."
    # Reveal no names, projects or counts of servers that the caller cannot see.
    hidden = [each for each in holders if not context.sees(each.server.project_id)]
    if any(each.release for each in hidden):
        yield "A stopped server of another project holds such resources: an administrator can free them."
    elif hidden:
        yield "Another project is using such resources."


def _other_owner(context: RequestContext, server: Server, user_name: UserName) -> str | None:
    """Return the owner's name, or None for the caller's own server."""
    return None if server.user_id == context.user else user_name(server.user_id) or server.user_id


def _remedy(holder: _Holder, *, is_own: bool) -> str:
    commands = ", or ".join(filter(None, (holder.release, holder.shelve)))
    if holder.server.has_open_job:
        return " for a job, and frees them when that ends"
    if not commands:
        return " in a reservation" if holder.reserved else ""
    if is_own:
        return f": free them with {commands}"
    if holder.release and is_stopped(holder.server):  # that ends no work, and the command asks first
        return f": free them with `jetbridge stop {holder.server.uuid}`"
    return ": ask its owner to free them"
