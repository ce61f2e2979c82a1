"""Rewrites an image's properties into those that a new server gets, as Nova reads them.

Images outlive flavors and come from other clouds, so a property that has no effect in Nova is dropped, not refused.
"""

from __future__ import annotations

from collections.abc import Mapping

from jetbridge.extra_specs.key import BOOLEAN
from jetbridge.extra_specs.table import VIDEO_WITH_RAM, image_key
from jetbridge.model.flavor import Flavor
from jetbridge.model.machine_type import family_of

BOOT_PROPERTIES = frozenset(
    ("hw_machine_type", "hw_firmware_type", "os_secure_boot", "hw_disk_bus", "hw_tpm_version", "hw_tpm_model")
)
"""An installed system may not boot without these."""

_VMWARE_NAMES = {
    "hw_scsi_model": {"lsilogicsas": "lsisas1068", "paravirtual": "vmpvscsi"},
    "hw_vif_model": {
        "virtuale1000": "e1000",
        "virtuale1000e": "e1000e",
        "virtualpcnet32": "pcnet",
        "virtualvmxnet3": "vmxnet3",
    },
}


def effective_properties(flavor: Flavor, written: Mapping[str, str]) -> dict[str, str]:
    """Return the properties to store with a server. The result is a fixed point, so snapshots can inherit it."""
    properties = _current_spellings(written)
    specs = flavor.extra_specs

    def image_or_flavor(name: str) -> str:
        return (properties.get(name.replace(":", "_")) or specs.get(name, "")).strip()

    needs_q35 = image_or_flavor("hw:viommu_model") or image_or_flavor("os:secure_boot") == "required"
    if "ide" in (image_or_flavor("hw_disk_bus"), image_or_flavor("hw_cdrom_bus")) and not (
        image_or_flavor("hw:machine_type") or needs_q35
    ):
        properties["hw_machine_type"] = "pc"  # Nova's default, and the only machine with IDE
    has_ide = family_of(image_or_flavor("hw:machine_type")) == "pc"
    unused = {
        # Nova boots with these until the guest needs a CD-ROM drive. Here the drive gets a bus that exists.
        "hw_cdrom_bus": image_or_flavor("hw_cdrom_bus") == "virtio"
        or (image_or_flavor("hw_cdrom_bus") == "ide" and not has_ide),
        "hw_tpm_model": not image_or_flavor("hw:tpm_version"),
        "hw_video_ram": image_or_flavor("hw_video_model") not in VIDEO_WITH_RAM,
        "os_shutdown_timeout": not image_or_flavor("os_shutdown_timeout").isdecimal(),
        **dict.fromkeys(("kernel_id", "ramdisk_id"), image_or_flavor("kernel_id") == "nokernel"),
        **{name: value != "required" for name, value in properties.items() if name.startswith("trait:")},
    }
    return {name: value for name, value in properties.items() if not unused.get(name)}


def _current_spellings(written: Mapping[str, str]) -> dict[str, str]:
    properties = dict(written)
    if adapter := properties.pop("vmware_adaptertype", ""):
        implied = {"hw_disk_bus": "ide"} if adapter == "ide" else {"hw_disk_bus": "scsi", "hw_scsi_model": adapter}
        properties = implied | properties
    for name, value in properties.items():
        if name in _VMWARE_NAMES:
            properties[name] = _VMWARE_NAMES[name].get(value.lower(), value.lower())
        elif (key := image_key(name)) and key.syntax is BOOLEAN and BOOLEAN.parse(value.strip() or "false") is None:
            properties[name] = "false"
    return properties
