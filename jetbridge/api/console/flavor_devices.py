"""The devices that the form for a new flavor offers, each with the extra spec that requests it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from jetbridge.accelerator.profile import PROFILE, request_groups
from jetbridge.api.jetbridge.built_in_aliases import gpu_models, with_built_in
from jetbridge.api.jetbridge.device_names import DeviceNames
from jetbridge.api.services import ApiServices
from jetbridge.db.holdings import VGPU
from jetbridge.model.request_group import RequestGroup
from jetbridge.pci.request import PciRequest
from jetbridge.placement.groups import pci_groups


@dataclass(frozen=True)
class Choice:
    """With ``counted``, the form appends the number of devices to ``value``."""

    label: str
    key: str
    value: str
    counted: bool = True


def choices(services: ApiServices) -> Iterator[Choice]:
    with services.database.read() as conn:
        names = DeviceNames.read(conn)
        gpus = gpu_models(conn)
    aliases = with_built_in(services, (pool for pool in names.pools if (pool.vendor_id, pool.product_id) in gpus))
    for alias in sorted(aliases):
        request = PciRequest(alias, 1, aliases[alias].properties, alias)
        model = names.of_alias(request, pci_groups([request]) if services.settings.pci_in_placement else ())
        yield Choice(f"{model} (alias {alias})", "pci_passthrough:alias", f"{alias}:")
    for resource_class in sorted({each.resource_class for each in names.models if each.kind == VGPU}):
        (model,) = names.of_groups([RequestGroup("", {resource_class: 1})])
        yield Choice(f"{model} (vGPU)", f"resources:{resource_class}", "")
    for profile in services.accelerators.profiles() if services.accelerators else ():
        devices = names.of_groups(request_groups(profile.groups)[0])
        label = ", ".join(f"{count} × {model}" for model, count in devices.items())
        yield Choice(f"{label} (device profile {profile.name})", PROFILE, profile.name, counted=False)
