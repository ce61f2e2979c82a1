"""GuestFirmwareFilter: refuses hosts that lack the server's firmware, or on which it could not map its devices' BARs."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from dataclasses import replace

from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.mdev.values import address_of
from jetbridge.model.address_space import Machine, maps_all_bars, with_window
from jetbridge.model.firmware import boots_with_uefi
from jetbridge.model.hardware_version import VENDOR_LAYOUT
from jetbridge.model.host_platform import CardBars, HostPlatform
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint
from jetbridge.model.unmapped_bars import unmapped_bars
from jetbridge.pci.device import VIRTUAL
from jetbridge.pci.guest_tree import DeviceFacts, branches_of, cards_of, separated_for_atomics
from jetbridge.pci.iommu import slot_of
from jetbridge.pci.pool import Level
from jetbridge.reasons import Reason
from jetbridge.scheduler.consume import inventories_after, predict_fit
from jetbridge.scheduler.devices import DeviceMatcher
from jetbridge.scheduler.fleet import Fleet

_PCI_BUSES = 256
_INSTALL_OVMF = "an admin can install the package ovmf on the host"
_NO_UEFI = Reason("firmware.uefi", "the server boots with UEFI, and the host has no UEFI firmware", hint=_INSTALL_OVMF)


class GuestFirmwareFilter:
    """Judges the devices that the server would get, so it runs after the filters that count them."""

    name = "GuestFirmwareFilter"

    def __init__(self, packing: bool) -> None:
        self._packing = packing

    def sees(self, state: HostState) -> Hashable:
        return state.fingerprint.devices, state.fingerprint.cells

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        host = state.platform
        # A released server has no guest to lay out, although it may keep a port or a drive. Its start is judged in full.
        has_guest = spec.footprint is not Footprint.DISKS_ONLY
        is_tolerated = host in spec.constraints.tolerated_platforms
        if host.has_uefi is False and boots_with_uefi(spec, False, host.arch):
            return None if is_tolerated and not has_guest else _NO_UEFI
        if is_tolerated or not has_guest or not spec.pins_memory or not host.cards:
            return None
        if _has_ample_space(spec, host):
            return None
        machine = _machine(state, spec, self._packing)
        origin = spec.constraints.origin
        if origin.has_any_image and host.has_uefi is not False and not maps_all_bars(machine, host):
            machine = machine._replace(uefi=True)
        server = "SERVER" if origin.has_run else None
        problem = unmapped_bars(machine, host, server, can_change_firmware=origin.can_change_firmware)
        if problem is None:
            return None
        lacks_only_ovmf = spec.prefers_uefi and maps_all_bars(machine._replace(uefi=True), host)
        return Reason("firmware.bars", problem.cause, hint=_INSTALL_OVMF if lacks_only_ovmf else problem.fix)


def tolerated_platforms(spec: RequestSpec, fleet: Fleet) -> frozenset[HostPlatform]:
    """Return the platforms on which the server may run even if some of its GPUs are unusable there.

    A refusal must not keep an owner from a server's data. A start, and a move from a host that is down, may therefore
    use hosts like the server's own. A server that is only stored may use any host, unless the fleet has a suitable one.
    """
    origin = spec.constraints.origin
    if origin.is_stored:
        hosts = list(fleet if spec.force_host is None else fleet.states(fleet.named([spec.force_host])))
        alike = {state.fingerprint.devices: state for state in hosts}.values()
        if any(_would_suit_if_empty(state, spec) for state in alike):
            return frozenset()
        return frozenset(state.platform for state in alike)
    own = fleet.states(fleet.named([origin.host] if origin.host else ()))
    return frozenset(state.platform for state in own if spec.home is not None or not state.alive)


def _would_suit_if_empty(state: HostState, spec: RequestSpec) -> bool:
    return has_enough_devices(state, spec) and refusal_if_empty(state, spec) is None


def has_enough_devices(state: HostState, spec: RequestSpec) -> bool:
    """Return whether the host has the server's devices, free or not."""
    matcher = DeviceMatcher(spec)
    return matcher.matching(state).total >= matcher.requested


def refusal_if_empty(state: HostState, spec: RequestSpec) -> Reason | None:
    """Check the host as if all its devices were free."""
    inventories = tuple(each._replace(free=each.total) for each in state.inventories)
    return GuestFirmwareFilter(packing=False).check(
        replace(state, pools=state.installed, inventories=inventories), spec
    )


def _has_ample_space(spec: RequestSpec, host: HostPlatform) -> bool:
    """Return whether any choice of the host's cards fits. This usually spares predicting the choice."""
    # This size covers a card's companions and a switch above it, and is as hard to align as any.
    size = 4 * max(card.size_mb for card in host.cards) + 1
    count = min(DeviceMatcher(spec).requested, _PCI_BUSES)
    machine = _without_devices(spec, host)._replace(ports=((size,),) * count)
    return maps_all_bars(with_window(machine, host), host)


def _machine(state: HostState, spec: RequestSpec, packing: bool) -> Machine:
    machine = _without_devices(spec, state.platform)
    facts = {str(number): each for number, each in enumerate(_predicted_devices(state, spec, packing))}
    placed = separated_for_atomics(facts) if machine.hardware_version >= VENDOR_LAYOUT else facts
    branches = branches_of(cards_of(placed, placed), placed)
    ports = tuple(tuple(sum(facts[key].mmio64_mb for key in card) for card in branch) for branch in branches)
    return with_window(machine._replace(ports=ports), state.platform)


def _without_devices(spec: RequestSpec, host: HostPlatform) -> Machine:
    settings = stored_settings(spec.flavor, spec.image_properties)
    return Machine(
        ports=(),
        memory_mb=spec.flavor.memory_mb,
        uefi=boots_with_uefi(spec, bool(host.has_uefi), host.arch),
        hardware_version=spec.constraints.origin.hardware_version,
        pcie=not settings.i440fx,
        address_bits=settings.number("hw:maxphysaddr_bits"),
    )


def _predicted_devices(state: HostState, spec: RequestSpec, packing: bool) -> Iterator[DeviceFacts]:
    cards: dict[tuple[str, bool], CardBars] = {(each.address, each.of_vfs): each for each in state.platform.cards}
    fitted = predict_fit(state, spec, packing) if spec.pci_requests else None
    if fitted:
        for take in fitted.choice.taken:
            pool, is_vf = take.pool, take.pool.dev_type in VIRTUAL
            card = cards.get((pool.address, is_vf))
            facts = card.facts if card else DeviceFacts(switch=pool.places.get(Level.SWITCH))
            yield from [facts if is_vf else replace(facts, card=slot_of(pool.address))] * take.count
    for before, after in zip(state.inventories, inventories_after(state.inventories, spec), strict=True):
        address = address_of(before.name) or before.name
        card = cards.get((address, True)) or cards.get((address, False))
        if card is not None and not card.mediated:
            yield from [card.facts] * (before.free - after.free)
