"""PciPassthroughFilter: refuses hosts without enough matching free devices."""

from __future__ import annotations

from collections.abc import Hashable

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.fit import refusal
from jetbridge.reasons import Reason
from jetbridge.scheduler.filters.base import merged


class PciPassthroughFilter:
    """Checks all of the server's device requests together, including the dependencies between PFs and VFs."""

    name = "PciPassthroughFilter"

    def sees(self, state: HostState) -> Hashable:
        return state.fingerprint.devices

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        if not spec.pci_requests:
            return None
        if not state.devices_known:
            return Reason(
                "pci.unknown",
                "the host's devices are unknown: its last discovery failed",
                hint="jetbridge hosts shows why; they are offered again when a discovery succeeds",
            )
        refused = refusal(state.pools or (), spec.pci_requests)
        return None if refused is None else merged(refused.reasons)
