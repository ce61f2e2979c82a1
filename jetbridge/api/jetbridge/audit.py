"""The route that has hosts compare the database, libvirt and Placement."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context
from datetime import timedelta
from typing import Annotated

from fastapi import APIRouter, Query

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.recovery.from_disk import unused_disks
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.api.services import ApiServices
from jetbridge.db import compute_nodes, fleet_health, operations, queue
from jetbridge.db import services as service_rows
from jetbridge.db.clock import utcnow
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import RequestContext
from jetbridge.rpc.bus import Payload
from jetbridge.steps.waiting import waits_in_queue
from jetbridge.views.audit import AuditFindingView, AuditReport

AUDIT_SECONDS = 30.0
HOSTS_AT_ONCE = 16
MAX_HOSTS_PER_PAGE = 1000

router = APIRouter(prefix=PREFIX)


@router.get("/audit", dependencies=[needs("jetbridge:audit")], **returns(AuditReport))
def audit(
    services: ServicesOf,
    context: ContextOf,
    host: str | None = None,
    marker: str = "",
    limit: Annotated[int | None, Query(ge=1, le=MAX_HOSTS_PER_PAGE)] = None,
) -> AuditReport:
    """Compare the database, Placement and libvirt, for ``limit`` hosts at a time.

    Pass each response's ``next_marker`` as ``marker``. Only the last page lacks one.
    """
    with services.database.read() as conn:
        names = fleet_health.host_names(conn) if host is None else [compute_nodes.of_host(conn, host).host]
    names = sorted(name for name in names if name > marker)
    page = names[:limit]
    report = _audit_hosts(context, services, page)
    if len(page) < len(names):
        return {**report, "next_marker": page[-1], "remaining": len(names) - len(page)}
    if host is None:
        report["findings"] += unused_disks.image_findings(services, context)
        report["findings"] += _audit_promises(context, services)
    return report


def _audit_promises(context: RequestContext, services: ApiServices) -> list[AuditFindingView]:
    with services.database.read() as conn:
        if not (queue.has_promises(conn, utcnow()) or any(map(waits_in_queue, operations.unfinished(conn)))):
            return []
    try:
        reply = services.bus.call(context, "scheduler", "audit_promises", {}, source="api", timeout=AUDIT_SECONDS)
    except JetbridgeError as error:
        text = f"The queue and the reservations cannot be audited: {error.message}"
        return [{"host": "", "ledger": "promises", "subject": "scheduler", "text": text, "notice": False}]
    return [_finding_view(each["host"], each) for each in reply["findings"]]


def _finding_view(host: str, finding: Payload) -> AuditFindingView:
    return {
        "host": host,
        "ledger": finding["ledger"],
        "subject": finding["subject"],
        "text": finding["text"],
        "notice": finding["notice"],
    }


def _audit_hosts(context: RequestContext, services: ApiServices, hosts: list[str]) -> AuditReport:
    """Collect the findings of each host. ``unseen`` has the error of each host that could not be audited."""
    cutoff = utcnow() - timedelta(seconds=services.settings.service_down_time)
    with services.database.read() as conn:
        agents = service_rows.computes(conn, set(hosts))

    def audit(host: str) -> list[AuditFindingView]:
        seen = agents[host].last_seen_up if host in agents else None
        if seen is None or seen < cutoff:  # a call would only wait for its timeout
            raise JetbridgeError(f"The agent of host {host} sends no heartbeats. Start it.")
        reply = services.bus.call(context, "compute", "audit", {}, source="api", server=host, timeout=AUDIT_SECONDS)
        return [_finding_view(host, finding) for finding in reply["findings"]]

    with ThreadPoolExecutor(HOSTS_AT_ONCE, thread_name_prefix="audit") as threads:
        results = {host: threads.submit(copy_context().run, audit, host) for host in hosts}
    findings: list[AuditFindingView] = []
    unseen: dict[str, str] = {}
    for host, result in results.items():
        try:
            findings += result.result()
        except JetbridgeError as error:
            unseen[host] = error.message
    return {"hosts": len(hosts), "findings": findings, "unseen": unseen}
