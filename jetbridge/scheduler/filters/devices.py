"""The filters that refuse hosts without enough matching free devices.

A filter's ``sees`` method returns its cache key for a host. A withheld card is out of service.
"""

from __future__ import annotations

import fnmatch
from collections import Counter
from collections.abc import Hashable, Sequence
from dataclasses import replace

from jetbridge.model.host_state import DeviceClass, DeviceInventory, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.fit import refusal
from jetbridge.pci.request import PciRequest
from jetbridge.reasons import OTHER_DEVICES, Reason, some
from jetbridge.scheduler.devices import amounts_of, cards_of, device_groups
from jetbridge.scheduler.filters.base import merged
from jetbridge.scheduler.placement_reasons import MAX_CARDS_SHOWN, CardUsage, with_cards
from jetbridge.sentences.message import for_admins, joined, own

TOO_FEW_DEVICES = "device.count"

_AFTER_DISCOVERY = "they are offered again when a discovery succeeds"
_LIST_SERVERS_HINT = "to see which servers have them, run `jetbridge servers`"
_ONE_GROUP_PER_CARD_HINT = "one card serves a whole group of a device profile or flavor, so use one group for each card"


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
                hint=joined("; ", [for_admins("jetbridge hosts shows why", ""), own(_AFTER_DISCOVERY)]),
            )
        refused = refusal(state.pools or (), spec.pci_requests)
        if refused is None:
            return None
        reason = merged(refused.reasons)
        request = next(
            (each for each in spec.pci_requests if each.alias_name and each.alias_name == reason.request), None
        )
        return reason if request is None else _reword_if_not_offered(state, request, reason)


def _reword_if_not_offered(state: HostState, request: PciRequest, reason: Reason) -> Reason:
    """Reword the reason if the host has no device of the alias at all. The PCI fit sees only free devices."""
    if reason.after or reason.rule not in (OTHER_DEVICES, "pci.count"):
        return reason
    offered = {f"{pool.vendor_id}:{pool.product_id}" for pool in (*state.installed, *(state.pools or ()))}
    ids = {f"{each.get('vendor_id') or '*'}:{each.get('product_id') or '*'}".lower() for each in request.spec}
    if any(fnmatch.filter(offered, pattern) for pattern in ids):
        return reason
    text = f"the host offers no {reason.request}{'' if ids == {'*:*'} else f' ({some(ids)})'} for passthrough"
    offered |= {each.resource_class for each in state.inventories if each.total}
    return replace(reason, rule=OTHER_DEVICES, text=f"{text}, only {some(offered)}" if offered else text)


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
        from_one_card: Counter[DeviceClass] = Counter()
        for group in device_groups(spec):
            total.update(amounts_of(group))
            if group.suffixed:
                from_one_card |= Counter(amounts_of(group))
        for wanted in sorted(total.keys() & spec.constraints.device_classes):
            cards = [card.seen_by(spec.project_id) for card in cards_of(state, [wanted])]
            if reason := _shortage_reason(cards, wanted.name, total[wanted], from_one_card[wanted]):
                return reason
        return None


def _shortage_reason(cards: Sequence[DeviceInventory], name: str, amount: int, from_one_card: int) -> Reason | None:
    if not cards:
        return Reason(OTHER_DEVICES, f"the host offers no {name}", request=name)
    total, free = sum(card.total for card in cards), sum(card.free for card in cards)
    hint = _LIST_SERVERS_HINT
    if 0 < (largest := max(card.total for card in cards)) < from_one_card:
        text, hint = f"{from_one_card} {name} wanted from one card, the largest has {largest}", _ONE_GROUP_PER_CARD_HINT
    elif free < amount:
        text = f"{amount} {name} wanted, {free} free" if free else f"the host has no free {name}"
    elif all(card.free < from_one_card for card in cards):
        text = f"{from_one_card} {name} wanted from one card"
    else:
        return None
    notable = [card for card in cards if card.total > 1 or card.withheld]  # the count says enough about whole cards
    usage = [
        CardUsage(card.name, {name: (card.free, card.total)} if index < MAX_CARDS_SHOWN else {}, withheld=card.withheld)
        for index, card in enumerate(notable)
    ]
    return Reason(TOO_FEW_DEVICES, with_cards(text, usage), request=name, before=total, after=free, hint=hint)
