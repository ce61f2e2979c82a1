"""Refuses devices that the host uses, just before libvirt would unbind them from their drivers.

Unbinding an open device hangs indefinitely and blocks libvirt. The last inventory may be too old to show the use.
"""

from __future__ import annotations

from collections.abc import Collection

from jetbridge.compute.devices.base import FollowUp
from jetbridge.compute.host import AgentHost
from jetbridge.errors import HypervisorError
from jetbridge.pci.assessment import in_use
from jetbridge.pci.usage import UseKind
from jetbridge.virt.usage import read_usage

RECHECK_SECONDS = (0.2, 0.8, 2.0)
"""udev opens a device briefly when it returns to its host driver, as in a hard reboot. So does nvidia-smi."""


def require_unused(host: AgentHost, addresses: Collection[str], operation: str) -> None:
    """Raise ``HypervisorError`` if the host uses one of the functions. ``facts["devices"]`` lists them."""
    usage = read_usage(addresses, host.files)
    for seconds in RECHECK_SECONDS:
        if {use.kind for each in usage.values() for use in each.uses} != {UseKind.PROCESS}:
            break
        host.stopping.wait(seconds)
        usage = read_usage(addresses, host.files)
    if problems := {address: problem for address, each in usage.items() if (problem := in_use(address, each))}:
        host.follow_ups.add(FollowUp.INVENTORY)
        reason = " ".join(problem.text for problem in problems.values())
        raise HypervisorError(operation=operation, host=host.name, reason=reason, devices=list(problems))
