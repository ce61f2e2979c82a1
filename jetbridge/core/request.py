"""Turns a flavor into the service's scheduling request, and refuses the keys that only the service can honour."""

from __future__ import annotations

from dataclasses import replace
from uuid import uuid4

from jetbridge.core.values import Flavor
from jetbridge.errors import Invalid, NotSupported
from jetbridge.extra_specs.resolve import guest_settings
from jetbridge.extra_specs.table import KEYS, flavor_key
from jetbridge.model.flavor import Flavor as StoredFlavor
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.request import guest_topology
from jetbridge.pci.flavor import ALIAS_KEY, flavor_policy, requests_from_flavor
from jetbridge.pci.parsing import nearest
from jetbridge.pci.request import AliasTable, PciRequest

_NEEDS_OF_KEYS = {
    "accel:": "the accelerator service",
    "trait": "Placement",
    "member_of": "Placement",
    "resources": "Placement",  # a numbered group
    "aggregate_instance_extra_specs:": "the scheduler",
    "capabilities:": "the scheduler",
}
"""The prefixes of the keys that choose hosts or devices by facts which the library does not have."""


def new_id() -> str:
    return str(uuid4())


def request_of(flavor: Flavor, aliases: AliasTable) -> RequestSpec:
    """Return the request of a server without an image, a disk or NICs. Raises ``Invalid``."""
    from jetbridge.placement.groups import flavor_groups  # loads OpenStack's lists of classes and traits

    if not isinstance(flavor, Flavor):
        raise Invalid(f"Invalid flavor={flavor!r}: pass a jetbridge.core.Flavor.")
    specs = dict(flavor.extra_specs)
    for key, value in specs.items():
        _check_key(key, value)
    stored = StoredFlavor(0, "", "", flavor.vcpus, flavor.memory_mb, root_gb=0, extra_specs=specs)
    # First, because it limits the vCPUs that the next check lists.
    topology = guest_topology(flavor.vcpus, flavor.memory_mb, specs, {})
    # These two refuse the values that a boot would refuse.
    guest_settings(stored, {})
    flavor_policy(specs, {})
    spec = RequestSpec(new_id(), project_id="", flavor=stored, image_ref=None, groups=flavor_groups(specs))
    requests = requests_from_flavor(specs, {}, aliases, new_id)
    for request in requests:
        _check_alias(request)
    return replace(spec, pci_requests=requests, numa_topology=topology)


def _check_key(key: str, value: str) -> None:
    # The service stores unknown keys for operators' filters. Here, one could only be a mistake that goes unnoticed.
    if flavor_key(key) is None:
        near = nearest(key, (spelling for known in KEYS for spelling in known.flavor), cutoff=0.75)
        fix = f"did you mean {near}?" if near else "remove it."
        raise Invalid(f"Extra spec {key}={value} is not known: {fix}")
    if key.startswith("resources:"):
        return
    for prefix, component in _NEEDS_OF_KEYS.items():
        if key.startswith(prefix):
            raise NotSupported(
                reason=f"extra spec {key}={value} needs {component}, which the library lacks. Remove it, and ask for"
                f" devices with {ALIAS_KEY} or resources:VGPU"
            )


def _check_alias(request: PciRequest) -> None:
    for properties in request.spec:
        for name in ("resource_class", "traits"):
            if name in properties:
                raise NotSupported(
                    reason=f"{name}={properties[name]} of alias {request.alias_name} needs Placement, which the library"
                    " lacks. Use an alias with only vendor_id and product_id"
                )
