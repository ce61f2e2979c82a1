"""Stores the result of a host's audit, so that /metrics need not call the host."""

from __future__ import annotations

from collections import Counter

from jetbridge.compute import store
from jetbridge.compute.audit import audit_message
from jetbridge.compute.host import AgentHost
from jetbridge.db import host_audits


def record_audit(host: AgentHost) -> None:
    kinds = Counter(each["ledger"] for each in audit_message(host)["findings"] if not each["notice"])
    node, result = store.node(host), host_audits.HostAudit(host.now(), kinds)
    host.database.write(lambda conn: host_audits.save(conn, node.id, result))
