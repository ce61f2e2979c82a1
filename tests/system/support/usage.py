"""Checks that a host's usage increases only in workflows that the table declares, and so only through the gate."""

from __future__ import annotations

from collections import Counter

from jetbridge.model.workflow import WORKFLOWS

_LIVE = "role IN ('current', 'incoming', 'outgoing')"
_USAGE = f"""
SELECT instance_uuid, compute_node_id, 'CPUs', vcpus FROM claims WHERE {_LIVE}
UNION ALL SELECT instance_uuid, compute_node_id, 'memory', memory_mb FROM claims WHERE {_LIVE}
UNION ALL SELECT instance_uuid, compute_node_id, 'disk', disk_gb FROM claims WHERE {_LIVE}
UNION ALL SELECT instance_uuid, compute_node_id, 'PCI devices', 1 FROM pci_devices
    WHERE deleted = 0 AND instance_uuid IS NOT NULL
UNION ALL SELECT instance_uuid, compute_node_id, 'vGPUs', 1 FROM vgpus WHERE instance_uuid IS NOT NULL
UNION ALL SELECT instance_uuid, hostname, 'accelerators', 1 FROM accelerator_requests WHERE state = 'Bound'
UNION ALL SELECT id, host, 'disk', size_gb + growth_gb FROM volumes WHERE host IS NOT NULL
"""
_OPERATIONS = """
SELECT id, kind, instance_uuid, state NOT IN ('done', 'failed') FROM builds WHERE id > :seen OR id IN ({unfinished})
"""


class Usage:
    """Compares what each server and volume has of each host with what it had at the last check."""

    def __init__(self, cloud, workflows=WORKFLOWS):
        self._cloud, self._workflows = cloud, workflows
        self._amounts, self._owners, self._seen, self._unfinished = None, {}, 0, []

    def check(self, *, excused=False):
        """Call it while the cloud is quiet. With ``excused``, only note the usage: a repair may have restored some."""
        amounts = Counter()
        for subject, host, resource, amount in self._cloud.sql(_USAGE):
            amounts[subject, host, resource] += amount
        query = _OPERATIONS.format(unfinished=", ".join(map(str, self._unfinished)))
        operations = self._cloud.sql(query, seen=self._seen)
        owners = dict(self._cloud.sql("SELECT volume_id, instance_uuid FROM block_devices"))
        grown = () if excused or self._amounts is None else amounts - self._amounts
        for subject, _, resource in grown:
            causes = subject, owners.get(subject), self._owners.get(subject)
            kinds = {kind for _, kind, uuid, _ in operations if uuid in causes}
            declared = (self._workflows[kind] for kind in kinds)
            is_declared = any(workflow.schedules or workflow.takes or workflow.gives_way for workflow in declared)
            assert is_declared, f"{subject} took more {resource} without the gate, in one of {sorted(kinds)}"
        self._amounts, self._owners = amounts, owners
        self._unfinished = [number for number, *_, is_unfinished in operations if is_unfinished]
        [(self._seen,)] = self._cloud.sql("SELECT coalesce(max(id), 0) FROM builds")
