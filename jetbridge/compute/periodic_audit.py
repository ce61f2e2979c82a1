"""Stores the result of a host's audit, so that /metrics need not call the host."""

from __future__ import annotations

from collections import Counter

from jetbridge.compute import store
from jetbridge.compute.audit import audit_message
from jetbridge.compute.host import AgentHost
from jetbridge.db import host_audits


def record_audit(host: AgentHost) -> None:
    # A finding's ``ledger`` is its category, and a ``notice`` is only informational.
    findings_per_category = Counter(each["ledger"] for each in audit_message(host)["findings"] if not each["notice"])
    node, result = store.node(host), host_audits.HostAudit(host.now(), findings_per_category)
    host.database.write(lambda conn: host_audits.save(conn, node.id, result))
