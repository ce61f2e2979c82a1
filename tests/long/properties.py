"""Checks what the queue and the reservations promise, whenever the simulated team's cloud is quiet."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Sequence

from tests.long.admin import Admin
from tests.long.cloud import TeamCloud
from tests.long.facts import Facts
from tests.long.fairness import Fairness
from tests.long.fleet import ADDED_CARD, FLAVORS, MOVED_CARD
from tests.long.oracle import Oracle
from tests.system.support.usage import Usage

REVIEWS = (11, 11)
"""The seconds that may pass before the queue must have acted. It reviews its plan every ten."""
HAND_OVER = (*REVIEWS, 110)
AFTER_A_REFUSAL = (*REVIEWS, 61)
"""A jump of the clock ends the retries of a request on its promised host. The queue then avoids that host for a minute."""

EXPECTED_FAILURES = re.compile("No valid host|cancelled|none became available|was deleted|restored")
"""Why any operation may fail although nothing is broken."""
EXPECTED_FAILURES_BY_KIND = {
    "attach-volume": re.compile("Not enough space for"),
    "change-firmware": re.compile("has no EFI system partition"),
}
"""A volume gets its space only on its server's host. A simulated disk that was shelved boots only with a BIOS."""
ADDED_CARD_IS_GONE = re.compile(rf"owns ({ADDED_CARD}|{MOVED_CARD}) .* that address now holds nothing")
"""A repair takes an added card out and moves a card back, even if a server has it."""
HOST_IS_DOWN = re.compile("on a host that is down|is not running, or not connected")

_PREEMPTIONS = """
SELECT a.id, a.instance_uuid, a.start_time, max(e.host), a.user_id FROM instance_actions a
JOIN instance_actions_events e ON e.action_id = a.id
WHERE a.id > :seen AND a.user_id IN ('preemption', 'idle-limit') AND a.action IN ('stop', 'release') GROUP BY a.id
"""
_RETRYING = """
SELECT 1 FROM queue_entries q JOIN builds b ON b.id = q.operation_id
WHERE q.compute_node_id IS NOT NULL AND b.state = 'waiting' AND b.step = 'wait'
"""
_NEW_UNCLEANED = "SELECT 1 FROM used_devices WHERE clearance = 'cleaner' AND instance_uuid IS NULL"
_RESIZED_MEMBERS = """
SELECT i.vm_state FROM reservation_servers m JOIN instances i ON i.uuid = m.instance_uuid
WHERE m.reservation_uuid = :id AND i.flavorid != :flavor AND i.deleted = 0
"""
_CANCELLED_FOR_A_SERVER = """
SELECT 1 FROM reservations r JOIN instances i ON i.uuid = json_extract(r.spec, '$.instance_uuid')
WHERE r.cancelled AND r.pinned AND r.project_id = :project
    AND i.flavorid = :flavor AND i.footprint = 'without_gpus' AND i.deleted = 0
"""
_STARTS = """
SELECT i.flavorid FROM instance_actions a JOIN instances i ON i.uuid = a.instance_uuid
WHERE a.finish_time >= :since AND coalesce(a.message, '') NOT LIKE 'Error%'
    AND i.host = :host AND i.footprint IS NOT 'disks_only'
    AND a.action IN ('create', 'start', 'reboot', 'unshelve', 'resize', 'migrate', 'evacuate')
"""


def _hosts_in_service(facts: Facts) -> set[str]:
    return {name for name, host in facts.hosts.items() if host.up and host.enabled}


def _is_expected(kind: str, reason: str) -> bool:
    patterns = EXPECTED_FAILURES, ADDED_CARD_IS_GONE, EXPECTED_FAILURES_BY_KIND.get(kind)
    return any(each.search(reason) for each in patterns if each)


class Properties:
    def __init__(self, cloud: TeamCloud, admin: Admin, counts: Counter[str]) -> None:
        self._cloud, self._admin, self._counts = cloud, admin, counts
        self.hurried = False
        """Requests overlap, so nothing can be said about the result of one."""
        self._disturbed = False
        self._seen_action, self._seen_failures, self._failed_cleanings = 0, set(), 0
        self._usage = Usage(cloud)
        self._fairness = Fairness(cloud, counts)
        self._safe: set[str] = set()  # the reservations that were not at risk at the last check
        self._serving: set[str] = set()  # the hosts that were in service then

    @property
    def calm(self) -> bool:
        """Whether every accepted request must succeed, unless a cleaner fails."""
        return not self.hurried and not self._admin.faulty

    def disturb(self) -> None:
        """Something failed or was overtaken, so until the next check, operations may fail and preemptions be in vain."""
        self._disturbed = True

    def quiet(self) -> Facts:
        if not self.hurried:
            self._cloud.wait_quiet()
        return Facts(self._cloud)

    def oracle(self, facts: Facts) -> Oracle:
        return Oracle(facts, self._admin.healthy)

    def check(self) -> None:
        self._cloud.wait_quiet()
        self._insist(self._idle_devices, AFTER_A_REFUSAL if self._cloud.sql(_RETRYING) else REVIEWS, wait=False)
        self._insist(self._vain_preemptions, HAND_OVER, wait=False)
        self._check_reservations()
        self._fairness.check(excused=self._something_failed())
        self._usage.check(excused=self._something_failed())
        failures = set(self._cloud.sql("SELECT id, kind, instance_uuid, reason FROM builds WHERE state = 'failed'"))
        if not self._something_failed():
            unexpected = [each for each in failures - self._seen_failures if not _is_expected(each[1], each[3] or "")]
            if unexpected and not all(each.up for each in Facts(self._cloud).hosts.values()):
                unexpected = [each for each in unexpected if not HOST_IS_DOWN.search(each[3] or "")]
            assert not unexpected, f"an operation failed although nothing is broken: {unexpected}"
        for *_, cause in self._cloud.sql(_PREEMPTIONS, seen=self._seen_action):
            self._counts["preemptions" if cause == "preemption" else "idle releases"] += 1
        [(self._seen_action,)] = self._cloud.sql("SELECT coalesce(max(id), 0) FROM instance_actions")
        self._seen_failures, self._failed_cleanings = failures, self._count_failed_cleanings()
        self._disturbed = not self.calm

    def _check_reservations(self) -> None:
        """Only a fault, or a host that leaves the service, may put a granted reservation at risk."""

        def broken() -> list[str]:
            facts = Facts(self._cloud)
            if self._something_failed() or not self._serving <= _hosts_in_service(facts):
                return []
            at_risk = [each for each in facts.reservations if each["at_risk"] and each["id"] in self._safe]
            unexplained = [each for each in at_risk if not self._has_own_cause(each, facts)]
            return [f"an accepted request has broken the reservation {each}" for each in unexplained]

        if self._safe:
            self._counts["granted reservations checked"] += len(self._safe)
            self._insist(broken, HAND_OVER, wait=False)
        facts = Facts(self._cloud)
        self._safe = {each["id"] for each in facts.reservations if not each["at_risk"]}
        self._serving = _hosts_in_service(facts) if self._safe else set()

    def _has_own_cause(self, reservation: dict, facts: Facts) -> bool:
        """Return whether only its places on a host or card that is out of service are missing.

        Its own project may also use up its disk: by a resize in it, or by cancelling an earlier reservation whose
        server would have carried on, and now runs without GPUs. An unconfirmed resize in it holds the old devices.
        """
        usable = _hosts_in_service(facts)
        if FLAVORS[reservation["flavor"]["id"]].gpu:
            usable -= self._admin.disabled_cards
        if reservation["missing"] <= sum(host not in usable for host in reservation["hosts"]):
            return True
        flavor = reservation["flavor"]["id"]
        resized = self._cloud.sql(_RESIZED_MEMBERS, id=reservation["id"], flavor=flavor)
        if reservation["missing"] <= sum(state == "resized" for (state,) in resized):
            return True
        cancelled = self._cloud.sql(_CANCELLED_FOR_A_SERVER, project=reservation["project_id"], flavor=flavor)
        return bool(resized or cancelled) and "GiB of disk wanted" in reservation["risk"]

    def must_run(self, uuid: str, why: str, patience: Sequence[int] = REVIEWS) -> None:
        """Check that an accepted create, start or unshelve succeeds."""

        def problems() -> list[str]:
            facts = Facts(self._cloud)
            if facts.servers[uuid].vm_state == "active" or self._something_failed():
                return []
            reasons = self._cloud.sql(
                "SELECT reason FROM builds WHERE instance_uuid = :uuid ORDER BY id DESC", uuid=uuid
            )
            return [f"{facts.servers[uuid]} does not run, although {why}: {reasons[0][0]}"]

        self._insist(problems, patience)

    def _insist(self, problems: Callable[[], list[str]], patience: Sequence[int], *, wait: bool = True) -> None:
        """Fail unless the problems end with the cleanings, or within ``patience``."""
        if wait:
            self._cloud.wait_quiet()
        for seconds in (0, *patience):
            if not problems():
                return
            self._admin.speed_up_cleaners()
            if seconds:
                self._counts[f"waited {seconds} s"] += 1
                if self._cloud.sql(_NEW_UNCLEANED):  # its cleaning begins with the next periodic pass
                    self._cloud.hasten_passes()
                self._cloud.advance(seconds=seconds)
            self._cloud.wait_quiet()
        assert not (found := problems()), "\n".join(found)

    def _idle_devices(self) -> list[str]:
        facts = Facts(self._cloud)
        self._counts["waiting requests checked"] += len(facts.waiting)
        oracle = self.oracle(facts)
        return oracle.idle_devices() + oracle.needless_risks()

    def _vain_preemptions(self) -> list[str]:
        """Each time that a server is preempted, a regular server must then start on its host. For an idle one, any."""
        found, times = [], Counter()
        for _, victim, since, host, cause in reversed(self._cloud.sql(_PREEMPTIONS, seen=self._seen_action)):
            times[victim, host] += 1
            starts = self._cloud.sql(_STARTS, since=since, host=host)
            useful = [flavor for (flavor,) in starts if cause == "idle-limit" or not FLAVORS[flavor].preemptible]
            if len(useful) < times[victim, host]:
                found.append(f"server {victim} on {host} was stopped in vain at {since}, by {cause}")
        return [] if found and self._something_failed() else found

    def preemptions(self) -> int:
        """Count the servers that were preempted or released as idle so far."""
        return len(self._cloud.sql(_PREEMPTIONS, seen=0))

    def _count_failed_cleanings(self) -> int:
        return self._cloud.sql("SELECT count(*) FROM device_cleanings WHERE state = 'failed'")[0][0]

    def _something_failed(self) -> bool:
        return self._disturbed or not self.calm or self._count_failed_cleanings() != self._failed_cleanings
