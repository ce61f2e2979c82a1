"""Judges a binding beside the lines that other tools have left in a host's boot settings. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from jetbridge.pci import gpu_models
from jetbridge.pci.binding import Card, Host, candidates, refusal
from jetbridge.pci.iommu import blocks_group, card_of, is_vfio
from jetbridge.pci.usage import GPU_USES, Usage
from jetbridge.sentences.prose import with_fix

VFIO = "vfio_pci"
_VENDOR_DRIVERS = {
    gpu_models.NVIDIA: ("nvidia", "nouveau", "nova_core"),
    gpu_models.AMD: ("amdgpu",),
    gpu_models.INTEL: ("i915", "xe"),
}
_MAX_QUOTED = 200


def module_name(text: str) -> str:
    """The kernel treats - and _ alike in the names of modules and parameters."""
    return text.replace("-", "_")


class Line(NamedTuple):
    """A line or a kernel argument that Jetbridge never edits. ``remedy`` says how the owner withdraws it."""

    location: str
    text: str
    remedy: str

    def __str__(self) -> str:
        printable = "".join(each if each.isprintable() else "?" for each in self.text)
        return f"`{printable[:_MAX_QUOTED]}`"


class Claim(NamedTuple):
    """A line that gives a function to a driver. One ``by_ids`` acts only on a function without a driver or an override."""

    line: Line
    address: str
    module: str
    by_ids: bool = False

    @property
    def driver(self) -> str:
        return self.module.replace("_pci", "-pci").replace("pci_", "pci-")


class Loader(NamedTuple):
    """A line that loads vfio-pci at boot. An early one can do so before the root file system is mounted."""

    line: Line
    is_early: bool


class Prompt(NamedTuple):
    """An encrypted volume that asks for its passphrase at boot. An early one asks in the initramfs."""

    location: str
    volume: str
    is_early: bool


@dataclass(frozen=True)
class BootSettings:
    """``blocked`` are the modules that do not load at boot. ``programs`` run in place of loading vfio-pci."""

    arguments: list[str] = field(default_factory=list)
    present_arguments: list[str] = field(default_factory=list)  # of the running kernel
    iommu_off: list[Line] = field(default_factory=list)
    claims: list[Claim] = field(default_factory=list)
    loaders: list[Loader] = field(default_factory=list)
    blocked: dict[str, Line] = field(default_factory=dict)
    programs: list[Line] = field(default_factory=list)
    prompts: list[Prompt] = field(default_factory=list)
    script_left_out: list[Line] = field(default_factory=list)  # of the initramfs

    @property
    def loses_iommu_argument(self) -> bool:
        """True if this boot's argument was typed into the boot loader's menu, or has been removed since."""
        return turns_iommu_on(self.present_arguments) and not turns_iommu_on(self.arguments)


def turns_iommu_on(arguments: Sequence[str]) -> bool:
    return any(re.fullmatch(r"intel_iommu=(.*,)?on(,.*)?", each) for each in arguments)


class Conflict(NamedTuple):
    """A way in which the next boot differs from the binding. If it ``stops`` the binding, `bind` changes nothing."""

    code: str
    location: str
    cause: str
    fix: str
    stops: bool = False

    def __str__(self) -> str:
        return with_fix(f"{self.location}: {self.cause}", self.fix)


def conflicts(
    cards: Sequence[Card], settings: BootSettings, host: Host, returned: Sequence[Card] = ()
) -> list[Conflict]:
    """Return what the next boot does besides binding ``cards`` and giving the ``returned`` ones to their drivers."""
    found = list(_claims_on_other_functions(cards, settings, host, returned))
    if cards:
        found += _obstacles(cards, settings)
        found += _hidden_prompts(cards, settings, host)
    found += _blocked_drivers(returned, settings)
    return list(dict.fromkeys(found))


def _obstacles(cards: Sequence[Card], settings: BootSettings) -> Iterator[Conflict]:
    """Yield what keeps the cards from vfio-pci."""
    for line in settings.iommu_off:
        cause = f"{line} turns off the IOMMU, which guests need"
        yield Conflict("boot.blocked", line.location, cause, line.remedy, stops=True)
    for line in settings.script_left_out:
        cause = f"{line} keeps the boot script out of dracut's initramfs"
        yield Conflict("boot.blocked", line.location, cause, line.remedy, stops=True)
    if blocker := settings.blocked.get(VFIO):
        cause = f"{blocker} keeps vfio-pci from loading at boot"
        yield Conflict("boot.blocked", blocker.location, cause, blocker.remedy, stops=True)
    bound = _functions(cards)
    for claim in settings.claims:
        # The boot script's override wins against IDs, but driverctl replaces the override later.
        if claim.address in bound and not claim.by_ids and not is_vfio(claim.module):
            cause = f"{claim.line} takes {claim.address} from vfio-pci at each boot"
            yield Conflict("boot.blocked", claim.line.location, cause, claim.line.remedy, stops=True)
    for line in settings.programs:
        cause = f"{line} runs a program whenever vfio-pci loads, and that program may take other devices"
        yield Conflict("boot.claim", line.location, cause, f"check what it does, or {line.remedy}")


def _claims_on_other_functions(
    cards: Sequence[Card], settings: BootSettings, host: Host, returned: Sequence[Card]
) -> Iterator[Conflict]:
    """Yield the conflicts of the lines that keep a function from the host, although the binding leaves it there."""
    bound, coming_back = _functions(cards), _functions(returned)
    for claim in settings.claims:
        if claim.address in bound or not _keeps_from_host(claim):
            continue
        if _waits_for_vfio(claim, settings) and not cards:
            # Without a binding, libvirt loads vfio-pci, and only after the host's drivers have their devices.
            if not returned:
                yield from _dormant_claim(claim, host)
        elif claim.address in coming_back:
            yield from _claim_on_returned_function(claim, settings, host)
        elif _host_has(claim.address, host):
            yield from _claim_on_host_function(claim, cards, settings, host)
        elif cards:
            yield from _claim_on_unused_function(claim, host)


def _keeps_from_host(claim: Claim) -> bool:
    """The override ``none`` keeps every driver away. Drivers that block no group, such as pci-stub, only hold a device."""
    return claim.module == "none" or not blocks_group(claim.driver)


def _waits_for_vfio(claim: Claim, settings: BootSettings) -> bool:
    """Return whether the line has no effect so far, because it gives IDs to vfio-pci, which no line loads at boot."""
    return claim.by_ids and claim.module == VFIO and not settings.loaders


def _host_has(address: str, host: Host) -> bool:
    driver = host.facts.reports[address]["driver"]
    # A display without a driver still shows the firmware's framebuffer, which vfio-pci removes.
    shows_framebuffer = not driver and address in host.displays
    return blocks_group(driver) or shows_framebuffer


def _dormant_claim(claim: Claim, host: Host) -> Iterator[Conflict]:
    address, line = claim.address, claim.line
    if address in host.displays:
        cause = f"{line} would take the host's display {address} if anything loaded vfio-pci at boot"
        yield Conflict("boot.claim", line.location, cause, f"before `jetbridge bind`, {line.remedy}")


def _claim_on_returned_function(claim: Claim, settings: BootSettings, host: Host) -> Iterator[Conflict]:
    if not _is_named_with_its_gpu(claim, settings, host):
        cause = f"{claim.line} can still keep {claim.address} from the host's driver"
        yield Conflict("boot.claim", claim.line.location, cause, claim.line.remedy)


def _claim_on_unused_function(claim: Claim, host: Host) -> Iterator[Conflict]:
    """Nothing changes for a GPU that no host driver has, but the plan of a binding would say that the host keeps it."""
    address, line = claim.address, claim.line
    if address in host.displays or address in candidates(host.facts.reports):
        cause = f"{line} can keep {address} from the host's driver, although that card is not bound"
        yield Conflict("boot.claim", line.location, cause, _fix_for_spare_device(claim, host))


def _claim_on_host_function(
    claim: Claim, cards: Sequence[Card], settings: BootSettings, host: Host
) -> Iterator[Conflict]:
    """Judge the loss of a function that the host has now: its display, a device in use, or a spare one."""
    address, line = claim.address, claim.line
    binding_activates_line = _waits_for_vfio(claim, settings)
    takes = f"{line} can take {address} from the host at the next boot"
    if binding_activates_line:
        takes += ", because a binding loads vfio-pci early"
    uses = [use.text for use in host.facts.usage.get(address, Usage()).uses if use.kind not in GPU_USES]
    if address in host.displays:
        cause = f"{takes}. That is the host's display"
        yield Conflict("boot.display", line.location, cause, _fix_for_display(claim, cards, host), stops=True)
    elif uses:
        # If another line already loads vfio-pci, the host's driver has won that race so far.
        cause = f"{takes}. The host uses it: {uses[0]}"
        yield Conflict("boot.in-use", line.location, cause, line.remedy, stops=binding_activates_line)
    elif not _is_named_with_its_gpu(claim, settings, host):
        yield Conflict("boot.claim", line.location, takes, _fix_for_spare_device(claim, host))


def _fix_for_display(claim: Claim, cards: Sequence[Card], host: Host) -> str:
    fix = claim.line.remedy
    if refusal(claim.address, host, _functions(cards)) is None:
        addresses = " ".join([*(card.address for card in cards), claim.address])
        fix += f". Or give up the display, by naming {claim.address} too: `jetbridge bind {addresses}`"
    return fix


def _fix_for_spare_device(claim: Claim, host: Host) -> str:
    fix = f"if the host needs it, {claim.line.remedy}"
    if refusal(claim.address, host) is None:
        # The boot script takes such a card for the host's, so it does not block the vendor's driver.
        fix += f". Otherwise name {claim.address} in `jetbridge bind`, or udev may load its driver in a loop"
    return fix


def _is_named_with_its_gpu(claim: Claim, settings: BootSettings, host: Host) -> bool:
    """Return whether this is a card's sound or USB function, and the same line takes the card's GPU."""
    gpu = card_of(claim.address, host.facts.reports)[0]
    return gpu != claim.address and claim._replace(address=gpu) in settings.claims


def _hidden_prompts(cards: Sequence[Card], settings: BootSettings, host: Host) -> Iterator[Conflict]:
    """The firmware's picture stays on a bound display until vfio-pci loads."""
    displays = [card.address for card in cards if card.may_be_display or card.address in host.displays]
    early_loaders = [loader.line for loader in settings.loaders if loader.is_early]
    for address in displays:
        for prompt in settings.prompts:
            vanishes = f"the passphrase prompt for {prompt.volume} vanishes from the display {address}"
            if not prompt.is_early:
                cause = f"{vanishes}, because it comes after vfio-pci has loaded. The boot can wait there unseen"
                yield Conflict("boot.passphrase", prompt.location, cause, "unlock that volume with a key file")
                continue
            for line in early_loaders:
                cause = f"{line} loads vfio-pci before the root file system, so {vanishes}. The boot waits there unseen"
                yield Conflict("boot.passphrase", line.location, cause, line.remedy)


def _blocked_drivers(returned: Sequence[Card], settings: BootSettings) -> Iterator[Conflict]:
    for card in returned:
        for module in _VENDOR_DRIVERS.get(card.functions[0].vendor_id, ()):
            if line := settings.blocked.get(module):
                cause = f"{line} keeps the driver {module} from {card.address}"
                yield Conflict("boot.blocked", line.location, cause, f"if the host needs that driver, {line.remedy}")


def _functions(cards: Sequence[Card]) -> set[str]:
    return {function.address for card in cards for function in card.functions}
