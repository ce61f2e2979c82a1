"""Gives a guest's cards the ROM files that the host's ``device_spec`` lines name."""

from __future__ import annotations

from jetbridge.accelerator.device_spec import parse_accelerator_specs
from jetbridge.compute.devices.functions import device_reports
from jetbridge.compute.host import AgentHost
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.pci.keys import ROM_FILE
from jetbridge.pci.rom import ROM_FIX, rom_files
from jetbridge.virt.guest.document import hostdevs_of, roms_of
from jetbridge.virt.hostfacts import SysfsFacts


def of_claim(host: AgentHost, context: RequestContext, claim: Claim) -> dict[str, str]:
    """Return the file of each function that has one, by address."""
    settings = host.settings
    if not any(ROM_FILE in line for line in (*settings.pci_device_spec, *settings.accelerator_device_spec)):
        return {}
    whole = {key for key, address in host.functions_of(claim).items() if key == address}  # not the parents of mdevs
    if not whole:
        return {}
    accelerators = parse_accelerator_specs(settings.accelerator_device_spec, SysfsFacts(host.files))
    specs = (*host.specs.current(), *(each.selector for each in accelerators))
    return rom_files(specs, device_reports(host, context, claim.server.uuid, only=whole))


def is_outdated(host: AgentHost, context: RequestContext, claim: Claim, defined: str) -> bool:
    """Return whether the configuration has changed since the domain was defined. An edit by hand does not count."""
    in_guest = hostdevs_of(defined)
    wanted = {address: file for address, file in of_claim(host, context, claim).items() if address in in_guest}
    if wanted == roms_of(defined):
        return False
    return wanted != roms_of(host.connection.folders.definition(claim.server.folder) or "<domain/>")


def explain(error: str) -> list[str]:
    """QEMU says that it cannot find the file, whatever keeps it from reading it."""
    return [f"QEMU cannot read a card's {ROM_FILE}: {ROM_FIX}"] if "romfile" in error else []
