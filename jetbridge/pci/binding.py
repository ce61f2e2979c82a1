"""Decides which cards may be bound to vfio-pci at boot. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from jetbridge.pci import gpu_models
from jetbridge.pci.assessment import Facts, group_in_use, is_behind_vmd, is_for_compute, is_set_up_for_vgpus, vfs_of
from jetbridge.pci.health import group_not_viable
from jetbridge.pci.iommu import Report, Reports, blocking_members, card_of, companions_of, group_members
from jetbridge.pci.names import class_name
from jetbridge.pci.usage import GPU_USES, Usage
from jetbridge.reasons import some
from jetbridge.sentences.prose import unclosed


class Function(NamedTuple):
    """What must be at an address for the boot script to take it. The class has six digits, without 0x."""

    address: str
    vendor_id: str
    product_id: str
    class_code: str

    @classmethod
    def of(cls, report: Report) -> Function:
        return cls(report["address"], report["vendor_id"], report["product_id"], report["class"].removeprefix("0x"))


class Card(NamedTuple):
    """A GPU, followed by its companions. Only with ``may_be_display`` is it bound while it is the boot display."""

    functions: tuple[Function, ...]
    may_be_display: bool = False

    @property
    def address(self) -> str:
        return self.functions[0].address

    @property
    def may_not_wake(self) -> bool:
        """Whether the card must be kept out of the power state D3cold, as NVIDIA's Blackwell and later cards."""
        gpu = self.functions[0]
        return gpu.vendor_id == gpu_models.NVIDIA and int(gpu.product_id, 16) >= gpu_models.FIRST_BLACKWELL


@dataclass(frozen=True)
class Intent:
    """What the host's configuration does with its cards. ``offered`` are the functions that guests get whole.

    ``needed_between_guests`` are those of them whose line says ``"managed": "yes"``.
    """

    offered: Collection[str] = ()
    vgpu_cards: Collection[str] = ()
    has_cleaner: bool = False
    has_fabric_manager: bool = False
    needed_between_guests: Collection[str] = ()


@dataclass(frozen=True)
class Host:
    """``displays`` has a clause for each card that shows the host's screen. ``usb_devices`` are by controller."""

    facts: Facts
    intent: Intent = Intent()
    displays: Mapping[str, str] = field(default_factory=dict)
    usb_devices: Mapping[str, Sequence[str]] = field(default_factory=dict)


class Choice(NamedTuple):
    """``cards`` are all that will be bound. ``chosen`` are those that this request is about."""

    cards: Sequence[Card]
    chosen: Sequence[str]
    left_out: Mapping[str, str]  # the reason for each address
    warnings: Sequence[str]


def choose(bound: Sequence[Card], named: Sequence[str], host: Host) -> Choice:
    """Add the named cards to those that are bound, or else every card that needs no decision.

    A named card must have no ``refusal``.
    """
    reasons = {card.address: reason for card in bound if (reason := _outdated(card, host))}
    warnings = [f"the earlier binding of {address} no longer applies: {reason}" for address, reason in reasons.items()]
    warnings += [f"{address}: {text}" for address in named for text in _cautions(address, host)]
    if any(address in host.displays for address in named):
        warnings.append("the host loses that screen early in each boot. Make sure that you can log in over the network")
    cards = {card.address: card for card in bound if card.address not in reasons}
    warnings += ["; ".join(problem) for card in cards.values() if (problem := unmet(card, host))]
    unasked = [] if named else [address for address in candidates(host.facts.reports) if address not in cards]
    left_out = {address: reason for address in unasked if (reason := _reason_to_leave_out(address, host, cards))}
    cards |= {
        address: _card_at(address, host, cards.get(address))
        for address in (*named, *unasked)
        if address not in left_out
    }
    warnings += _group_warnings(sorted(cards), host)
    return Choice([cards[address] for address in sorted(cards)], named or sorted(cards), left_out, warnings)


def candidates(reports: Reports) -> list[str]:
    """Return the physical GPUs and accelerators."""
    return [address for address, each in reports.items() if is_for_compute(each) and not each.get("parent_addr")]


def _card_at(address: str, host: Host, earlier: Card | None) -> Card:
    """A display that is bound already may no longer look like one, because vfio-pci removes its framebuffer."""
    reports = host.facts.reports
    functions = (address, *companions_of(address, reports))
    may_be_display = address in host.displays or (earlier is not None and earlier.may_be_display)
    return Card(tuple(Function.of(reports[each]) for each in functions), may_be_display)


def _outdated(card: Card, host: Host) -> str | None:
    """Return a clause that says why the owner's earlier choice of this card no longer applies."""
    report = host.facts.reports.get(card.address)
    if report is None or Function.of(report) != card.functions[0]:
        return "that card is no longer at this address"
    if card.address in host.displays and not card.may_be_display:
        return "it has become the host's display"
    return None


def unmet(card: Card, host: Host) -> tuple[str, str] | None:
    """Return why the next boot leaves a bound card, or one of its functions, with the host, and the fix."""
    if reason := _outdated(card, host):
        return f"the binding of {card.address} no longer applies: {reason}", "run `jetbridge bind`"
    for function in card.functions:
        if devices := host.usb_devices.get(function.address):
            cause = f"the boot leaves {card.address}'s USB controller {function.address} with the host: it has the devices {some(devices)}"
            return cause, "plug them in elsewhere, and reboot"
    return None


def refusal(address: str, host: Host, bound_too: Collection[str] = ()) -> str | None:
    """Return a clause that says why the function is never bound, even if the owner names it.

    ``bound_too`` are the other cards that the host will not have after the reboot.
    """
    return _own_refusal(address, host) or _group_refusal(address, host, bound_too)


def _own_refusal(address: str, host: Host) -> str | None:
    reports = host.facts.reports
    if address not in candidates(reports):
        if parent := reports[address].get("parent_addr"):
            return f"it is a VF of {parent}, and does not exist when the host boots"
        if (gpu := card_of(address, reports)[0]) != address:
            return f"it is a function of the card {gpu}. Name that address"
        return f"it is not a GPU or an accelerator ({class_name(reports[address]['class'])})"
    if is_behind_vmd(address):
        return "it is behind Intel VMD"
    if gpu_models.is_grace(reports[address]):
        return "Grace GPUs are not supported"
    return _function_in_use(address, host) or need_for_driver(address, host.facts, host.intent)


def _function_in_use(address: str, host: Host) -> str | None:
    for function in card_of(address, host.facts.reports):
        uses = [use.text for use in host.facts.usage.get(function, Usage()).uses if use.kind not in GPU_USES]
        if uses:
            return f"the host uses its function {function}: {uses[0]}"
        if devices := host.usb_devices.get(function):
            return f"its USB controller {function} has the devices {some(devices)}. Plug them in elsewhere"
    return None


def _after_reboot(bound: Collection[str], reports: Reports) -> Reports:
    leaving = [each for gpu in bound if gpu in reports for each in card_of(gpu, reports)]
    return {**reports, **{each: {**reports[each], "driver": "vfio-pci"} for each in leaving}}


def _group_refusal(address: str, host: Host, bound_too: Collection[str]) -> str | None:
    """Ask what `scan` would say after the reboot, when the bound cards are on vfio-pci and nothing holds them."""
    rebooted = _after_reboot((address, *bound_too), host.facts.reports)
    for function in card_of(address, rebooted):
        if problem := group_in_use(function, rebooted, host.facts.usage, ()):
            fix = unclosed(problem.fix)
            if other_way := _naming_the_other_gpus(function, rebooted, host):
                fix += f", or {other_way}"
            return f"no guest could get it. {problem.cause} {fix}"
    return None


def _naming_the_other_gpus(function: str, rebooted: Reports, host: Host) -> str | None:
    """Return the advice to bind the other GPUs of the function's IOMMU group, if there are any."""
    gpus = [each for each in blocking_members(function, rebooted) if not _own_refusal(each, host)]
    if not gpus:
        return None
    loss = "its display" if any(each in host.displays for each in gpus) else "that"
    return f"name {some(gpus)} too, if the host can do without {loss}"


def _group_warnings(bound: Sequence[str], host: Host) -> Iterator[str]:
    """Yield what still keeps each bound card from guests after the reboot.

    A card that was bound while the IOMMU was off may turn out to have a ``_group_refusal``.
    """
    rebooted = _after_reboot(bound, host.facts.reports)
    for address in bound:
        if reason := _group_refusal(address, host, bound):
            yield f"{address} is bound, but {reason}. `jetbridge bind --undo {address}` returns it to the host"
        elif problem := group_not_viable(address, rebooted, host.intent.offered):
            other_way = _naming_the_other_gpus(address, rebooted, host)
            fix = f"Move the card to a slot with its own group, or {other_way}" if other_way else problem.fix
            yield f"binding alone does not give {address} to guests. {problem.cause} {unclosed(fix)}"


def need_for_driver(address: str, facts: Facts, intent: Intent) -> str | None:
    """Return a clause that says why the card works only if it starts on its vendor's driver."""
    if address in intent.vgpu_cards or is_set_up_for_vgpus(address, facts):
        return "it is set up for vGPUs, which need the vendor's driver"
    if any(each in intent.offered for each in vfs_of(address, facts.reports)):
        return "guests get its VFs, which need the vendor's driver"
    if intent.has_fabric_manager and gpu_models.is_a100_sxm(facts.reports[address]):
        return "Fabric Manager needs an A100 on the nvidia driver"
    return None


def _reason_to_leave_out(address: str, host: Host, bound: Collection[str]) -> str | None:
    if reason := refusal(address, host, bound):
        return reason
    if reasons := _cautions(address, host):
        return f"{', and '.join(reasons)}. `jetbridge bind {address}` takes it anyway"
    return None


def _cautions(address: str, host: Host) -> list[str]:
    """Return a clause for each reason why the card is bound only if the owner names it."""
    reports = host.facts.reports
    found = []
    if address in host.displays:
        found.append(f"it is the host's display ({host.displays[address]})")
    if gpu_models.is_integrated(reports[address], reports):
        found.append("it is the processor's own graphics")
    if gpu_models.is_instinct_pf(reports[address]):
        found.append("AMD documents only the passthrough of its VFs")
    if vfs := vfs_of(address, reports):
        found.append(f"its {len(vfs)} VFs would no longer exist")
    if others := [each for each in group_members(address, reports) if each not in card_of(address, reports)]:
        found.append(f"it shares its IOMMU group with {some(others)}")
    if address in host.intent.needed_between_guests:
        found.append('its device_spec line has "managed": "yes", which gives it to the host between guests')
    if host.intent.has_cleaner:
        found.append("[pci]cleaner may need the vendor's driver")
    return found
