"""Checks that no member starves behind a colleague, and that the list of holders keeps other projects' names.

It looks only at who really started. It uses neither the queue's code nor the positions that the API shows.
"""

from __future__ import annotations

from collections import Counter
from datetime import timedelta
from itertools import product
from typing import NamedTuple

from jetbridge.db.clock import utcnow
from jetbridge.model.user import stable_id
from tests.long.cloud import TeamCloud, project_of
from tests.long.facts import parse_time
from tests.long.fleet import FLAVORS, MEMBERS, PROJECTS

HOUR, WEEK = timedelta(hours=1), timedelta(days=7)

_GPUS = ("CUSTOM_PCI_10DE_1EB8", "VGPU", "PGPU")
_NICS = ("CUSTOM_PCI_15B3_1017", "CUSTOM_PCI_15B3_1018")
_USES = """
SELECT resource_class, 1, started_at, ended_at FROM device_holdings WHERE user_id = :user AND project_id = :project
UNION ALL SELECT category, counted_devices, started_at, ended_at FROM unused_reservations
    WHERE user_id = :user AND project_id = :project
"""
# The waiting creates that nothing ties to a host. Two with the same flavor and image could take each other's place.
_WAITING = """
SELECT i.uuid, i.project_id, i.user_id, i.flavorid, i.flavorid || i.image_ref, q.protected_at FROM builds b
JOIN instances i ON i.uuid = b.instance_uuid JOIN queue_entries q ON q.operation_id = b.id
WHERE b.kind = 'build' AND b.state = 'waiting' AND b.step = 'wait' AND b.tried_hosts = '[]' AND q.compute_node_id IS NULL
    AND i.uuid NOT IN (SELECT instance_uuid FROM server_group_members)
    AND i.uuid NOT IN (SELECT instance_uuid FROM block_devices)
"""
_SERVED = """
SELECT user_id FROM device_holdings WHERE ended_at IS NULL OR ended_at >= :since
UNION SELECT user_id FROM unused_reservations WHERE ended_at IS NULL OR ended_at >= :since
UNION SELECT i.user_id FROM builds b JOIN instances i ON i.uuid = b.instance_uuid
    WHERE b.state = 'waiting' GROUP BY i.user_id HAVING count(*) > 1
"""
_HAS_STARTED = """
SELECT 1 FROM device_holdings WHERE instance_uuid = :uuid
    AND NOT EXISTS (SELECT 1 FROM queue_entries WHERE instance_uuid = :uuid AND protected_at IS NOT NULL)
"""


def recent_hours(cloud: TeamCloud, project: str, user: str, *, of_nics: bool = False) -> float:
    """Add up a person's use of GPUs, or else of NICs, hour by hour. An hour of last week counts half."""
    total, now = 0.0, utcnow()
    counted = (*_NICS, "port") if of_nics else (*_GPUS, "gpu")
    for kind, devices, start, end in cloud.sql(_USES, project=project, user=user):
        if kind not in counted:
            continue
        time, end = parse_time(start), parse_time(end) if end else now
        while time < end:
            total += devices * min((end - time) / HOUR, 1) / 2 ** ((now - time) / WEEK)
            time += HOUR
    return total


def heaviest_first(cloud: TeamCloud, *users: str) -> list[str]:
    return sorted(users, key=lambda user: -recent_hours(cloud, project_of(user), stable_id("user", user)))


class _Request(NamedTuple):
    uuid: str
    project: str
    user: str
    flavor: str
    kind: str
    protected: str | None


class Fairness:
    def __init__(self, cloud: TeamCloud, counts: Counter[str]) -> None:
        self._cloud, self._counts = cloud, counts
        self._pairs: list[tuple[_Request, _Request]] = []  # the first must not start while the second waits
        self._checked_at = utcnow()
        self._waiting: list[_Request] = []

    def check(self, *, excused: bool) -> None:
        """A member who has nothing and asks for one server is not passed by a colleague who has used more."""
        waiting = [_Request(*row) for row in self._cloud.sql(_WAITING)]
        served = {user for (user,) in self._cloud.sql(_SERVED, since=str(self._checked_at))} if waiting else set()
        for heavy, light in () if excused else self._pairs:
            self._counts["turns between colleagues checked"] += 1
            if light in waiting and light.user not in served:
                has_started = self._cloud.sql(_HAS_STARTED, uuid=heavy.uuid)
                assert not has_started, f"{light} starves: {heavy} has started, whose owner has used more"
        self._pairs = [
            (one, other)
            for one, other in product(waiting, waiting)
            if (one.project, one.kind) == (other.project, other.kind) and one.user != other.user
            if not one.protected and other.user not in served and self._hours(one) > 1.01 * self._hours(other)
        ]
        if waiting != self._waiting:
            self._check_names()
        self._checked_at, self._waiting = utcnow(), waiting

    def _hours(self, request: _Request) -> float:
        flavor = FLAVORS[request.flavor]
        wants_only_nics = bool(flavor.vf or flavor.pf) and not flavor.gpu
        return recent_hours(self._cloud, request.project, request.user, of_nics=wants_only_nics)

    def _check_names(self) -> None:
        if self._cloud.get("/jetbridge/v1/choices")["names"]:
            return
        for user in MEMBERS:
            for row in self._cloud.get("/jetbridge/v1/holders", user)["holders"]:
                is_named = any(row[field] for field in ("user", "project", "name", "server_id"))
                assert not is_named or row["project"] == PROJECTS[user], f"{user} sees another project's names: {row}"
