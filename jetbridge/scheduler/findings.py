"""Turn the reason for a refused host into a finding."""

from __future__ import annotations

from jetbridge.findings import Finding, Severity
from jetbridge.reasons import OTHER_DEVICES, Reason

_KINDS = (
    (("pci.numa", "numa"), "refused.numa", "relax the flavor's NUMA, CPU pinning or page size keys"),
    ((OTHER_DEVICES,), "refused.devices", "if the host has such a device, free it or add a device_spec line for it"),
    (("pci",), "refused.devices", "request fewer devices, delete a server that has some, or add a device_spec line"),
    (("cpu", "ram", "disk"), "refused.capacity", "use a smaller flavor, or delete a server"),
    (("service",), "refused.service", "start or enable the compute service"),
    (("placement",), "refused.placement", "compare the request with the host's resource providers"),
    (("",), "refused.policy", "change the zone, server group, hints, flavor or image"),
)
"""Prefixes of rules, their code, and the fix for a reason without a hint."""


def refusal_finding(filter_name: str | None, reason: Reason, severity: Severity, hosts: str) -> Finding:
    code, fix = next((code, fix) for prefixes, code, fix in _KINDS if reason.rule.startswith(prefixes))
    return Finding(code, severity, hosts, f"{filter_name}: {reason.text}", reason.hint or fix)
