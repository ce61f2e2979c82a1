"""The filters that refuse hosts without enough matching free devices."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Sequence

from jetbridge.model.host_state import ACCELERATOR, VGPU, DeviceClass, DeviceInventory, HostState
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.fit import refusal
from jetbridge.reasons import OTHER_DEVICES, Reason
from jetbridge.scheduler.devices import amounts_of, cards_of, device_groups
from jetbridge.scheduler.filters.base import merged
from jetbridge.scheduler.placement_reasons import MAX_CARDS_SHOWN, CardUsage, described, described_cards

TOO_FEW_DEVICES = "device.count"

_HINTS = {
    VGPU: "to see the vGPUs and their servers, run `jetbridge vgpu list`",
    ACCELERATOR: "to see the accelerators and their servers, run `jetbridge devices`",
}


class PciPassthroughFilter:
    """Checks all of the server's PCI requests together, including the dependencies between PFs and VFs."""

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


class DeviceFilter:
    """Counts the free vGPUs and accelerators of each requested class. Always runs last.

    Traits, aggregates and ``group_policy`` are left to Placement. So is a class that no host's devices have, because it
    may be an inventory that an operator created.
    """

    name = "DeviceFilter"

    def sees(self, state: HostState) -> Hashable:
        return state.fingerprint.devices

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        total: Counter[DeviceClass] = Counter()
        of_one_card: Counter[DeviceClass] = Counter()
        for group in device_groups(spec):
            total.update(amounts_of(group))
            if group.suffixed:
                of_one_card |= Counter(amounts_of(group))
        for wanted in sorted(total.keys() & spec.constraints.device_classes):
            cards = cards_of(state, [wanted])
            if sum(card.free for card in cards) < total[wanted]:
                return _too_few(cards, wanted.name, total[wanted])
            if all(card.free < of_one_card[wanted] for card in cards):
                return _too_few(cards, wanted.name, of_one_card[wanted])
        return None


def _too_few(cards: Sequence[DeviceInventory], name: str, amount: int) -> Reason:
    if not cards:
        return Reason(OTHER_DEVICES, f"the host offers no {name}", request=name)
    usage = [
        CardUsage(card.name, {name: (card.free, card.total)} if at < MAX_CARDS_SHOWN else {}, withheld=card.withheld)
        for at, card in enumerate(cards)
    ]
    text = f"the host has no free {described(RequestGroup('', {name: amount}))}{described_cards(usage)}"
    total, free = sum(card.total for card in cards), sum(card.free for card in cards)
    return Reason(TOO_FEW_DEVICES, text, request=name, before=total, after=free, hint=_HINTS.get(cards[0].kind))
