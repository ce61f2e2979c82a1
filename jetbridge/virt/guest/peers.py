"""Writes the cliques for peer access into a guest's definition, and says which cards are left without."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.formats.pci_ids import product_name
from jetbridge.model import peer_access
from jetbridge.model.guests.cuda import Generation, generation_of
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.pci.gpu_models import NVIDIA
from jetbridge.pci.guest_tree import DeviceFacts, Facts
from jetbridge.sentences.message import own
from jetbridge.virt.guest.spec import DeviceOverride, GuestSpec

QEMU_FOR_TURING = 8_001_000
"""Earlier versions put the clique where Turing and later cards have their MSI-X capability, and then fail to start."""
_DISPLAY = "0x03"  # QEMU refuses the property for another class
_HIDDEN = (
    "NVIDIA's driver grants it only if it sees the hypervisor. Use a flavor without hw:hide_hypervisor_id, and an image"
    " without img_hide_hypervisor_id"
)


def with_peer_access(
    guest: GuestSpec, facts: Facts, qemu_version: int, *, host_has_one_node: bool
) -> tuple[GuestSpec, list[GuestWarning]]:
    """The API refuses unsuitable cards. One that was added to the fleet later must not keep a server from starting."""
    cards = {key: facts[key] for each in guest.hostdevs if (key := str(each.source)) in facts and _is_card(facts[key])}
    if len(cards) < 2:
        return guest, []
    for card in cards.values():
        if reason := _HIDDEN if guest.kvm_hidden else _obstacle(card, qemu_version):
            return guest, [_warning(f"The server's GPUs have no peer access: {reason}.")]
    cliques = peer_access.cliques(cards, host_has_one_node=host_has_one_node)
    warnings = []
    if [len(each) for each in cliques] != [len(cards)]:
        text = "Only GPUs of one NUMA node of the host have peer access. The server's others copy through host memory."
        warnings.append(_warning(text))
    return _with_cliques(guest, cliques), warnings


def _is_card(facts: DeviceFacts) -> bool:
    return facts.vendor_id == NVIDIA and facts.base_class == _DISPLAY and not facts.is_vf


def _obstacle(card: DeviceFacts, qemu_version: int) -> str | None:
    name = product_name(NVIDIA, card.product_id)
    if reason := peer_access.objection(name):
        return reason
    if qemu_version < QEMU_FOR_TURING and generation_of(card.product_id) >= Generation.TURING:
        return f"the {name} needs QEMU 8.1 for it, which Debian 12 lacks. An administrator can upgrade the host"
    return None


def _with_cliques(guest: GuestSpec, cliques: list[list[str]]) -> GuestSpec:
    """libvirt has no element for a clique, and finds the device of an override by its alias."""
    members = [(address, number) for number, clique in enumerate(cliques) for address in clique]
    overrides = {address: DeviceOverride(f"ua-peer-{index}", number) for index, (address, number) in enumerate(members)}
    hostdevs = tuple(
        replace(each, alias=override.alias) if (override := overrides.get(str(each.source))) else each
        for each in guest.hostdevs
    )
    return replace(guest, hostdevs=hostdevs, overrides=tuple(overrides.values()))


def _warning(text: str) -> GuestWarning:
    return GuestWarning("no-peer-access", own(text), while_held=True)
