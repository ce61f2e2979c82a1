"""Checks that every start after a wait and every forced stop has one notice, and that nobody reads another project's."""

from __future__ import annotations

from collections import Counter
from datetime import timedelta

from jetbridge.api.middleware.auth import stable_id
from jetbridge.db.clock import utcnow
from tests.long.cloud import TeamCloud, project_of
from tests.long.fleet import ADMIN, PROJECTS

CHECKED_FOR = timedelta(days=20)
"""Older notices may have been purged."""

# Each successful action, with the number of notices of a kind that its owner got as it ended.
_ENDED = """
SELECT a.request_id, a.instance_uuid, a.action, a.user_id, (
    SELECT count(*) FROM notices n
    WHERE n.subject = i.uuid AND n.kind = :kind AND n.user_id = i.user_id AND n.project_id = i.project_id
    AND n.created_at >= a.finish_time AND (julianday(n.created_at) - julianday(a.finish_time)) * 86400 < 0.01
) FROM instance_actions a JOIN instances i ON i.uuid = a.instance_uuid
WHERE i.deleted = 0 AND i.task_state IS NOT 'deleting' AND a.failure IS NULL AND a.finish_time > :since AND
"""
_EXPECTED = {
    "started": """a.action IN ('create', 'start', 'unshelve') AND EXISTS (
        SELECT 1 FROM instance_actions_events e WHERE e.action_id = a.id AND e.event = 'conductor_wait_for_devices'
    )""",
    "stopped": """a.action IN ('release', 'shelve')
        AND a.user_id IN ('time-limit', 'reservation', 'preemption', 'idle-limit')""",
}
_OWNERS = "SELECT uuid, project_id, user_id FROM instances UNION ALL SELECT uuid, project_id, user_id FROM reservations"


class Notices:
    def __init__(self, cloud: TeamCloud, counts: Counter[str]) -> None:
        self._cloud, self._counts = cloud, counts
        self._counted: set[tuple[str, str]] = set()
        self._read_at: list[tuple] = []

    def check(self) -> None:
        """A notice is in the transaction that ends its action, so this holds at any time."""
        for kind, condition in _EXPECTED.items():
            ended = self._cloud.sql(_ENDED + condition, kind=kind, since=str(utcnow() - CHECKED_FOR))
            for request, server, action, user, count in ended:
                assert count == 1, f"the {action} of server {server} by {user} has {count} notices that it has {kind}"
                self._counts[f"notices: {kind}"] += (request, server) not in self._counted
                self._counted.add((request, server))
        if (newest := self._cloud.sql("SELECT max(id), max(created_at) FROM notices")) != self._read_at:
            self._read_at = newest
            self._check_readers()

    def _check_readers(self) -> None:
        owners = {uuid: (project, user) for uuid, project, user in self._cloud.sql(_OWNERS)}
        for user in PROJECTS:
            for query in ("", "?project=true"):
                for each in self._cloud.get(f"/jetbridge/v1/notices{query}", user)["notices"]:
                    subject = each["server_id"] or each["reservation_id"]
                    if subject is None:
                        assert user == ADMIN, f"{user} reads a notice for admins: {each}"
                    elif subject in owners:  # a cancelled reservation may have no row
                        project, owner = owners[subject]
                        assert project == project_of(user), f"{user} reads another project's notice: {each}"
                        assert query or owner == stable_id("user", user), f"{user} gets a colleague's notice: {each}"
