"""Filters that compare a flavor's ``capabilities:`` keys and an image's properties with the hypervisor."""

from __future__ import annotations

import json
from collections.abc import Callable, Hashable, Mapping
from functools import lru_cache
from operator import attrgetter
from typing import Any

from jetbridge.model.host_state import HostState
from jetbridge.model.machine_type import ARCHITECTURES, family_of
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import Reason
from jetbridge.scheduler.filters.conditions import satisfies
from jetbridge.scheduler.filters.subset import ProfileFilter, Refusals
from jetbridge.scheduler.fleet import Fleet

SCOPE = "capabilities:"


@lru_cache(maxsize=256)
def _cpu_info(text: str | None) -> Mapping[str, Any]:
    return dict(json.loads(text or "{}"))


_HYPERVISOR_CAPABILITIES: Mapping[str, Callable[[HostState], object]] = {
    "cpu_info": lambda host: _cpu_info(host.hypervisor.cpu_info),
    "hypervisor_type": attrgetter("hypervisor.type"),
    "hypervisor_version": attrgetter("hypervisor.version"),
}
_PER_HOST_CAPABILITIES: Mapping[str, Callable[[HostState], object]] = {
    "host": attrgetter("host"),
    "nodename": attrgetter("hypervisor_hostname"),
    "hypervisor_hostname": attrgetter("hypervisor_hostname"),
    "vcpus_total": attrgetter("vcpus"),
    "vcpus_used": attrgetter("vcpus_used"),
    "total_usable_ram_mb": attrgetter("memory_mb"),
    "total_usable_disk_gb": attrgetter("disk_gb"),
    "free_ram_mb": lambda host: host.memory_mb - host.reserved_memory_mb - host.memory_mb_used,
    "free_disk_mb": lambda host: 1024 * (host.disk_gb - host.reserved_disk_gb - host.disk_gb_used),
    "num_instances": attrgetter("running_servers"),
    "num_io_ops": attrgetter("io_ops"),
}
CAPABILITIES = {**_HYPERVISOR_CAPABILITIES, **_PER_HOST_CAPABILITIES}


class ComputeCapabilitiesFilter(ProfileFilter):
    """Matches the flavor's ``capabilities:`` keys. With ``unscoped``, a bare capability name counts too."""

    def __init__(self, *, unscoped: bool = True) -> None:
        super().__init__()
        self._unscoped = unscoped

    def request_inputs(self, spec: RequestSpec) -> tuple[tuple[str, str], ...]:
        return tuple(
            (key.removeprefix(SCOPE), condition)
            for key, condition in spec.flavor.extra_specs.items()
            if key.startswith(SCOPE) or (self._unscoped and key in CAPABILITIES)
        )

    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        if any(path in _PER_HOST_CAPABILITIES for path, _ in self.request_inputs(spec)):
            return self.check_groups(fleet, spec, (1 << place for place in range(len(fleet))))
        return super().refusals(fleet, spec)

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        for path, condition in self.request_inputs(spec):
            name, *parts = path.split(":")
            value = CAPABILITIES[name](state) if name in CAPABILITIES else None
            for part in parts:
                value = value.get(part) if isinstance(value, dict) else None
            if value is None:
                return Reason("capability", f"the host does not report {SCOPE}{path}", hint="correct the flavor's key")
            if not satisfies(str(value), condition):
                actual = (
                    f"its {path} is {value}"
                    if name in _HYPERVISOR_CAPABILITIES and isinstance(value, str | int)
                    else None
                )
                return Reason("capability", f"the host does not match {SCOPE}{path}={condition}", hint=actual)
        return None


_OLD_NAMES = {
    "hw_architecture": "architecture",
    "img_hv_type": "hypervisor_type",
    "hw_vm_mode": "vm_mode",
    "img_hv_requested_version": "hypervisor_version_requires",
}
_SYNONYMS = {"amd64": "x86_64", "arm64": "aarch64", "i386": "i686", "i486": "i686", "i586": "i686", "hv": "hvm"}


def _image_requirements(spec: RequestSpec) -> dict[str, str]:
    given = spec.image_properties
    return {name: value for name, old in _OLD_NAMES.items() if (value := given.get(name) or given.get(old))}


class ImagePropertiesFilter(ProfileFilter):
    """Requires the image's architecture and machine, hypervisor type and version, and VM mode. No CPU is emulated."""

    def request_inputs(self, spec: RequestSpec) -> Hashable:
        return tuple(_image_requirements(spec).items()), _machine_type(spec)

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        required = _image_requirements(spec)
        arch = _cpu_info(state.hypervisor.cpu_info).get("arch") or "x86_64"
        supported = {
            "hw_architecture": (arch, "i686") if arch == "x86_64" else (arch,),
            "img_hv_type": ("qemu", "kvm"),
            "hw_vm_mode": ("hvm",),
        }
        for name, values in supported.items():
            value = required.get(name, "").lower()
            if value and _SYNONYMS.get(value, value) not in values:
                text = f"the image needs {name}={required[name]}, and the host supports {' and '.join(values)}"
                return Reason("image.properties", text, hint="use another image, or correct its property")
        version = required.get("img_hv_requested_version")
        return _machine_refusal(arch, *_machine_type(spec)) or _version_refusal(state.hypervisor.version, version)


def _machine_type(spec: RequestSpec) -> tuple[str, str]:
    """Return the setting that names the machine type, and its value."""
    if machine := spec.image_properties.get("hw_machine_type", "").strip():
        return "the image's hw_machine_type", machine
    return "the flavor's hw:machine_type", spec.flavor.extra_specs.get("hw:machine_type", "").strip()


def _machine_refusal(arch: str, setting: str, machine: str) -> Reason | None:
    needed = ARCHITECTURES.get(family_of(machine), arch)
    if arch.startswith(needed):
        return None
    text = f"{setting}={machine} is for {needed}, and the host is {arch}"
    return Reason("image.properties", text, hint=f"use an image and a flavor for {arch}")


def _version_refusal(version: int, condition: str | None) -> Reason | None:
    if not version or not condition:
        return None
    from oslo_utils import versionutils

    actual = versionutils.convert_version_to_str(version)
    try:
        if versionutils.VersionPredicate(condition).satisfied_by(actual):
            return None
    except ValueError:
        text = f"the image's img_hv_requested_version={condition} is invalid"
        return Reason("image.properties", text, hint="write a condition such as >=8.0")
    return Reason("image.properties", f"the image needs hypervisor version {condition}, and the host has {actual}")
