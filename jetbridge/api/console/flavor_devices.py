"""The devices that the form for a new flavor offers, each with the extra spec that requests it."""

from __future__ import annotations

from collections.abc import Iterator

from jetbridge.accelerator.profile import PROFILE, request_groups
from jetbridge.api.jetbridge.built_in_aliases import with_built_in
from jetbridge.api.jetbridge.device_names import DeviceNames
from jetbridge.api.services import ApiServices
from jetbridge.db.gpus import gpu_models
from jetbridge.db.holdings import VGPU
from jetbridge.model.request_group import RequestGroup
from jetbridge.pci.request import PciRequest
from jetbridge.placement.groups import pci_groups
from jetbridge.views.console import DeviceChoice


def choices(services: ApiServices) -> Iterator[DeviceChoice]:
    with services.database.read() as conn:
        names = DeviceNames.read(conn)
        gpus = gpu_models(conn)
    aliases = with_built_in(services, (pool for pool in names.pools if (pool.vendor_id, pool.product_id) in gpus))
    for alias in sorted(aliases):
        request = PciRequest(alias, 1, aliases[alias].properties, alias)
        model = names.of_alias(request, pci_groups([request]) if services.settings.pci_in_placement else ())
        yield DeviceChoice(
            label=f"{model} (alias {alias})", key="pci_passthrough:alias", value=f"{alias}:", counted=True
        )
    for resource_class in sorted({each.resource_class for each in names.models if each.kind == VGPU}):
        (model,) = names.of_groups([RequestGroup("", {resource_class: 1})])
        yield DeviceChoice(label=f"{model} (vGPU)", key=f"resources:{resource_class}", value="", counted=True)
    if services.accelerators:
        for profile in services.accelerators.profiles():
            devices = names.of_groups(request_groups(profile.groups)[0])
            label = ", ".join(f"{count} × {model}" for model, count in devices.items())
            yield DeviceChoice(
                label=f"{label} (device profile {profile.name})", key=PROFILE, value=profile.name, counted=False
            )
