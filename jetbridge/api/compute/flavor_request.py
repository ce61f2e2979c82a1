"""Build the scheduling request of a flavor without creating a server."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.api.call import Call
from jetbridge.api.compute.request_assembly import alias_requests, assemble, host_needs
from jetbridge.api.compute.server_firmware import has_new_efi_loader, prefers_uefi
from jetbridge.extra_specs.image_needs import needed_properties
from jetbridge.model.flavor import Flavor
from jetbridge.model.image import Image
from jetbridge.model.request_spec import RequestSpec


def request_for(call: Call, flavor: Flavor, image: Image | None = None) -> RequestSpec:
    """Return the request of a server without NICs. Raises the errors of ``POST /servers`` for invalid extra specs.

    Without an image, it assumes one that has the properties that the flavor needs.
    """
    services, properties = call.services, image.properties if image else needed_properties(flavor)
    requests = alias_requests(call, flavor, properties)
    base = RequestSpec(
        instance_uuid=services.new_id(),
        project_id=call.context.project,
        flavor=flavor,
        image_ref=image.id if image else None,
        image_properties=properties,
    )
    spec = assemble(call, base, requests, host_needs(call, flavor, properties, nics=()), nics=())
    has_loader = image is not None and has_new_efi_loader(services, image)
    return replace(spec, prefers_uefi=has_loader and prefers_uefi(services, spec))
