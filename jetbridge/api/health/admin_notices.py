"""Tells admins of the faults that ``status`` shows, and of devices that stay idle while requests wait.

There is one notice when a fault begins, and one when it has ended. Each API process checks what it can see, and marks the
faults that it finds. A fault that none has found for a while has ended. So one that flaps stays the same fault, and no
process ends another's.
"""

from __future__ import annotations

import logging
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import NamedTuple

from jetbridge.api.health import former_members, idle_gpus
from jetbridge.api.jetbridge import space
from jetbridge.api.jetbridge.recovery.routes import backups
from jetbridge.api.services import ApiServices
from jetbridge.api.shortages import TIMEOUT_SECONDS
from jetbridge.db import (
    channels,
    deliveries,
    device_health,
    fleet_health,
    locks,
    notices,
    queue,
    reservations,
    routed,
    servers,
    unused_reservations,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError
from jetbridge.identity.users import Principal
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.notice import (
    FAULT_CHECK_SECONDS,
    FAULT_ENDS_AFTER,
    MAX_OPEN_PER_KIND,
    NEVER_SEEN,
    Kind,
    Notice,
    event_of,
)
from jetbridge.model.sending import FAULT_AFTER
from jetbridge.model.server import Server
from jetbridge.pci.device import Condition
from jetbridge.quota.demand import devices_without_ports
from jetbridge.rpc.replies import KeptDevices, QueuePlace
from jetbridge.sentences import Sentence
from jetbridge.steps import joint_notices, lost_cards, outage_notices
from jetbridge.steps.notice_events import LOCK

logger = logging.getLogger(__name__)

MAX_NAMED = 3
"""The number of servers that one notice names."""

UNUSED_AFTER = timedelta(minutes=15)
"""The time that a reservation's owner has to start a server, or to replace one."""


class Fault(NamedTuple):
    """``name`` tells it from the other faults of its kind.

    If the cause can change while the fault lasts, ``cause_fields`` are the fields of the sentence that identify the cause.
    Another cause then gets a new notice, and any other change corrects the open one.
    """

    name: str
    sentence: Sentence
    cause_fields: tuple[str, ...] = ()
    disks_of: Sequence[Server] = ()  # stopped servers whose owners can end the fault

    def has_cause_of(self, notice: Notice) -> bool:
        return all(notice.fields.get(name) == self.sentence.fields[name] for name in self.cause_fields)


@dataclass
class FaultWatch:
    """``machine`` is the name of the one on which this API runs. ``user_name`` may ask Keystone.

    ``users`` returns the present users, or none if the service does not keep them.
    """

    services: ApiServices
    machine: str
    user_name: Callable[[str], str | None]
    users: Callable[[], Collection[Principal]]
    _down_before: set[str] = field(default_factory=set)
    _wanted_since: Mapping[str, datetime] = field(default_factory=dict)

    def tasks(self) -> Iterator[tuple[str, float, Callable[[], None]]]:
        """Yield the name, the interval and the function of each periodic task."""
        for seconds in sorted(set(FAULT_CHECK_SECONDS.values())):
            kinds = [kind for kind, interval in FAULT_CHECK_SECONDS.items() if interval == seconds]
            yield f"faults every {seconds} s", seconds, partial(self.check, kinds)

    def check(self, kinds: Collection[Kind]) -> None:
        """Look for faults of these kinds. While there are none, this writes nothing."""
        finders: dict[Kind, Callable[[Connection], Iterator[Fault]]] = {
            Kind.HOST_DOWN: self._down_hosts,
            Kind.CARD_QUARANTINED: self._quarantined_cards,
            Kind.CARD_LOST: _lost_cards,
            Kind.CHANNEL_FAILING: _failing_channels,
            Kind.DISK_LOW: self._low_disks,
            Kind.CERTIFICATE_EXPIRING: self._expiring_certificate,
            Kind.BACKUP_FAILED: self._failed_backup,
            Kind.BACKUP_ON_OWN_DISK: self._backup_on_own_disk,
            Kind.NETWORK_UNFILTERED: _unfiltered_network,
        }
        now = utcnow()
        places = self._ask_for_forecast() if Kind.DEVICES_KEPT in kinds or Kind.RESERVATION_UNUSED in kinds else []
        kept = {place["server"]: place["kept"] for place in places if "kept" in place}
        unused = list(self._unused_reservations(places, now))
        finders[Kind.RESERVATION_UNUSED] = lambda conn: iter(unused)
        user_names = self._owner_names([uuid for each in kept.values() for uuid in each["in_the_way"]]) if kept else {}
        finders[Kind.DEVICES_KEPT] = partial(_kept_devices, kept, user_names)
        idle = self._idle_gpus(kinds)
        finders[Kind.GPU_IDLE] = lambda conn: iter(idle)
        finders |= self._left_gpus(kinds)
        with self.services.database.read() as conn:
            found = {kind: list(finders[kind](conn)) for kind in kinds}
            has_open = any(each.kind in kinds for each in notices.open_faults(conn))
        if has_open or any(found.values()):
            self.services.database.write(partial(_record, found, now))
        if Kind.HOST_DOWN in kinds:
            down_hosts = [each.name for each in found[Kind.HOST_DOWN]]
            outage_notices.review(self.services.database, down_hosts, self.services.settings.service_down_time)

    def _down_hosts(self, conn: Connection) -> Iterator[Fault]:
        """Yield the hosts that were down in the last check too. A restart of an agent or of the service is no fault."""
        cutoff = utcnow() - timedelta(seconds=self.services.settings.service_down_time)
        before, self._down_before = self._down_before, set(fleet_health.down_hosts(conn, cutoff))
        if self._down_before - before:  # this process may be new, and the fault is not
            before |= {each.name for each in notices.open_faults(conn) if each.kind is Kind.HOST_DOWN}
        for host in sorted(before & self._down_before):
            yield Fault(host, Sentence.of("fault.host_down", host=host))

    def _quarantined_cards(self, conn: Connection) -> Iterator[Fault]:
        """A card's other functions inherit its problem, so only the first address with each problem counts."""
        seen = set()
        for host, address, problem in device_health.listing(conn):
            if problem.condition == Condition.QUARANTINED.value and (host, problem) not in seen:
                seen.add((host, problem))
                fields = {"host": host, "address": address, "detail": problem.text.rstrip(".")}
                yield Fault(f"{address} of {host}", Sentence("fault.card_quarantined", fields))

    def _low_disks(self, conn: Connection) -> Iterator[Fault]:
        """Yield one fault for each machine, because its guests, images and database often share a file system."""
        seen = set()
        for each in (*space.of_hosts(conn), *space.of_api(self.services)):
            if each.space.is_low and (machine := each.host or self.machine) not in seen:
                seen.add(machine)
                sentence = Sentence.of("fault.disk_low", machine=machine, detail=str(each.space))
                yield Fault(machine, sentence.with_fields(host=each.host or None))

    def _expiring_certificate(self, conn: Connection) -> Iterator[Fault]:
        if (expiry := self.services.certificate_expiry()) and expiry.problem(datetime.now(UTC)):
            fields = {"machine": self.machine, "file": expiry.file, "fix": expiry.FIX}
            at = expiry.time.astimezone(UTC).replace(tzinfo=None)
            yield Fault(self.machine, Sentence("fault.certificate_expiring", fields).with_fields(at=at))

    def _idle_gpus(self, kinds: Collection[Kind]) -> list[Fault]:
        """Return one fault for each model, because one request can leave GPUs idle on many hosts."""
        if Kind.GPU_IDLE not in kinds:
            return []
        sentences, self._wanted_since, stopped = idle_gpus.find(self.services, self._wanted_since)
        return [Fault(model, sentence, ("gpu",), stopped[model]) for model, sentence in sentences.items()]

    def _left_gpus(self, kinds: Collection[Kind]) -> dict[Kind, Callable[[Connection], Iterator[Fault]]]:
        """Return the finders of two faults for each person, so that admins hear again when someone begins to wait."""
        users = self.users() if Kind.GPUS_LEFT in kinds else ()
        left = former_members.find(self.services.database, users, self.user_name) if users else []
        held = [Fault(each.user, each.sentence, ("user",)) for each in left]
        wanted = [
            Fault(each.user, Sentence("fault.left_gpu_wanted", each.sentence.fields), ("user",))
            for each in left
            if each.is_wanted
        ]
        return {Kind.GPUS_LEFT: lambda conn: iter(held), Kind.LEFT_GPU_WANTED: lambda conn: iter(wanted)}

    def _owner_names(self, server_uuids: Collection[str]) -> dict[str, str]:
        with self.services.database.read() as conn:
            owners = {each.user_id for each in servers.get_many(conn, server_uuids).values()}
        return {user: self.user_name(user) or user for user in owners}

    def _unused_reservations(self, places: Collection[QueuePlace], now: datetime) -> Iterator[Fault]:
        """Yield the reservations for whose unused devices someone other than their owner waits."""
        wanted = {place["server"]: place["unused_reservations"] for place in places if "unused_reservations" in place}
        if not wanted:
            return
        with self.services.database.read() as conn:
            waiting = [each for each in queue.entries(conn) if each.instance_uuid in wanted]
            periods, current = unused_reservations.current(conn), reservations.current(conn, now)
        for each in current:
            period = periods.get(each.id)
            if period is None or now - period.started_at < UNUSED_AFTER:
                continue
            if any(entry.user_id != each.user and each.id in wanted[entry.instance_uuid] for entry in waiting):
                sentence = Sentence.of(
                    "fault.reservation_unused",
                    reservation=each.name or None,
                    reservation_id=each.id,
                    user=self.user_name(each.user) or each.user,
                    end=each.end,
                    in_use=period.devices < each.count * devices_without_ports(each.spec),
                )
                name = f"{each.name[:200]} ({each.id[:8]})" if each.name else each.id
                yield Fault(name, sentence, ("reservation_id",))

    def _ask_for_forecast(self) -> list[QueuePlace]:
        """Return the places of the waiting requests. Call it outside any transaction."""
        with self.services.database.read() as conn:
            waiting = [each.instance_uuid for each in queue.entries(conn) if each.parked]
        if not waiting:
            return []
        context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "")  # without an ID, no span is stored
        try:
            reply = self.services.bus.call(
                context, "scheduler", "forecast_queue", {"server_uuids": waiting}, source="api", timeout=TIMEOUT_SECONDS
            )
        except JetbridgeError as error:  # the other faults must still be found
            logger.warning("Could not forecast the queue: %s", error)
            return []
        places: list[QueuePlace] = reply["waiting"]
        return places

    def _failed_backup(self, conn: Connection) -> Iterator[Fault]:
        summary = backups.summary(conn, self.services.backup_notes)
        failed, repository = summary["failed"]["first"], summary["repository"]
        errors = (
            summary["night_error"],
            repository["damage"],
            failed[0]["error"] if failed else None,
            repository["check_error"],
            repository["retention_error"],
        )
        error = next(filter(None, errors), None) if summary["enabled"] else None
        if error:
            yield Fault("backup", Sentence.of("fault.backup_failed", detail=" ".join(error.split()).rstrip(".")))
        elif summary["overdue"]["count"]:
            yield Fault("backup", Sentence.of("fault.backup_missed", hours=summary["recent_hours"]))

    def _backup_on_own_disk(self, conn: Connection) -> Iterator[Fault]:
        notes = self.services.backup_notes
        if notes and notes.folder_on_own_disk() and (folder := backups.summary(conn, notes)["on_own_disk"]):
            yield Fault("backup", Sentence.of("fault.backup_on_own_disk", folder=folder))


def _unfiltered_network(conn: Connection) -> Iterator[Fault]:
    if obstacle := routed.adoption_obstacle(conn):
        yield Fault("network", Sentence.of("fault.network_unfiltered", detail=obstacle))


def _lost_cards(conn: Connection) -> Iterator[Fault]:
    """A host's inventory begins this fault, because only it sees a free card go."""
    for each in notices.open_faults(conn):
        if each.kind is Kind.CARD_LOST and lost_cards.fault_lasts(conn, each, utcnow()):
            yield Fault(each.name, each.sentence)


def _failing_channels(conn: Connection) -> Iterator[Fault]:
    for channel in channels.listing(conn):
        if (outage := deliveries.outage(conn, channel)) is None:
            continue
        since, error = outage
        if utcnow() - since >= FAULT_AFTER:
            arguments = f"{channel.name} --to ADDRESS" if channel.is_mail else channel.name
            fields = {"channel": channel.name, "detail": error, "arguments": arguments}
            yield Fault(channel.name, Sentence("fault.channel_failing", fields).with_fields(at=since), ("channel",))


def _kept_devices(kept: Mapping[str, KeptDevices], user_names: Mapping[str, str], conn: Connection) -> Iterator[Fault]:
    """Names are unique only in a project, so each server is also given by its UUID."""

    def described(holder: Server) -> str:
        return f"{holder.display_name} ({holder.uuid}) of user {user_names.get(holder.user_id, holder.user_id)}"

    for uuid, each in kept.items():
        found = servers.get_many(conn, [uuid, *each["in_the_way"]])
        holders = [found[other] for other in each["in_the_way"] if other in found]
        if uuid in found and holders:
            more = f" and {len(holders) - MAX_NAMED} more" if len(holders) > MAX_NAMED else ""
            sentence = Sentence.of(
                "fault.devices_kept",
                host=each["host"],
                waiting=found[uuid].display_name,
                waiting_id=uuid,
                holders=", ".join(map(described, holders[:MAX_NAMED])) + more,
                first_holder_id=holders[0].uuid,
                several=len(holders) > 1,
                jobs=all(holder.has_open_job for holder in holders),
            )
            yield Fault(each["host"], sentence, ("waiting_id", "first_holder_id"))


def _record(found: Mapping[Kind, list[Fault]], now: datetime, conn: Connection) -> None:
    locks.acquire(conn, LOCK)
    known = {(each.kind, each.name): each for each in notices.open_faults(conn) if each.kind in found}
    counts, seen = Counter(kind for kind, _ in known), []
    for kind, faults in found.items():
        for fault in faults:
            notice = known.pop((kind, fault.name), None)
            if notice is None:
                if counts[kind] < MAX_OPEN_PER_KIND:
                    counts[kind] += 1
                    notices.add(conn, _beginning(kind, fault, now))
            elif not fault.has_cause_of(notice):  # the fault goes on, so no end is announced
                notices.mark_ended(conn, [notice.id], now)
                notices.add(conn, _beginning(kind, fault, now))
            else:
                seen.append(notice.id)
                if fault.cause_fields and notice.fields != fault.sentence.fields:
                    notices.set_fields(conn, notice.id, fault.sentence.fields)
    notices.mark_seen(conn, seen, now)
    _ask_for_disks(conn, found.get(Kind.GPU_IDLE, ()))
    ended = [each for each in known.values() if each.seen_at and now - each.seen_at >= FAULT_ENDS_AFTER]
    notices.mark_ended(conn, [each.id for each in ended], now)
    for each in ended:
        if _is_resolved(conn, each):
            notices.add(conn, _end(each, now))


def _ask_for_disks(conn: Connection, faults: Sequence[Fault]) -> None:
    stopped = {fault.name: fault.disks_of for fault in faults if "stopped" in fault.sentence.fields}
    for notice in notices.open_faults(conn) if stopped else ():
        if notice.kind is Kind.GPU_IDLE and notice.name in stopped:
            joint_notices.disks_wanted(conn, stopped[notice.name], notice)


def _is_resolved(conn: Connection, ended: Notice) -> bool:
    """Any other fault ends without a notice."""
    if ended.kind is Kind.LEFT_GPU_WANTED:  # the wait may only have been given up
        return False
    return ended.seen_at != NEVER_SEEN and (ended.kind is not Kind.CARD_LOST or lost_cards.has_returned(conn, ended))


def _beginning(kind: Kind, fault: Fault, now: datetime) -> Notice:
    subject, sentence = f"{kind} {fault.name}", fault.sentence
    return Notice(event_of(subject, now), kind, subject, fault.name, sentence.code, sentence.fields, now, seen_at=now)


def _end(fault: Notice, now: datetime) -> Notice:
    sentence = Sentence(f"resolved.{fault.kind}", fault.fields).with_fields(since=fault.created_at, until=fault.seen_at)
    event = event_of(Kind.RESOLVED, fault.event)
    return Notice(event, Kind.RESOLVED, fault.subject, fault.title, sentence.code, sentence.fields, now)
