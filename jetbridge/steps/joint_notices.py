"""Gives each person one notice for an admin's change, however many of their servers it reaches.

New rules reach all servers in one transaction. A drain, a resize or a reassignment reaches them one by one, so each
server's notice replaces the one before it and names the others. A notice that was sent in between stays sent.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from jetbridge.db import notices, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model import states
from jetbridge.model.context import RequestContext
from jetbridge.model.flavor import Flavor
from jetbridge.model.notice import Kind, Notice, event_of, for_owner
from jetbridge.model.server import Server
from jetbridge.model.server_changes import caused_by
from jetbridge.reasons import some
from jetbridge.sentences import Sentence
from jetbridge.sentences.template import Value

Limits = tuple[str | None, str | None]
"""A time limit and an idle limit."""

_ONE_CHANGE_WITHIN = timedelta(hours=1)
"""A drain copies one server's disks in this time."""
_MAX_SERVERS = 100
_DONE_TO_MANY = (states.CHANGE_FLAVOR.name, states.EVACUATE.name)
_OF_ONE_SERVER = ("server", "at", "saved", "others", "other_ids")


def add(conn: Connection, notice: Notice) -> None:
    """Store a server's notice. It replaces an unread one about the same change of the person's other servers."""
    if _may_reach_many(notice) and not notices.recorded(conn, [notice.event]):
        recent = notices.unread_like(conn, notice, notice.created_at - _ONE_CHANGE_WITHIN)
        if earlier := next((each for each in recent if _is_same_change(each, notice)), None):
            notices.remove(conn, earlier)
            notice = _with_others(conn, notice, earlier.server_ids)
    notices.add(conn, notice)


def _may_reach_many(notice: Notice) -> bool:
    if notice.code in ("changed.reservation", "changed.imported"):
        return True
    if notice.kind is Kind.GIVEN:
        return "by_admin" in notice.fields
    is_bulk = "maintenance" in notice.fields or notice.fields.get("action") in _DONE_TO_MANY
    return notice.code == "changed.server" and "by_admin" in notice.fields and is_bulk


def _is_same_change(earlier: Notice, notice: Notice) -> bool:
    def shared(each: Notice) -> Mapping[str, Value]:
        return {name: value for name, value in each.fields.items() if name not in _OF_ONE_SERVER}

    has_room = notice.subject not in earlier.server_ids and len(earlier.server_ids) < _MAX_SERVERS
    return has_room and shared(earlier) == shared(notice)


def _with_others(conn: Connection, notice: Notice, uuids: Sequence[str]) -> Notice:
    """A server that has moved to another project is left out: its name is that project's now."""
    found = servers.get_unlocked(conn, uuids)
    others = {uuid: each for uuid, each in found.items() if each.project_id == notice.project_id}
    if not others:
        return notice
    sentence = notice.sentence.with_fields(others=_named(list(others.values())), other_ids=" ".join(sorted(others)))
    return replace(notice, fields=sentence.fields)


def disks_wanted(conn: Connection, stopped: Sequence[Server], fault: Notice) -> None:
    """Tell each owner of stopped servers once that their disks cause this fault."""
    by_owner: dict[tuple[str, str], list[Server]] = defaultdict(list)
    for server in stopped:
        by_owner[server.project_id, server.user_id].append(server)
    for owner, (first, *others) in by_owner.items():
        notice = for_owner(first, Kind.DISK_WANTED, Sentence.of("wanted.disk", fault=fault.event), utcnow())
        notice = replace(notice, event=event_of(Kind.DISK_WANTED, *owner, fault.event), asker_id=None)
        notices.add(conn, _with_others(conn, notice, [server.uuid for server in others[: _MAX_SERVERS - 1]]))


def rules_changed(
    conn: Connection, caller: RequestContext, flavor: Flavor, changed: Sequence[tuple[Server, Limits]]
) -> None:
    """Tell each owner which limits their servers have from the next start. An exempt server has other limits."""
    by_owner: dict[tuple[str, str], dict[Limits, list[Server]]] = defaultdict(lambda: defaultdict(list))
    for server, limits in changed:
        by_owner[server.project_id, server.user_id][limits].append(server)
    now, kind = utcnow(), Kind.RULES_CHANGED
    for (project_id, user_id), groups in by_owner.items():
        text = "; and ".join(f"{_named(group)} {_worded(limits)}" for limits, group in groups.items())
        uuids = [server.uuid for group in groups.values() for server in group][:_MAX_SERVERS]
        said = caused_by(caller, Sentence.of("changed.rules", limits=text, other_ids=" ".join(uuids)))
        event = event_of(kind, project_id, user_id, caller.request_id)
        notices.add(
            conn, Notice(event, kind, flavor.flavorid, flavor.name, said.code, said.fields, now, project_id, user_id)
        )


def _named(group: Sequence[Server]) -> str:
    names = some([each.display_name or each.uuid for each in group])
    return f"servers {names}" if len(group) > 1 else f"server {names}"


def _worded(limits: Limits) -> str:
    time_limit, idle_limit = limits
    first = f"a time limit of {time_limit}" if time_limit else "no time limit"
    second = f"an idle limit of {idle_limit}" if idle_limit else "no idle limit"
    return f"{first} and {second}"
