"""Find the smallest single change that makes a refused request fit, by trying each change with the scheduler's rules."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from jetbridge.errors import JetbridgeError
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.request import guest_topology
from jetbridge.pci.alias import DEVICE_TYPES, how_to_ask_for
from jetbridge.pci.flavor import ALIAS_KEY, IMAGE_POLICY_KEY, POLICY_KEY
from jetbridge.pci.request import NumaPolicy, PciRequest
from jetbridge.placement.groups import flavor_groups, groups_of
from jetbridge.placement.host_traits import with_host_traits
from jetbridge.sentences.message import for_admins

Fits = Callable[[RequestSpec, Sequence[HostState]], bool]

_CONSTRAINTS = ("hw:", "trait", "member_of", "group_policy", "aggregate_instance_extra_specs:", "capabilities:")
_SIZES = (("vcpus", 1, "vCPUs"), ("memory_mb", 1024, "MiB of memory"), ("root_gb", 1, "GiB of disk"))
"""Field of the flavor, the step in which it is reduced, and its unit."""


def smallest_change(spec: RequestSpec, hosts: Sequence[HostState], fits: Fits) -> str | None:
    """Describe a change with which one server fits on ``hosts``. Changes that keep the server's size come first."""

    def helps(changed: RequestSpec | None) -> bool:
        return changed is not None and fits(changed, hosts)

    def largest(amounts: range, change: Callable[[int], RequestSpec | None]) -> int | None:
        if not amounts or not helps(change(amounts[0])):
            return None
        return amounts[bisect_left(amounts, True, lo=1, key=lambda amount: not helps(change(amount))) - 1]

    if fits(spec, [replace(host, enabled=True) for host in hosts if not host.enabled]):
        return for_admins(
            "enable a disabled host: openstack compute service set --enable HOST nova-compute",
            "ask an administrator to enable a disabled host",
        )
    if fits(spec, [replace(host, alive=True) for host in hosts if not host.alive]):
        return "start the compute service of a host that is down"
    for text, changed in _relaxations(spec):
        if helps(changed):
            return text
    for before, after, amounts, change in _reductions(spec):
        if (amount := largest(amounts, change)) is not None:
            return f"{before}{amount}{after}"
    return None


def _relaxations(spec: RequestSpec) -> Iterator[tuple[str, RequestSpec | None]]:
    if spec.numa_topology and spec.pci_requests:
        policies = tuple(replace(request, numa_policy=NumaPolicy.PREFERRED) for request in spec.pci_requests)
        image = f", and remove {IMAGE_POLICY_KEY} from the image" if IMAGE_POLICY_KEY in spec.image_properties else ""
        yield f"set {POLICY_KEY}=preferred in the flavor{image}", replace(spec, pci_requests=policies)
    for request in spec.pci_requests:
        for kind in DEVICE_TYPES:
            if request.spec[0].get("dev_type") != kind:
                typed = tuple({**wanted, "dev_type": kind} for wanted in request.spec)
                yield (
                    how_to_ask_for(kind, request.alias_name, f"alias {request.alias_name}"),
                    _with_request(spec, request, spec=typed),
                )
    if spec.availability_zone:
        yield "use another availability zone", replace(spec, availability_zone=None)
    for key in spec.flavor.extra_specs:
        if key.startswith(_CONSTRAINTS):
            others = {name: value for name, value in spec.flavor.extra_specs.items() if name != key}
            yield f"remove {key} from the flavor", _with_flavor(spec, extra_specs=others)


def _reductions(spec: RequestSpec) -> Iterator[tuple[str, str, range, Callable[[int], RequestSpec | None]]]:
    """Yield the possible reductions: the text before and after the amount, the amounts in ascending order, and a
    function that applies one.
    """

    def with_count(request: PciRequest, count: int) -> RequestSpec:
        return _with_request(spec, request, count=count)

    def with_amount(key: str, amount: int) -> RequestSpec | None:
        return _with_flavor(spec, extra_specs={**spec.flavor.extra_specs, key: str(amount)})

    def with_size(name: str, amount: int) -> RequestSpec | None:
        return _with_flavor(spec, **{name: amount})

    for request in spec.pci_requests:
        yield (
            f"request {request.alias_name}:",
            f" in {ALIAS_KEY}",
            range(1, request.count),
            partial(with_count, request),
        )
    for key, value in spec.flavor.extra_specs.items():
        if key.startswith("resources") and value.isdecimal():
            yield f"set {key}=", " in the flavor", range(1, int(value)), partial(with_amount, key)
    for name, step, unit in _SIZES:
        step *= len(spec.numa_topology.cells) if spec.numa_topology else 1
        yield "use a flavor with ", f" {unit}", range(step, getattr(spec.flavor, name), step), partial(with_size, name)


def _with_request(spec: RequestSpec, request: PciRequest, /, **changes: Any) -> RequestSpec:
    changed = replace(request, **changes)
    dropped = {group.requester_id for group in groups_of(request, spec.groups)[changed.count :]}
    return replace(
        spec,
        pci_requests=tuple(changed if each is request else each for each in spec.pci_requests),
        groups=tuple(group for group in spec.groups if group.requester_id not in dropped),
    )


def _with_flavor(spec: RequestSpec, **changes: Any) -> RequestSpec | None:
    """Rebuild the parts of the request that follow from the flavor. Return None if the new flavor is invalid."""
    flavor = replace(spec.flavor, **changes)
    old = {
        "": frozenset[str](),
        **{group.requester_id: group.required for group in flavor_groups(spec.flavor.extra_specs)},
    }
    implied = frozenset(trait for group in spec.groups if not group.suffixed for trait in group.required - old[""])
    kept = (group for group in spec.groups if group.requester_id not in old)
    try:
        topology = guest_topology(flavor.vcpus, flavor.memory_mb, flavor.extra_specs, spec.image_properties)
        groups = with_host_traits((*flavor_groups(flavor.extra_specs), *kept), implied)
    except JetbridgeError:
        return None
    return replace(spec, flavor=flavor, numa_topology=topology, groups=groups)
