"""Derives the traits that a host needs to run a guest with given settings."""

from __future__ import annotations

from collections.abc import Mapping

from jetbridge.extra_specs.settings import GuestSettings

SECURE_BOOT = "COMPUTE_SECURITY_UEFI_SECURE_BOOT"

_TRAITS: Mapping[str, Mapping[str, str]] = {
    "os:secure_boot": {"required": SECURE_BOOT},
    "hw:tpm_version": {"1.2": "COMPUTE_SECURITY_TPM_1_2", "2.0": "COMPUTE_SECURITY_TPM_2_0"},
    "hw:viommu_model": {
        model: f"COMPUTE_VIOMMU_MODEL_{model.upper()}" for model in ("intel", "smmuv3", "virtio", "auto")
    },
    "hw_vif_model": {"igb": "COMPUTE_NET_VIF_MODEL_IGB"},
}
_ADDRESS_TRAITS = {"emulate": "COMPUTE_ADDRESS_SPACE_EMULATED", "passthrough": "COMPUTE_ADDRESS_SPACE_PASSTHROUGH"}


def required_traits(settings: GuestSettings) -> frozenset[str]:
    traits = (by_value.get(settings.text(name)) for name, by_value in _TRAITS.items())
    return frozenset(filter(None, (*traits, _ADDRESS_TRAITS.get(settings.address_mode))))
