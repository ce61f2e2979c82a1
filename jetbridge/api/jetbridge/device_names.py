"""Names the device models that a request can get from the fleet, such as "Tesla T4" or "NVIDIA A40-12Q"."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import NamedTuple

from jetbridge.db import kinds, quota_usage
from jetbridge.db.connection import Connection
from jetbridge.formats.pci_ids import product_name
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.request import PciRequest
from jetbridge.placement.groups import groups_of
from jetbridge.quota import demand

MAX_NAMES = 3


class Cards(NamedTuple):
    """What a request can get. ``ids`` has the vendor and product of whole cards. ``vendors`` is empty unless all are known."""

    ids: list[tuple[str, str]]
    vendors: list[str]
    has_vgpu: bool


@dataclass(frozen=True)
class DeviceNames:
    pools: demand.Kinds
    models: frozenset[kinds.DeviceModel]

    @classmethod
    def read(cls, conn: Connection) -> DeviceNames:
        return cls(quota_usage.device_kinds(conn), frozenset(m for kind in kinds.KINDS for m in kind.models(conn)))

    def among(self, names: Collection[str]) -> DeviceNames:
        """Keep only the models with these names, such as those of one host."""
        pools = [each for each in self.pools if product_name(each.vendor_id, each.product_id) in names]
        return DeviceNames(pools, frozenset(each for each in self.models if each.name in names))

    def by_class(self) -> dict[str, set[str]]:
        """Return the models that count against each resource class."""
        names: dict[str, set[str]] = {}
        for model in self.models:
            names.setdefault(model.resource_class, set()).add(model.name)
        for pool in self.pools:
            for resource_class in demand.device_classes(pool.resource_class, pool.vendor_id, pool.product_id):
                names.setdefault(resource_class, set()).add(product_name(pool.vendor_id, pool.product_id))
        return names

    def of_spec(self, spec: RequestSpec) -> dict[str, int]:
        """Count the devices of a request by model."""
        devices: Counter[str] = Counter()
        for request in spec.pci_requests:
            devices[self.of_alias(request, spec.groups)] += request.count
        of_aliases = [group for request in spec.pci_requests for group in groups_of(request, spec.groups)]
        return dict(devices + self.of_groups(group for group in spec.groups if group not in of_aliases))

    def gpus_of(self, spec: RequestSpec, gpu_ids: Collection[tuple[str, str]]) -> dict[str, int]:
        """Like ``of_spec``, but count only the GPUs, vGPUs and accelerators that the fleet has."""
        gpus: Counter[str] = Counter()
        for request in spec.pci_requests:
            if any(pool.kind[:2] in gpu_ids for pool in demand.candidates(request, self.pools, spec.groups)):
                gpus[self.of_alias(request, spec.groups)] += request.count
        offered = {each.resource_class for each in self.models}
        return dict(gpus + self.of_groups(group for group in spec.groups if offered & group.resources.keys()))

    def cards_of(self, spec: RequestSpec, gpu_ids: Collection[tuple[str, str]]) -> Cards:
        pools = (pool for request in spec.pci_requests for pool in demand.candidates(request, self.pools, spec.groups))
        of_aliases = {(pool.vendor_id, pool.product_id) for pool in pools if pool.kind[:2] in gpu_ids}
        classes = demand.of_groups(spec).keys()
        models = [
            model
            for group in spec.groups
            for resource_class in group.resources.keys() & classes
            for model in self.serving(group, resource_class)
        ]
        ids = sorted(of_aliases.union(each.ids for each in models if each.ids))
        has_vgpu = any(each.ids is None for each in models)
        all_known = not has_vgpu and classes <= {each.resource_class for each in models}
        return Cards(ids, sorted({vendor for vendor, _ in ids}) if all_known else [], has_vgpu)

    def of_alias(self, request: PciRequest, groups: Iterable[RequestGroup] = ()) -> str:
        """Name the fleet's matching products, or else the products that the alias lists, or else the alias."""
        ids = [(pool.vendor_id, pool.product_id) for pool in demand.candidates(request, self.pools, groups)] or [
            (vendor.lower(), product.lower())
            for each in request.spec
            if (vendor := each.get("vendor_id")) and (product := each.get("product_id"))
        ]
        return _join_with_or(product_name(*each) for each in ids) or request.alias_name or "SR-IOV port"

    def of_groups(self, groups: Iterable[RequestGroup]) -> Counter[str]:
        """Count resources by model. A class that no host reports, as with an external Cyborg, keeps its name."""
        devices: Counter[str] = Counter()
        for group in groups:
            for resource_class, amount in group.resources.items():
                names = (each.name for each in self.serving(group, resource_class))
                devices[_join_with_or(names) or resource_class] += amount
        return devices

    def serving(self, group: RequestGroup, resource_class: str) -> list[kinds.DeviceModel]:
        """Return the models that the group can get for one of its resource classes."""
        offered = [each for each in self.models if each.resource_class == resource_class]
        # The database lacks the traits that operators set in Placement, so those cannot narrow the choice.
        required = {trait for trait in group.required if any(trait in each.traits for each in offered)}
        return [each for each in offered if required <= each.traits and not group.forbidden & each.traits]


def _join_with_or(names: Iterable[str]) -> str:
    found = sorted(set(names))
    return " or ".join(found if len(found) <= MAX_NAMES else [*found[: MAX_NAMES - 1], "another model"])
