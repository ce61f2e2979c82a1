"""The amounts that a request counts against a quota. Pure.

A PCI device counts under the class made of its ids, and also under the ``resource_class`` of its device_spec. Until a
device is chosen, a request counts under every class that it could get. No alias can therefore avoid a limit.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace

from jetbridge.errors import Invalid
from jetbridge.model.flavor import Flavor
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.eligible import could_serve
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import Alias, PciRequest
from jetbridge.pci.resource_class import resource_class_name
from jetbridge.placement.groups import groups_of, pci_groups
from jetbridge.quota.resources import CORES, INSTANCES, RAM

Kinds = Sequence[Pool]
"""One pool for each kind of PCI device in the fleet, without its location."""

_LOCATION_KEYS = frozenset({"numa_node", "address", "parent_ifname"})


def device_classes(resource_class: str | None, vendor_id: str, product_id: str) -> set[str]:
    return {resource_class_name(name, vendor_id, product_id) for name in (None, resource_class)}


def of_flavor(flavor: Flavor) -> Counter[str]:
    return Counter({INSTANCES: 1, CORES: flavor.vcpus, RAM: flavor.memory_mb})


def of_groups(spec: RequestSpec) -> Counter[str]:
    """Count vGPUs, accelerators and other Placement resources, but not the devices of aliases."""
    alias_group_ids = {group.requester_id for request in spec.pci_requests for group in groups_of(request, spec.groups)}
    return sum(
        (Counter(group.resources) for group in spec.groups if group.requester_id not in alias_group_ids), Counter()
    )


def devices_without_ports(spec: RequestSpec) -> int:
    return sum(each.count for each in spec.pci_requests if not each.from_port) + of_groups(spec).total()


def of_pci(request: PciRequest, kinds: Kinds, groups: Iterable[RequestGroup] = ()) -> Counter[str]:
    groups = tuple(groups)
    classes = _placement_classes(request, groups) | _named_classes(request)
    for kind in candidates(request, kinds, groups):
        classes |= device_classes(kind.resource_class, kind.vendor_id, kind.product_id)
    return Counter(dict.fromkeys(classes, request.count))


def of_server(spec: RequestSpec, kinds: Kinds) -> Counter[str]:
    devices = (of_pci(request, kinds, spec.groups) for request in spec.pci_requests)
    return sum(devices, of_flavor(spec.flavor) + of_groups(spec))


def class_of_alias(alias: Alias, *, pci_in_placement: bool) -> str:
    """Return the one resource class of an alias. Raises ``Invalid`` if it has several."""
    request = PciRequest(alias.name, 1, alias.properties, alias.name)
    classes = _placement_classes(request, pci_groups([request])) if pci_in_placement else _named_classes(request)
    if len(classes) > 1:
        raise Invalid(f"Alias {alias.name} matches {' and '.join(sorted(classes))}. Set a limit for each class.")
    return classes.pop()


def _placement_classes(request: PciRequest, groups: Iterable[RequestGroup]) -> set[str]:
    return {name for group in groups_of(request, groups) for name in group.resources}


def _named_classes(request: PciRequest) -> set[str]:
    ids = [(properties.get("vendor_id"), properties.get("product_id")) for properties in request.spec]
    return {resource_class_name(None, vendor, product) for vendor, product in ids if vendor and product}


def candidates(request: PciRequest, kinds: Kinds, groups: Iterable[RequestGroup]) -> list[Pool]:
    """Return the kinds of device that could serve the request on some host."""
    in_placement = _placement_classes(request, groups)
    anywhere = tuple({key: value for key, value in each.items() if key not in _LOCATION_KEYS} for each in request.spec)
    return [
        kind
        for kind in kinds
        if could_serve(kind, replace(request, spec=anywhere))
        and (not in_placement or resource_class_name(kind.resource_class, *kind.kind[:2]) in in_placement)
    ]
