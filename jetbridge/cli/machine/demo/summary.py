"""The demo's last screen: one row for each device model that it ran."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.cli.machine.demo.accelerator import PROFILE

if TYPE_CHECKING:
    from jetbridge.cli.machine.demo.accelerator import AcceleratorResults
    from jetbridge.cli.machine.demo.passthrough import DemoResults

COLUMNS = ("MODEL", "FLAVOR KEY", "THE GUEST GOT")


def summary(results: DemoResults, accelerated: AcceleratorResults | None) -> list[tuple[str, str, str]]:
    assert results.alias is not None
    by_alias = f"pci_passthrough:alias={results.alias.name}:1"
    rows = [("Alias passthrough", by_alias, f"{results.device['address']} on {results.host}")]
    if results.placement:
        rows.append(("PCI in Placement", by_alias, f"provider {results.placement['provider']['name']}"))
    if results.vgpu:
        ((key, amount),) = results.vgpu["wish"].items()
        vgpu = results.vgpu["vgpu"]
        rows.append(("vGPU", f"{key}={amount}", f"one {vgpu['type']} on {vgpu['host']}"))
    if accelerated:
        device = f"{accelerated.address} on {accelerated.arq['hostname']}"
        rows.append(("Cyborg", f"accel:device_profile={PROFILE}", device))
    return rows
