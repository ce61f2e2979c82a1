"""Reads the host's PCI functions, for the drivers that assign them."""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any

from jetbridge.compute.host import AgentHost
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.pci.guest_tree import DeviceFacts, Facts
from jetbridge.virt.nodedev import host_report


def device_reports(
    host: AgentHost,
    context: RequestContext | None,
    server_uuid: str | None = None,
    *,
    only: Container[str] | None = None,
) -> Mapping[str, Mapping[str, Any]]:
    """Return the host's PCI functions by address, optionally ``only`` some."""
    with host.hypervisor_span(context, "node_devices", server_uuid):
        documents = host.connection.node_devices()
    return {report["address"]: report for report in host_report(documents, host.files, host=host.name, only=only)}


def function_facts(host: AgentHost, context: RequestContext, claim: Claim, functions: Mapping[str, str]) -> Facts:
    """Return the ``DeviceFacts`` of each entry of ``DeviceDriver.functions``. An mdev gets those of its parent."""
    reports = device_reports(host, context, claim.server.uuid, only=set(functions.values()))
    return {key: DeviceFacts.of(reports[address]) for key, address in functions.items() if address in reports}
