"""Updates the metrics from the database at each scrape."""

from __future__ import annotations

import collections
import threading
import time
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, generate_latest

from jetbridge.api.console.fleet import model_counts
from jetbridge.api.console.journey_hops import operation_of, service_of
from jetbridge.api.jetbridge import space
from jetbridge.api.jetbridge.hosts import audit_hosts
from jetbridge.api.services import ApiServices
from jetbridge.db import activity, inventory, servers, verdicts
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model.context import RequestContext
from jetbridge.model.server import VmState
from jetbridge.model.verdict import VerdictGroup
from jetbridge.reasons import OTHER_DEVICES

AUDIT_SECONDS = 600.0
OVERLAP = timedelta(minutes=2)
"""Each scrape looks this far back for boots, because commits can be late and the hosts' clocks differ."""
MAX_SPANS = 50_000
BUCKETS = (0.005, 0.025, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 120, 300, 600)


class Metrics:
    """Counters start at zero at ``started``. Not thread-safe."""

    def __init__(self, services: ApiServices, started: datetime) -> None:
        self._services = services
        self._started = self._scraped = started
        self._counted_boots: set[str] = set()
        self._last_span = 0
        self._audit: dict[str, Any] = {}
        self._auditing = threading.Thread()
        self._next_audit = 0.0
        self._registry = CollectorRegistry()
        ours: dict[str, Any] = {"namespace": "jetbridge", "registry": self._registry}
        self._devices = Gauge("devices", "Devices and vGPUs.", ("kind", "model", "state"), **ours)
        self._hosts = Gauge("hosts", "Compute hosts.", ("state",), **ours)
        self._servers = Gauge("servers", "Servers.", ("state",), **ours)
        self._free = Gauge("disk_free_bytes", "Free space.", ("host", "use"), **ours)
        self._reserve = Gauge(
            "disk_reserve_bytes", "Free space that uploads and copies leave.", ("host", "use"), **ours
        )
        self._boots = Counter("boots", "Finished boots, with the rule that refused them.", ("outcome", "rule"), **ours)
        self._boot_seconds = Histogram("boot_seconds", "Duration of boots.", ("outcome",), buckets=BUCKETS, **ours)
        self._stages = Histogram("stage_seconds", "Duration of calls.", ("service", "stage"), buckets=BUCKETS, **ours)
        self._findings = Gauge("audit_findings", "Inconsistencies in the last audit.", ("host", "kind"), **ours)
        self._unaudited = Gauge("audit_failed_hosts", "Running hosts that the last audit could not check.", **ours)
        self._audited = Gauge("audit_timestamp_seconds", "When the last audit ended.", **ours)
        for outcome in ("active", "refused", "failed"):
            self._boots.labels(outcome, "")
            self._boot_seconds.labels(outcome)

    def scrape(self, context: RequestContext) -> bytes:
        self._services.flush_spans()
        now = utcnow()
        with self._services.database.read() as conn:
            hosts = inventory.by_host(conn, now, self._services.settings.service_down_time)
            by_state = servers.counts_by_state(conn)
            self._report_space(conn)
            self._count_boots(conn, now)
            self._time_stages(conn)
        self._devices.clear()
        for each in model_counts(hosts):
            for state, count in each["states"].items():
                self._devices.labels(each["kind"], each["model"], state).set(count)
        for state in inventory.HOST_STATES:
            self._hosts.labels(state).set(sum(host.state == state for host in hosts))
        for vm_state in VmState:
            self._servers.labels(vm_state.value).set(by_state.get(vm_state, 0))
        self._report_audit(context, [host.name for host in hosts if host.state != inventory.DOWN])
        return generate_latest(self._registry)

    def _report_space(self, conn: Connection) -> None:
        self._free.clear()
        self._reserve.clear()
        for each in (*space.own(self._services), *space.of_hosts(conn)):
            self._free.labels(each.host, each.use).set(each.space.free)
            self._reserve.labels(each.host, each.use).set(each.space.reserve)

    def _count_boots(self, conn: Connection, now: datetime) -> None:
        boots = activity.boots_since(conn, max(self._started, self._scraped - OVERLAP))
        for boot in boots:
            if boot.server in self._counted_boots:
                continue
            outcome, rule = "active", ""
            if boot.outcome == activity.FAILED:
                rule = refusing_rule([each.group for each in verdicts.of_server(conn, boot.server)])
                outcome = "refused" if rule else "failed"
            self._boots.labels(outcome, rule).inc()
            self._boot_seconds.labels(outcome).observe(((boot.finished_at or now) - boot.started_at).total_seconds())
            self._counted_boots.add(boot.server)
        self._counted_boots, self._scraped = {boot.server for boot in boots}, now

    def _time_stages(self, conn: Connection) -> None:
        for span_id, target, what, seconds in activity.durations(conn, self._started, self._last_span, MAX_SPANS):
            self._stages.labels(service_of(target), operation_of(what)).observe(seconds)
            self._last_span = span_id

    def _report_audit(self, context: RequestContext, hosts: Sequence[str]) -> None:
        """Publish the last audit. An audit calls every host, so the next one runs in the background."""

        def run() -> None:
            self._audit = audit_hosts(context, self._services, hosts) | {"ended": time.time()}

        if time.monotonic() >= self._next_audit and not self._auditing.is_alive():
            self._next_audit = time.monotonic() + AUDIT_SECONDS
            self._auditing = threading.Thread(target=run, name="metrics-audit", daemon=True)
            self._auditing.start()
        if audit := self._audit:
            self._findings.clear()
            for finding in audit["findings"]:
                self._findings.labels(finding["host"], finding["ledger"]).inc()
            self._unaudited.set(len(audit["unseen"]))
            self._audited.set(audit["ended"])


def refusing_rule(groups: Sequence[VerdictGroup]) -> str:
    """Return the rule that refused most hosts, or "" if a host was chosen. Hosts with other devices count last."""
    if any(group.passed for group in groups):
        return ""
    hosts: collections.Counter[str] = collections.Counter()
    for group in groups:
        if group.reason is not None:
            hosts[group.reason.rule] += group.host_count
    return max(hosts, key=lambda rule: (rule != OTHER_DEVICES, hosts[rule]), default="")
