"""Rebuild the Placement request that Nova's scheduler makes, which Nova does not store. Pure."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.placement.groups import OWNERS, SIZES, flavor_groups, pci_groups
from jetbridge.placement.host_traits import ACCELERATORS, SOCKET_POLICY, image_traits
from jetbridge.placement.host_tree import server_resources

DISABLED = "COMPUTE_STATUS_DISABLED"
HYPERTHREADING = "HW_CPU_HYPERTHREADING"

_IMPLIED_TRAITS = {
    ("hw:pci_numa_affinity_policy", "socket"): SOCKET_POLICY,
    ("hw:cpu_thread_policy", "require"): HYPERTHREADING,
    ("hw:maxphysaddr_mode", "passthrough"): "COMPUTE_ADDRESS_SPACE_PASSTHROUGH",
    ("hw:maxphysaddr_mode", "emulate"): "COMPUTE_ADDRESS_SPACE_EMULATED",
    ("hw:tpm_version", "1.2"): "COMPUTE_SECURITY_TPM_1_2",
    ("hw:tpm_version", "2.0"): "COMPUTE_SECURITY_TPM_2_0",
    ("os:secure_boot", "required"): "COMPUTE_SECURITY_UEFI_SECURE_BOOT",
}


def requested(spec: RequestSpec, key: str) -> str | None:
    """Return an extra spec, or else the image property of the same name."""
    return spec.flavor.extra_specs.get(key) or spec.image_properties.get(key.replace(":", "_"))


def nova_groups(spec: RequestSpec, *, pci_in_placement: bool, image_format: str | None) -> tuple[RequestGroup, ...]:
    """Return the unsuffixed group, with CPUs, memory and disk, followed by the suffixed groups."""
    extra_specs = spec.flavor.extra_specs
    groups = flavor_groups({key: value for key, value in extra_specs.items() if not _is_skipped_key(key)})
    flavor_unsuffixed = next((group for group in groups if not group.suffixed), RequestGroup(""))
    resources = {**server_resources(spec.flavor, spec.numa_topology), **flavor_unsuffixed.resources}
    if spec.numa_topology and spec.numa_topology.emulator_isolate and "PCPU" in resources:
        resources["PCPU"] += 1
    resources |= {name: int(text) for name in SIZES if (text := extra_specs.get(f"resources:{name}", "")).isdecimal()}
    required = {trait for (key, value), trait in _IMPLIED_TRAITS.items() if requested(spec, key) == value}
    if "accel:device_profile" in extra_specs:
        required.add(ACCELERATORS)
    if image_format:
        required.add(f"COMPUTE_IMAGE_TYPE_{image_format.upper()}")
    forbidden = {DISABLED, HYPERTHREADING} if requested(spec, "hw:cpu_thread_policy") == "isolate" else {DISABLED}
    unsuffixed = RequestGroup(
        "",
        {name: amount for name, amount in resources.items() if amount},
        flavor_unsuffixed.required | required | image_traits(spec.image_properties),
        flavor_unsuffixed.forbidden | forbidden,
    )
    device_groups = pci_groups(spec.pci_requests) if pci_in_placement else ()
    return (
        unsuffixed,
        *(group for group in groups if group.suffixed),
        *(replace(group, required=group.required - OWNERS) for group in device_groups),
    )


def without_pinning(group: RequestGroup) -> RequestGroup:
    """Return Nova's fallback query for a pinned guest, which asks for VCPU instead of PCPU."""
    resources = dict(group.resources)
    resources["VCPU"] = resources.get("VCPU", 0) + resources.pop("PCPU")
    return RequestGroup("", resources, group.required - {HYPERTHREADING}, group.forbidden - {HYPERTHREADING})


def _is_skipped_key(key: str) -> bool:
    """``member_of`` keys are Jetbridge's own, and the sizes are counted separately."""
    return key.startswith("member_of") or key.partition(":")[2] in SIZES
