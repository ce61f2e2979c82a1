"""Adds the devices that are not free to a refusal. The fit sees only pools, so its reasons lack them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from jetbridge.core.values import Refusal
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci import device as device_states
from jetbridge.pci.device import Condition, Devices, PciDevice, Status
from jetbridge.pci.eligible import could_serve
from jetbridge.pci.pool import pools_of
from jetbridge.reasons import OTHER_DEVICES, Reason

WITHHELD = "device.withheld"
MAX_NAMED = 3
_RULES_OF_OTHER_KINDS = (OTHER_DEVICES, "pci.device_type")


def pci_refusal(reasons: Sequence[Reason], spec: RequestSpec, devices: Devices, withheld: Mapping[str, str]) -> Refusal:
    if not any(reason.rule.startswith("pci.") for reason in reasons):
        return Refusal(tuple(reasons))
    if not devices:
        return Refusal((*reasons, Reason(OTHER_DEVICES, "[pci]device_spec selects no device of the host")))
    suitable = [address for address, device in devices.items() if _would_serve(device, spec)]
    if suitable:  # the flavor is right, so advice to ask for the kinds that are left would mislead
        reasons = [replace(each, hint=None) if each.rule in _RULES_OF_OTHER_KINDS else each for each in reasons]
    return Refusal((*reasons, *_withheld_reasons(suitable, withheld)))


def _withheld_reasons(addresses: Sequence[str], withheld: Mapping[str, str]) -> list[Reason]:
    texts = [withheld[address] for address in addresses if address in withheld]
    if len(texts) > MAX_NAMED + 1:  # a claimed PF blocks dozens of VFs
        texts[MAX_NAMED:] = [f"{len(texts) - MAX_NAMED} more are withheld"]
    return [Reason(WITHHELD, text) for text in texts]


def _would_serve(device: PciDevice, spec: RequestSpec) -> bool:
    (pool,) = pools_of([replace(device, status=Status.AVAILABLE, condition=Condition.OK, problem=None)])
    return any(could_serve(pool, request) for request in spec.pci_requests)


def why_withheld(devices: Devices, device: PciDevice) -> str | None:
    """Return the reason if a claim, past or present, keeps this unclaimed device from other servers."""
    if device.condition is Condition.CLEANING:
        return f"{device.address} has one_time_use, and was used"
    if not device.blocked:
        return None
    for other in device_states.inseparable_devices(devices, device):
        if other.owned:
            return (
                f"{device.address} shares its IOMMU group or card with {other.address}, which {other.instance_uuid} has"
            )
    relative = "its PF" if device.parent_addr else "one of its VFs"
    return f"{device.address} is blocked, because {relative} is claimed"
