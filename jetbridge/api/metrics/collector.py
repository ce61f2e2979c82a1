"""Updates the metrics from the database at each scrape."""

from __future__ import annotations

import collections
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, generate_latest

from jetbridge.api.console.fleet import device_counts
from jetbridge.api.console.journey_hops import operation_of, service_of
from jetbridge.api.health.faults import RULES
from jetbridge.api.health.problems import Health
from jetbridge.api.jetbridge import space
from jetbridge.api.jetbridge.recovery.routes import backups
from jetbridge.api.metrics.load import LoadMetrics
from jetbridge.db import activity, channels, deliveries, host_audits, inventory, kinds, queue, servers, verdicts
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model.backup import Kind
from jetbridge.model.server import VmState
from jetbridge.model.verdict import VerdictGroup
from jetbridge.reasons import OTHER_DEVICES

OVERLAP = timedelta(minutes=2)
"""Each scrape looks this far back for boots, because commits can be late and the hosts' clocks differ."""
MAX_SPANS = 50_000
BUCKETS = (0.005, 0.025, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 120, 300, 600)
WAIT_BUCKETS = (1, 10, 60, 300, 900, 3600, 4 * 3600, 12 * 3600, 86400, 3 * 86400, 7 * 86400)


class Metrics:
    """Counters start at zero at ``started``. Not thread-safe."""

    def __init__(self, health: Health, started: datetime) -> None:
        self._health, self._services = health, health.services
        self._started = self._scraped = started
        self._counted_boots: set[str] = set()
        self._counted_waits: set[int] = set()
        self._last_span = 0
        self._registry = CollectorRegistry()
        common: dict[str, Any] = {"namespace": "jetbridge", "registry": self._registry}
        self._problems = Gauge("problems", "Faults and deliberate states.", ("code", "severity"), **common)
        self._devices = Gauge("devices", "Devices and vGPUs.", ("kind", "model", "state"), **common)
        self._hosts = Gauge("hosts", "Compute hosts.", ("state",), **common)
        self._servers = Gauge("servers", "Servers.", ("state",), **common)
        self._free = Gauge("disk_free_bytes", "Free space.", ("host", "use"), **common)
        self._reserve = Gauge(
            "disk_reserve_bytes", "Free space that uploads and copies leave.", ("host", "use"), **common
        )
        self._boots = Counter(
            "boots", "Finished boots, with the rule that refused them.", ("outcome", "rule"), **common
        )
        self._boot_seconds = Histogram("boot_seconds", "Duration of boots.", ("outcome",), buckets=BUCKETS, **common)
        self._stages = Histogram("stage_seconds", "Duration of calls.", ("service", "stage"), buckets=BUCKETS, **common)
        self._findings = Gauge("audit_findings", "Inconsistencies in the last audit.", ("host", "kind"), **common)
        self._unaudited = Gauge("audit_failed_hosts", "Running hosts that the last audit could not check.", **common)
        self._audited = Gauge("audit_timestamp_seconds", "When the last audit ended.", **common)
        self._certificate = Gauge(
            "certificate_expiry_timestamp_seconds", "When the API's certificate expires.", ("file",), **common
        )
        self._unsaved = Gauge("backups_overdue", "What lacks a recent nightly backup.", ("kind",), **common)
        self._failed_backups = Gauge(
            "backups_failed", "What the last nightly backup failed to save.", ("kind",), **common
        )
        self._repository = Gauge("backup_repository_problems", "1 for each present problem.", ("problem",), **common)
        self._unsent = Gauge("notices_waiting", "Notices that wait to be sent.", ("channel",), **common)
        self._failing = Gauge("notice_channel_failing", "1 while a channel cannot send.", ("channel",), **common)
        self._queued = Gauge("queue_length", "Requests that wait for devices.", **common)
        self._oldest = Gauge("queue_oldest_seconds", "How long the oldest request has waited.", **common)
        self._waits = Histogram(
            "queue_wait_seconds", "Time in the queue.", ("outcome",), buckets=WAIT_BUCKETS, **common
        )
        self._load = LoadMetrics(common)
        for outcome in ("served", "left"):
            self._waits.labels(outcome)
        for outcome in ("active", "refused", "failed"):
            self._boots.labels(outcome, "")
            self._boot_seconds.labels(outcome)

    def scrape(self) -> bytes:
        self._services.flush_spans()
        now = utcnow()
        with self._services.database.read() as conn:
            hosts = inventory.by_host(conn, now, self._services.settings.service_down_time)
            by_state = servers.counts_by_state(conn)
            self._report_space(conn)
            self._report_audits(conn, [host.name for host in hosts if host.state != inventory.DOWN])
            self._report_queue(conn, now)
            self._load.report(conn, now)
            self._report_backups(conn)
            self._report_channels(conn)
            self._count_boots(conn, now)
            self._time_stages(conn)
        self._report_problems()
        self._devices.clear()
        for (_, model, kind), counts in device_counts(hosts).items():
            for state in kinds.STATES:
                self._devices.labels(kind, model, state).set(counts[state])
        for host_state in inventory.HOST_STATES:
            self._hosts.labels(host_state).set(sum(host.state == host_state for host in hosts))
        for vm_state in VmState:
            self._servers.labels(vm_state.value).set(by_state.get(vm_state, 0))
        self._certificate.clear()
        if expiry := self._services.certificate_expiry():
            self._certificate.labels(expiry.file).set(expiry.time.timestamp())
        return generate_latest(self._registry)

    def _report_problems(self) -> None:
        counts = collections.Counter(fault.kind for fault in self._health.recent_problems())
        for kind, rule in RULES.items():
            self._problems.labels(kind.value, rule.severity.value).set(counts[kind])

    def _report_space(self, conn: Connection) -> None:
        self._free.clear()
        self._reserve.clear()
        for each in (*space.of_api(self._services), *space.of_hosts(conn)):
            self._free.labels(each.host, each.use).set(each.space.free)
            self._reserve.labels(each.host, each.use).set(each.space.reserve)

    def _report_queue(self, conn: Connection, now: datetime) -> None:
        count, oldest = queue.length(conn)
        self._queued.set(count)
        self._oldest.set(max((now - (oldest or now)).total_seconds(), 0))
        waits = activity.waits_since(conn, max(self._started, self._scraped - OVERLAP))
        for key, served, seconds in waits:
            if key not in self._counted_waits:
                self._waits.labels("served" if served else "left").observe(seconds)
        self._counted_waits = {key for key, _, _ in waits}

    def _report_backups(self, conn: Connection) -> None:
        for gauge in (self._unsaved, self._failed_backups, self._repository):
            gauge.clear()
        if (covered := backups.covered(conn, self._services.backup_notes)) is None:
            return
        for kind in Kind:
            due = [each for each in covered if each.kind is kind and not each.opted_out]
            self._unsaved.labels(kind.value).set(sum(each.overdue for each in due))
            self._failed_backups.labels(kind.value).set(sum(each.error is not None for each in due))
        state = backups.repository_state(conn)
        problems = {"damage": state.damage, "check": state.check_error, "retention": state.retention_error}
        for problem, text in problems.items():
            self._repository.labels(problem).set(text is not None)

    def _report_channels(self, conn: Connection) -> None:
        self._unsent.clear()
        self._failing.clear()
        for each in channels.listing(conn):
            self._unsent.labels(each.name).set(deliveries.backlog(conn, each.name).waiting)
            self._failing.labels(each.name).set(each.error is not None)

    def _count_boots(self, conn: Connection, now: datetime) -> None:
        boots = activity.boots_since(conn, max(self._started, self._scraped - OVERLAP))
        new = {boot.server: boot for boot in boots if boot.server not in self._counted_boots}.values()
        groups = verdicts.groups_by_server(conn, [boot.server for boot in new if boot.outcome != activity.SUCCEEDED])
        for boot in new:
            outcome, rule = "active", ""
            if boot.outcome != activity.SUCCEEDED:
                rule = refusing_rule(groups[boot.server])
                outcome = "refused" if rule else "failed"
            self._boots.labels(outcome, rule).inc()
            self._boot_seconds.labels(outcome).observe(((boot.finished_at or now) - boot.started_at).total_seconds())
        self._counted_boots, self._scraped = {boot.server for boot in boots}, now

    def _time_stages(self, conn: Connection) -> None:
        for span_id, target, what, seconds in activity.durations(conn, self._started, self._last_span, MAX_SPANS):
            self._stages.labels(service_of(target), operation_of(what)).observe(seconds)
            self._last_span = span_id

    def _report_audits(self, conn: Connection, running: Sequence[str]) -> None:
        """Publish the results that the agents stored."""
        stored = host_audits.by_host(conn)
        audits = {host: stored[host] for host in running if host in stored}
        self._findings.clear()
        for host, audit in audits.items():
            for kind, count in audit.findings.items():
                self._findings.labels(host, kind).set(count)
        self._unaudited.set(sum("unknown" in audit.findings for audit in audits.values()))
        self._audited.set(max((audit.ended_at.replace(tzinfo=UTC).timestamp() for audit in audits.values()), default=0))


def refusing_rule(groups: Sequence[VerdictGroup]) -> str:
    """Return the rule that refused most hosts, or "" if a host was chosen.

    ``OTHER_DEVICES`` (the host lacks the requested kind of device) is returned only if no other rule refused a host.
    """
    if any(group.passed for group in groups):
        return ""
    hosts: collections.Counter[str] = collections.Counter()
    for group in groups:
        if group.reason is not None:
            hosts[group.reason.rule] += group.host_count
    return max(hosts, key=lambda rule: (rule != OTHER_DEVICES, hosts[rule]), default="")
