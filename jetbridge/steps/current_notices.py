"""Decides which notices are still true, and which of those need attention now."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from jetbridge.db import (
    actions,
    admittance,
    device_health,
    guest_warnings,
    load,
    lost_devices,
    notices,
    queue,
    reservation_members,
    reservations,
    restore_holds,
    servers,
    services,
    unused_reservations,
    volumes,
    wanted_servers,
)
from jetbridge.db.connection import Connection
from jetbridge.db.services import Service
from jetbridge.model import server_changes, states
from jetbridge.model.guests import kernel_panic
from jetbridge.model.notice import FAULT_CHECK_SECONDS, LASTING, NEWS_FOR, OF_RESERVATIONS, OF_SERVERS, Kind, Notice
from jetbridge.model.server import PowerState, Server, TaskState, VmState
from jetbridge.model.time_limit import has_limit
from jetbridge.steps import card_errors, idle_servers, lost_cards, stop_warnings

_FINAL = (Kind.VOLUME_DELETED, Kind.RESERVATION_CANCELLED, Kind.QUOTA_CHANGED, Kind.RULES_CHANGED)
_OF_EXISTING_SERVERS = frozenset(OF_SERVERS) - {Kind.DELETED}
_OF_ONE_TURN = (Kind.STARTED, Kind.WAIT_FAILED)
"""The next request to start the server outdates these."""

_POWER_ONS = (*server_changes.STARTS, states.SOFT_REBOOT.name, states.HARD_REBOOT.name)

_MISSED_CHECKS = 2.5
"""After this many intervals without a sighting, a fault is no longer shown, though its end is not announced yet."""


def still_true(conn: Connection, found: Sequence[Notice], now: datetime) -> list[Notice]:
    """Return the notices that hold now. A past event holds for as long as what it says of the present does."""
    holding = _of_servers(conn, [each for each in found if each.kind in _OF_EXISTING_SERVERS], now)
    holding = _without_past_panics(conn, holding)
    holding = _without_returned_cards(conn, holding)
    holding = _without_adopted_servers(conn, holding)
    holding = _without_unwanted_disks(conn, holding, now)
    holding += _of_reservations(conn, [each for each in found if each.kind in OF_RESERVATIONS], now)
    holding += [
        each for each in found if each.kind in _FINAL or (each.kind is Kind.VOLUME_CHANGED and _has_size(conn, each))
    ]
    holding += _still_deleted(conn, found)
    holding += _still_ending(conn, found, now)
    holding += [each for each in found if each.project_id is None and _fault_lasts(conn, each)]
    ids = {each.id for each in holding}
    return [each for each in found if each.id in ids]


def current(conn: Connection, newest_first: Sequence[Notice], user_id: str, now: datetime) -> list[Notice]:
    """Return the true notices that are not dismissed, old or superseded.

    A server's event is old news once this user has acted on the server.
    """
    latest: dict[tuple[str, str | None], Notice] = {}
    for each in newest_first:
        latest.setdefault((each.subject, _topic(each)), each)
    shown = still_true(
        conn, [each for each in latest.values() if not each.is_dismissed_by(user_id) and _is_fresh(each, now)], now
    )
    events = [(each, uuid) for each in shown if each.kind not in LASTING for uuid in each.server_ids]
    requested = notices.last_requests(conn, [uuid for _, uuid in events], user_id)
    outdated = {each.id for each, uuid in events if requested.get(uuid, datetime.min) > each.created_at}
    outdated -= _of_present_lists(conn, shown)
    return _without_replaced_cards(conn, [each for each in shown if each.id not in outdated])


def _of_present_lists(conn: Connection, told: Sequence[Notice]) -> set[int]:
    """Return the IDs of the jobs' notices after which only earlier submissions ran. Their starts were in the owner's name."""
    ends = [notice for notice in told if notice.kind is Kind.JOB_ENDED and "number" in notice.fields]
    existing = servers.get_unlocked(conn, [notice.subject for notice in ends]) if ends else {}

    def has_next_job(notice: Notice) -> bool:
        job = existing[notice.subject].job if notice.subject in existing else None
        return job is not None and job.number != int(notice.fields["number"]) and job.submitted_at <= notice.created_at

    return {notice.id for notice in ends if has_next_job(notice)}


def _still_deleted(conn: Connection, told: Sequence[Notice]) -> list[Notice]:
    deletions = [notice for notice in told if notice.kind is Kind.DELETED]
    undeleted = servers.get_unlocked(conn, [notice.subject for notice in deletions])
    return [notice for notice in deletions if notice.subject not in undeleted]


def _still_ending(conn: Connection, told: Sequence[Notice], now: datetime) -> list[Notice]:
    warnings = [notice for notice in told if notice.kind is Kind.ACCESS_ENDING]
    standings = admittance.standings(conn) if warnings else {}
    ends = {user_id: standing.end.at for user_id, standing in standings.items() if standing.end}
    return [notice for notice in warnings if now < ends.get(notice.subject, now) == notice.due_at]


def _without_replaced_cards(conn: Connection, found: Sequence[Notice]) -> list[Notice]:
    """A server that has started since has an equal card. The notice stays true, so that it is still sent."""
    told = [each.subject for each in found if each.code == lost_cards.EXCHANGED]
    started = actions.latest(conn, told, _POWER_ONS) if told else {}
    replaced = {uuid for uuid, start in started.items() if start.finish_time and not start.failure}
    return [each for each in found if each.code != lost_cards.EXCHANGED or each.subject not in replaced]


def _topic(notice: Notice) -> str | None:
    """Of a subject's notices with one topic, only the newest is current. None is whether the server runs."""
    if notice.kind is Kind.CHANGED:
        return str(notice.fields.get("action", notice.code))
    if notice.kind is Kind.JOB_ENDED:  # a later success in a list must not hide a failure
        return notice.code
    if notice.kind in (Kind.DEVICE_LOST, Kind.GPU_ERROR, Kind.DISK_WANTED):
        return notice.kind.value
    return notice.code if notice.kind in (*LASTING, Kind.GIVEN, Kind.REACHABLE) else None


def _is_fresh(notice: Notice, now: datetime) -> bool:
    if notice.seen_at is not None:
        return now - notice.seen_at <= _MISSED_CHECKS * timedelta(seconds=FAULT_CHECK_SECONDS)
    return notice.kind in LASTING or now - notice.created_at <= NEWS_FOR


def _of_servers(conn: Connection, found: Sequence[Notice], now: datetime) -> list[Notice]:
    existing = servers.get_unlocked(conn, [each.subject for each in found])
    found = [each for each in found if each.subject in existing]
    idle = _idle_warnings(conn, [each.subject for each in found if each.code == stop_warnings.IDLE], now)
    starts = actions.latest(conn, [each.subject for each in found if each.kind in _OF_ONE_TURN], server_changes.STARTS)
    hosts = {existing[each.subject].host for each in found if each.kind is Kind.UNREACHABLE}
    agents = services.computes(conn, set(filter(None, hosts))) if hosts else {}

    def holds(notice: Notice) -> bool:
        server = existing[notice.subject]
        if server.task_state is TaskState.DELETING:
            return False
        if notice.kind is Kind.UNREACHABLE:
            return server.host is not None and _is_still_down(notice, agents.get(server.host))
        if notice.kind is Kind.REACHABLE:
            return not notices.open_outages(conn, server.uuid)
        if notice.kind in _OF_ONE_TURN and server.uuid in starts and starts[server.uuid].start_time > notice.created_at:
            return False
        if not _describes(conn, notice, server, now):
            return False
        if notice.kind is Kind.GPU_WANTED:
            return _is_still_wanted(conn, notice, server)
        if notice.code == stop_warnings.IDLE:
            return idle.get(server.uuid) == notice.due_at
        return not notice.is_warning or stop_warnings.stands(conn, notice, server, now)

    return list(filter(holds, found))


def _is_still_wanted(conn: Connection, notice: Notice, server: Server) -> bool:
    """A new time limit ends this at once, before the queue's next plan does."""
    if has_limit(server) or _would_end_job(notice, server):
        return False
    is_theirs = stop_warnings.holds_gpus(server) and server.user_id == notice.user_id
    return is_theirs and wanted_servers.is_current(conn, server.uuid, notice.event)


def _would_end_job(notice: Notice, server: Server) -> bool:
    """The owner has answered the request to give way with a job, which the advised stop would cancel."""
    return notice.kind is Kind.GPU_WANTED and server.has_open_job and notice.sentence.remedy is not None


def _without_past_panics(conn: Connection, found: Sequence[Notice]) -> list[Notice]:
    crashed = [each.subject for each in found if each.kind is Kind.CRASHED]
    dead = guest_warnings.servers_with(conn, crashed, kernel_panic.CODE) if crashed else set()
    return [each for each in found if each.kind is not Kind.CRASHED or each.subject in dead]


def _without_returned_cards(conn: Connection, found: Sequence[Notice]) -> list[Notice]:
    told = [each.subject for each in found if each.code == lost_cards.CODE]
    lost = lost_devices.of_servers(conn, servers.get_unlocked(conn, told).values()) if told else {}
    return [each for each in found if each.code != lost_cards.CODE or each.subject in lost]


def _without_adopted_servers(conn: Connection, found: Sequence[Notice]) -> list[Notice]:
    told = [each.subject for each in found if each.code == lost_cards.NOT_ADOPTED]
    held = restore_holds.of_servers(conn, list(servers.get_unlocked(conn, told).values())) if told else {}
    return [each for each in found if each.code != lost_cards.NOT_ADOPTED or each.subject in held]


def _without_unwanted_disks(conn: Connection, found: Sequence[Notice], now: datetime) -> list[Notice]:
    """The request for disk space holds while the admins' notice of the idle GPU names stopped servers."""
    if not any(notice.kind is Kind.DISK_WANTED for notice in found):
        return list(found)
    lasting = {fault.event for fault in notices.open_faults(conn) if _names_stopped_servers(conn, fault, now)}
    return [notice for notice in found if notice.kind is not Kind.DISK_WANTED or notice.fields["fault"] in lasting]


def _names_stopped_servers(conn: Connection, fault: Notice, now: datetime) -> bool:
    if fault.kind is not Kind.GPU_IDLE or "stopped" not in fault.fields:
        return False
    return _is_fresh(fault, now) and _fault_lasts(conn, fault)


def _describes(conn: Connection, notice: Notice, server: Server, now: datetime) -> bool:
    """Return whether the server still has the state and the end of turn that the notice reports."""
    runs = server.host is not None and server.power_state is PowerState.RUNNING and server.vm_state is not VmState.ERROR
    if notice.kind is Kind.GIVEN:
        return (notice.user_id == server.user_id) != (notice.code == "changed.taken")
    if notice.kind is Kind.STOPPED:
        return not runs
    if notice.kind in (Kind.STARTED, Kind.CRASHED) and not runs:
        return False
    if notice.kind not in (Kind.STARTED, Kind.CHANGED):
        return True
    if (action := str(notice.fields.get("action"))) in ("lock", "unlock"):
        return server.locked == (action == "lock")
    if "until" in notice.fields:
        return _says(notice, "until", stop_warnings.end_of_turn(conn, server, now))
    if "end" in notice.fields and "cancelled" not in notice.fields:
        return _says(notice, "end", reservation_members.end_times(conn, now, server.uuid).get(server.uuid))
    return True


def _says(notice: Notice, field: str, time: datetime | None) -> bool:
    return time is not None and notice.sentence.with_fields(**{field: time}).fields == notice.fields


def _is_still_down(notice: Notice, agent: Service | None) -> bool:
    is_silent = agent is None or agent.forced_down or (agent.last_seen_up or datetime.min) < notice.created_at
    return notice.ended_at is None and is_silent


def _has_size(conn: Connection, notice: Notice) -> bool:
    volume = volumes.find(conn, notice.subject)
    return volume is not None and volume.size_gb + volume.growth_gb == notice.fields["size_gb"]


def _fault_lasts(conn: Connection, notice: Notice) -> bool:
    if notice.ended_at is None and notice.kind is Kind.RESERVATION_UNUSED:
        return queue.is_in_use(conn) and notice.fields["reservation_id"] in unused_reservations.current(conn)
    if notice.kind is Kind.CARD_ERRORS:
        host = notice.fields["host"]
        return card_errors.is_still_offered(notice, device_health.of_hosts(conn, [host])[host])
    if notice.ended_at is None and notice.kind is Kind.GPU_IDLE:
        return queue.is_in_use(conn)
    return notice.ended_at is None


def _idle_warnings(conn: Connection, server_uuids: Sequence[str], now: datetime) -> dict[str, datetime | None]:
    """Return the release time with which each server was warned, if that warning stands."""
    standing = idle_servers.release_times(conn, now) if server_uuids else {}
    stored = load.stored(conn, [uuid for uuid in server_uuids if uuid in standing])
    return {uuid: each.idleness.release_at for uuid, each in stored.items()}


def _of_reservations(conn: Connection, found: Sequence[Notice], now: datetime) -> list[Notice]:
    existing = {each.id: each for each in reservations.current(conn, now)} if found else {}

    def holds(notice: Notice) -> bool:
        reservation = existing[notice.subject]
        if notice.kind is Kind.RESERVATION_AT_RISK:
            return bool(reservation.missing)
        return _says(notice, "until", reservation.stop)

    return [each for each in found if each.subject in existing and holds(each)]
