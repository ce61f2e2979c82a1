"""Tells admins of the faults that ``problems`` lists.

There is one notice when a fault begins, and one when it has ended. Each API process checks what it can see, and marks the
faults that it finds. A fault that none has found for a while has ended. So one that flaps stays the same fault, and no
process ends another's.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial

from jetbridge.api.health.faults import RULES, Fault
from jetbridge.api.health.problems import Health
from jetbridge.db import locks, notices
from jetbridge.db.connection import Connection
from jetbridge.findings import INFO
from jetbridge.model.notice import FAULT_ENDS_AFTER, MAX_OPEN_PER_KIND, NEVER_SEEN, Kind, Notice, event_of
from jetbridge.sentences import Sentence
from jetbridge.sentences.sentence import WORDS
from jetbridge.steps import joint_notices, lost_cards, outage_notices
from jetbridge.steps.notice_events import LOCK

Key = tuple[Kind, str]

_ANNOUNCED = {kind for kind, rule in RULES.items() if rule.severity is not INFO} - {Kind.CARD_ERRORS}
"""A guest's report of an error records that notice."""


@dataclass
class FaultWatch:
    health: Health
    _first_seen: Mapping[Key, datetime] = field(default_factory=dict)

    def check(self) -> None:
        """Begin and end the notices. While there are no faults, this writes nothing."""
        services, survey = self.health.services, self.health.survey()
        faults = self._due(self.health.problems(survey, is_periodic=True), survey.now)
        self.health.wanted_since = survey.idle_gpus.wanted_since
        if faults or self._announced():
            services.database.write(partial(_record, faults, survey.now))
        down_hosts = [fault.name for fault in faults if fault.kind is Kind.HOST_DOWN]
        outage_notices.review(services.database, down_hosts, services.settings.service_down_time)

    def _due(self, listed: Sequence[Fault], now: datetime) -> list[Fault]:
        """Return the faults that have outlasted their grace, or that have a notice, because this process may be new."""
        faults: dict[Key, Fault] = {}
        for fault in listed:
            if fault.kind in _ANNOUNCED:
                faults.setdefault((fault.kind, fault.name), fault)
        self._first_seen = {key: fault.since or self._first_seen.get(key, now) for key, fault in faults.items()}
        lasting = {key for key, fault in faults.items() if now - self._first_seen[key] >= RULES[fault.kind].grace}
        due = lasting | self._announced()
        return [fault for key, fault in faults.items() if key in due]

    def _announced(self) -> set[Key]:
        with self.health.services.database.read() as conn:
            return {(notice.kind, notice.name) for notice in notices.open_faults(conn)}


def _record(faults: Sequence[Fault], now: datetime, conn: Connection) -> None:
    locks.acquire(conn, LOCK)
    known = {(notice.kind, notice.name): notice for notice in notices.open_faults(conn)}
    counts, seen = Counter(kind for kind, _ in known), []
    for fault in faults:
        notice = known.pop((fault.kind, fault.name), None)
        if notice is None:
            if counts[fault.kind] < MAX_OPEN_PER_KIND:
                counts[fault.kind] += 1
                notices.add(conn, fault.as_notice(now))
        elif not fault.has_cause_of(notice):  # the fault goes on, so no end is announced
            notices.mark_ended(conn, [notice.id], now)
            notices.add(conn, fault.as_notice(now))
        else:
            seen.append(notice.id)
            if fault.cause_fields and notice.fields != fault.sentence.fields:
                notices.set_fields(conn, notice.id, fault.sentence.fields)
    notices.mark_seen(conn, seen, now)
    _ask_for_disks(conn, faults)
    _end_unseen(conn, list(known.values()), now)


def _ask_for_disks(conn: Connection, faults: Sequence[Fault]) -> None:
    stopped = {fault.name: fault.disks_of for fault in faults if "stopped" in fault.sentence.fields}
    for notice in notices.open_faults(conn) if stopped else ():
        if notice.kind is Kind.GPU_IDLE and notice.name in stopped:
            joint_notices.disks_wanted(conn, stopped[notice.name], notice)


def _end_unseen(conn: Connection, unseen: Sequence[Notice], now: datetime) -> None:
    ended = [notice for notice in unseen if notice.seen_at and now - notice.seen_at >= FAULT_ENDS_AFTER]
    notices.mark_ended(conn, [notice.id for notice in ended], now)
    for notice in ended:
        if _is_resolved(conn, notice):
            notices.add(conn, _resolution(notice, now))


def _is_resolved(conn: Connection, ended: Notice) -> bool:
    """Any other fault ends without a notice."""
    if ended.kind is Kind.LEFT_GPU_WANTED:  # the wait may only have been given up
        return False
    return ended.seen_at != NEVER_SEEN and (ended.kind is not Kind.CARD_LOST or lost_cards.has_returned(conn, ended))


def _resolution(fault: Notice, now: datetime) -> Notice:
    code = f"resolved.{fault.kind}"
    sentence = Sentence(code, fault.fields) if code in WORDS else Sentence("resolved.other", fault.fields)
    sentence = sentence.with_fields(title=fault.title, since=fault.created_at, until=fault.seen_at)
    event = event_of(Kind.RESOLVED, fault.event)
    return Notice(event, Kind.RESOLVED, fault.subject, fault.title, sentence.code, sentence.fields, now)
