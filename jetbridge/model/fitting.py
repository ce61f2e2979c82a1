"""Decides whether a server fits one host, and with which NUMA nodes and devices. A claim and the library both use it."""

from __future__ import annotations

from functools import partial

from jetbridge.model.capacity import capacity_refusals, numa_limits
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.pci.choice import Refusal
from jetbridge.pci.keep import Owned, fit_keeping
from jetbridge.pci.request import ProviderChoice


def fit_on_host(
    state: HostState, spec: RequestSpec, *, packing: bool, providers: ProviderChoice | None, owned: Owned
) -> ServerFit | Refusal:
    """Fit the server's CPUs, memory, disk and PCI devices. It keeps the devices in ``owned`` if it can."""
    fit = partial(
        fit_server,
        state.numa,
        spec.numa_topology,
        requests=spec.pci_requests,
        providers=providers,
        limits=numa_limits(state, spec),
        packing=packing,
    )
    fitted = fit_keeping(state.pools or (), owned, fit)
    # a fitted topology has concrete page sizes
    topology = spec.numa_topology if isinstance(fitted, Refusal) else fitted.guest
    reasons = capacity_refusals(state, spec.flavor, topology, pins_memory=spec.pins_memory)
    if isinstance(fitted, Refusal):
        reasons += fitted.reasons
    return Refusal(reasons) if reasons else fitted
