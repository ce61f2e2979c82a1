"""Builds Placement request groups from flavor extra specs and device requests. Pure.

The keys are those of the Compute API (Nova Administration Guide, Configure scheduling, and Placement API, granular resource requests).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from jetbridge.errors import Invalid
from jetbridge.model.request_group import OWNER_TRAIT, RequestGroup
from jetbridge.pci.request import PciRequest, ProviderChoice
from jetbridge.placement.names import is_resource_class, is_trait, resource_class_name, trait_names

GROUP_POLICY = "group_policy"
ISOLATE = "isolate"
GROUP_POLICIES = ("none", ISOLATE)

SIZES = frozenset({"VCPU", "PCPU", "MEMORY_MB", "DISK_GB"})
"""The classes of the root provider. Their amounts come from the flavor's fields, not from extra specs."""

ACCELERATOR_TRAIT = "OWNER_CYBORG"
"""The owner trait of the accelerator service's providers."""

OWNERS = frozenset({OWNER_TRAIT, ACCELERATOR_TRAIT})

NO_PROVIDER = "no provider"

MAX_AMOUNT = 2**31 - 1
"""Placement stores amounts as 32-bit integers."""

GROUP_KINDS = ("resources", "trait", "member_of")

MAX_SUFFIX_LENGTH = 64
"""Placement's limit on the length of a group suffix (Placement API, granular resource requests)."""

_KEY = re.compile(rf"({'|'.join(GROUP_KINDS)})([a-zA-Z0-9_-]+)?:(.*)", re.DOTALL)
_UUID = re.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


@dataclass
class _Draft:
    resources: dict[str, int] = field(default_factory=dict)
    required: set[str] = field(default_factory=set)
    forbidden: set[str] = field(default_factory=set)
    member_of: set[str] = field(default_factory=set)
    outside_of: set[str] = field(default_factory=set)
    first_key: str = ""


def flavor_groups(extra_specs: Mapping[str, str]) -> tuple[RequestGroup, ...]:
    """Build groups from ``resources[SUFFIX]:CLASS``, ``trait[SUFFIX]:TRAIT`` and ``member_of[SUFFIX]:AGGREGATE``.

    They are sorted by suffix, the unsuffixed group first. Amounts of 0 are ignored. The unsuffixed group may have only
    traits and aggregates, which then apply to the host. Raises ``Invalid`` naming the key, its value and the fix.
    """
    drafts: dict[str, _Draft] = {}
    for key, value in extra_specs.items():
        check_group_key(key, value)
        match = _KEY.fullmatch(key)
        if match is None:
            continue
        kind, suffix, name = match[1], match[2] or "", match[3]
        draft = drafts.setdefault(suffix, _Draft(first_key=key))
        if kind == "trait":
            (draft.required if value == "required" else draft.forbidden).add(name)
        elif kind == "member_of":
            (draft.member_of if value == "required" else draft.outside_of).add(name)
        elif int(value) > 0 and name not in SIZES:
            draft.resources[name] = int(value)
    groups = [_group(suffix, drafts[suffix]) for suffix in sorted(drafts)]
    return tuple(group for group in groups if group != RequestGroup(group.requester_id))


def is_group_key(key: str) -> bool:
    """Return whether the key belongs to a request group. ``group_policy`` does not."""
    return _KEY.fullmatch(key) is not None


def check_group_key(key: str, value: str) -> None:
    """Validate one group key or ``group_policy``. Other keys pass. Raises ``Invalid``."""
    if key == GROUP_POLICY and value not in GROUP_POLICIES:
        raise Invalid(f"Invalid value {value!r} for extra spec {key}: write {' or '.join(GROUP_POLICIES)}.")
    match = _KEY.fullmatch(key)
    if match is None:
        return
    kind, suffix, name = match[1], match[2] or "", match[3]
    if len(suffix) > MAX_SUFFIX_LENGTH:
        raise Invalid(
            f"Extra spec {key}: the suffix of {kind} has {len(suffix)} characters: write at most {MAX_SUFFIX_LENGTH}"
            f" between {kind} and the colon."
        )
    if kind in ("trait", "member_of"):
        if kind == "trait" and not is_trait(name):
            raise Invalid(
                f"Extra spec {key}: {name!r} is not a trait: use a standard one (`openstack trait list`), or CUSTOM_"
                " followed by A to Z, 0 to 9 and underscores."
            )
        if kind == "member_of" and _UUID.fullmatch(name) is None:
            raise Invalid(
                f"Extra spec {key}: {name!r} is not an aggregate: write its UUID in lower case, as `openstack"
                " resource provider aggregate list` shows it."
            )
        if value not in ("required", "forbidden"):
            raise Invalid(f"Invalid value {value!r} for extra spec {key}: write required or forbidden.")
        return
    if not is_resource_class(name):
        raise Invalid(
            f"Extra spec {key}: {name!r} is not a resource class: use a standard one such as VGPU (`openstack"
            " resource class list`), or CUSTOM_ followed by A to Z, 0 to 9 and underscores."
        )
    if re.fullmatch("[0-9]{1,10}", value) is None or int(value) > MAX_AMOUNT:
        raise Invalid(f"Invalid value {value!r} for extra spec {key}: write a whole number, such as 1.")
    if name in SIZES and suffix and int(value):
        raise Invalid(
            f"Extra spec {key}={value}: {name} is counted by the flavor's own vcpus, ram and disk, on the host"
            " itself: remove the key."
        )


def without_accelerators(group: RequestGroup) -> RequestGroup:
    """Forbid the accelerator service's providers, whose devices reach a guest only through ARQs.

    A group that already names an owner trait, as those of aliases and device profiles do, is unchanged.
    """
    if OWNERS & (group.required | group.forbidden):
        return group
    return replace(group, forbidden=group.forbidden | {ACCELERATOR_TRAIT})


def isolated(extra_specs: Mapping[str, str]) -> bool:
    """Return whether suffixed groups must use different providers. Without ``group_policy`` they may share one."""
    return extra_specs.get(GROUP_POLICY) == ISOLATE


def pci_groups(requests: Iterable[PciRequest]) -> tuple[RequestGroup, ...]:
    """Build one group per device of each alias request, in order. Ports are not tracked in Placement.

    The PCI fit checks what Placement cannot: the device type, the NUMA policy and private tags.
    """
    return tuple(
        RequestGroup(
            requester_id=f"{request.request_id}-{index}",
            resources={
                resource_class_name(
                    request.spec[0].get("resource_class"),
                    request.spec[0].get("vendor_id"),
                    request.spec[0].get("product_id"),
                ): 1
            },
            required=trait_names(request.spec[0].get("traits")) | {OWNER_TRAIT},
        )
        for request in requests
        if not request.from_port
        for index in range(request.count)
    )


def groups_of(request: PciRequest, groups: Iterable[RequestGroup]) -> tuple[RequestGroup, ...]:
    """Return the groups of a request's devices, in order. A request outside Placement has none."""
    known = {group.requester_id: group for group in groups}
    names = (f"{request.request_id}-{index}" for index in range(request.count))
    return tuple(known[name] for name in names if name in known)


def provider_choice(
    requests: Iterable[PciRequest], groups: Sequence[RequestGroup], chosen: Mapping[str, Sequence[str]]
) -> ProviderChoice | None:
    """Convert the providers chosen by requester id into the claim's constraints, or None if no request uses Placement.

    A group without a provider gets ``NO_PROVIDER``, so that the claim fails instead of taking another device.
    """
    by_request = {
        request.request_id: tuple(
            provider for group in matching for provider in chosen.get(group.requester_id, (NO_PROVIDER,))
        )
        for request in requests
        if (matching := groups_of(request, groups))
    }
    return ProviderChoice(by_request) if by_request else None


def _group(suffix: str, draft: _Draft) -> RequestGroup:
    both = draft.required & draft.forbidden
    if both:
        raise Invalid(f"Extra specs trait{suffix}: {', '.join(sorted(both))} can't be required and forbidden.")
    group = RequestGroup(
        suffix,
        draft.resources,
        frozenset(draft.required),
        frozenset(draft.forbidden),
        frozenset(draft.member_of),
        frozenset(draft.outside_of),
    )
    if suffix and not draft.resources and group != RequestGroup(suffix):
        kind = draft.first_key.partition(":")[0].removesuffix(suffix)
        raise Invalid(
            f"Extra spec {draft.first_key}: there is no resources{suffix}: key for this group: add one, or write"
            f" {kind}: without a suffix to apply it to the host."
        )
    return group
