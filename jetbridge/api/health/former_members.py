"""Finds the GPUs that are held or reserved for people who were removed, have expired, or have changed project.

Those people can no longer see or stop what they left, and their project may have no other member. So admins are told.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Mapping
from datetime import datetime
from typing import NamedTuple

from jetbridge.db import holdings, reservations, wanted_servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.gpus import Gpus, gpu_models
from jetbridge.db.holdings import Holding
from jetbridge.identity.expiry import has_ended
from jetbridge.identity.users import Principal
from jetbridge.reasons import counted
from jetbridge.sentences import Sentence


class LeftGpus(NamedTuple):
    """One person's. ``is_wanted`` says that a request waits for one that has no time limit."""

    user: str
    sentence: Sentence
    is_wanted: bool


def find(database: Database, users: Collection[Principal], name_of: Callable[[str], str | None]) -> list[LeftGpus]:
    """``users`` are all present ones. An admin has left nothing, because admins reach every project."""
    admins = {each.user_id for each in users if "admin" in each.roles}
    projects = {each.user_id: each.project_id for each in users}
    ended = _past_ends(users)

    def has_left(user_id: str, project_id: str) -> bool:
        return user_id in ended or (user_id not in admins and projects.get(user_id) != project_id)

    with database.read() as conn:
        held = [each for each in holdings.current(conn) if has_left(each.user_id, each.project_id)]
        booked = Counter(
            each.user for each in reservations.current(conn, utcnow()) if has_left(each.user, each.project)
        )
        held, wanted = _only_gpus(conn, held), wanted_servers.current(conn) if held else {}
    return _per_user(held, booked, wanted, projects.keys(), ended, name_of)


def _past_ends(users: Collection[Principal]) -> dict[str, datetime]:
    return {user.user_id: user.end.at for user in users if user.end and has_ended(user, utcnow())}


def _only_gpus(conn: Connection, held: list[Holding]) -> list[Holding]:
    gpus = Gpus(gpu_models(conn) if held else ())
    return [each for each in held if gpus.include(each.kind, each.model)]


def _per_user(
    held: list[Holding],
    booked: Counter[str],
    awaited_servers: Collection[str],
    present: Collection[str],
    ended: Mapping[str, datetime],
    name_of: Callable[[str], str | None],
) -> list[LeftGpus]:
    gpus = Counter(each.user_id for each in held)
    wanted = {each.user_id for each in held if each.instance_uuid in awaited_servers}
    found = []
    for user_id in sorted(gpus.keys() | booked.keys()):
        name, amounts = name_of(user_id) or user_id, {"held GPU": gpus[user_id], "reservation": booked[user_id]}
        things = " and ".join(counted(number, noun) for noun, number in amounts.items() if number)
        sentence = Sentence.of(
            "fault.gpus_left", user=name, things=things, removed=user_id not in present, ended=ended.get(user_id)
        )
        found.append(LeftGpus(name, sentence, user_id in wanted))
    return found
