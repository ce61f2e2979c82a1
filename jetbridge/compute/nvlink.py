"""Finds whether a server's GPUs can use their NVLinks, and warns its owner if they cannot."""

from __future__ import annotations

from collections.abc import Collection

from jetbridge.compute import guest_warnings
from jetbridge.compute.devices.functions import device_reports
from jetbridge.compute.host import AgentHost
from jetbridge.config.device_options import read_nvlink_options
from jetbridge.db import pci_devices
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.guests.cuda import Nvlink
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.model.nvlink_fit import ASK_ADMIN, ask_admin
from jetbridge.pci import gpu_models
from jetbridge.pci.iommu import Reports
from jetbridge.pci.nvlink import splits_bridges, switched_gpus
from jetbridge.sentences.message import for_admins, joined, own
from jetbridge.virt.hostfacts import SysfsFacts
from jetbridge.virt.usage import read_usage

_CODE = "no-nvlink"
_SLOWER = "They exchange data over PCIe, which is slower."


def link_to_switches(host: AgentHost, claim: Claim, addresses: Collection[str], reports: Reports) -> Nvlink:
    """``addresses`` are the claim's functions, and ``reports`` all of the host's."""
    held = {address: reports[address] for address in addresses if address in reports}
    switched = {address for address, report in held.items() if gpu_models.has_nvswitches(report, reports)}
    if not switched:
        return Nvlink.UNSWITCHED
    if _has_switches(host, held, switched):
        return Nvlink.SWITCHES
    # Partitions are activated for [pci]device_spec's devices, and not for accelerators.
    with host.database.read() as conn:
        is_partitioned = any(device.address in switched for device in pci_devices.of_claim(conn, claim))
    return Nvlink.PARTITION if is_partitioned and host.fabric_manager is not None else Nvlink.OFF


def _has_switches(host: AgentHost, held: Reports, gpus: Collection[str]) -> bool:
    groups, _ = read_nvlink_options(host.settings)
    return (
        any(map(gpu_models.is_nvswitch, held.values()))
        or any(switch in held for group in groups for switch in group.switches)
        or any(usage.manages_nvswitches for usage in read_usage(held.keys() - gpus, host.files).values())
    )


def before_start(host: AgentHost, context: RequestContext, claim: Claim) -> None:
    if not host.drivers_of(claim):
        return
    cards, facts = _whole_functions(host, claim), SysfsFacts(host.files)
    may_be_switched = len(cards) > 1 and any(
        gpu_models.may_have_nvswitches(facts.pf_ids(each) or ("", "")) for each in cards
    )
    reports = device_reports(host, context, claim.server.uuid) if may_be_switched else {}
    guest_warnings.record(host, context, claim, _CODE, _warnings(host, claim, cards, reports))


def renew_warning(host: AgentHost, claim: Claim, reports: Reports) -> None:
    """Warn a server that an earlier release has started. Only a start ends the warning, because only that gives NVLink."""
    if found := _warnings(host, claim, _whole_functions(host, claim), reports):
        guest_warnings.record(host, None, claim, _CODE, found)


def _whole_functions(host: AgentHost, claim: Claim) -> set[str]:
    return {address for key, address in host.functions_of(claim).items() if key == address}


def _warnings(host: AgentHost, claim: Claim, cards: set[str], reports: Reports) -> list[GuestWarning]:
    if len(cards.intersection(switched_gpus(reports))) > 1:
        if link_to_switches(host, claim, cards, reports) is not Nvlink.OFF:
            return []
        text = own(f"The server's GPUs run without NVLink, because it lacks their NVSwitches. {_SLOWER}")
        advice = for_admins(f"{ask_admin()}.", f"{ASK_ADMIN}.")
        return [GuestWarning(_CODE, joined(" ", [text, advice]), while_held=True)]
    if len(cards) < 2 or not splits_bridges(_bridges(host, cards)):
        return []
    text = own(
        f"The server has GPUs whose NVLink leads to cards outside it. {_SLOWER} To get linked cards, run"
        " `jetbridge stop SERVER`, and start it when more GPUs are free."
    )
    return [GuestWarning(_CODE, text, while_held=True)]


def _bridges(host: AgentHost, cards: Collection[str]) -> list[str]:
    groups, _ = read_nvlink_options(host.settings)
    return [group.name for group in groups if len(group.gpus) > 1 for gpu in group.gpus if gpu in cards]
