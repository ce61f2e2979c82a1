"""PCI requests of ports, and their binding profiles."""

from __future__ import annotations

import json
from typing import Any

import pytest

from jetbridge.pci.device import DeviceType, PciDevice
from jetbridge.pci.fit import Refusal, fit
from jetbridge.pci.pool import pools_of
from jetbridge.pci.port import (
    ACCELERATOR_VNICS,
    DEVICE_VNICS,
    PortAttributes,
    VnicType,
    binding_profile,
    request_of_port,
    without_binding,
)
from jetbridge.pci.request import NumaPolicy, PciRequest

SRIOV = {"pf_mac_address": "0c:42:a1:6e:20:10", "vf_num": 0}
CAPABILITIES = {"network": ["rx", "tx"], "sriov": SRIOV, "vpd": {"card_serial_number": "SN1"}}


def request(kind: VnicType, policy: NumaPolicy | None = None, **more: Any) -> PciRequest | None:
    return request_of_port(PortAttributes("port-1", kind, **more), policy, lambda: "r1")


def device(dev_type: DeviceType = DeviceType.VF, tags: dict[str, str | None] | None = None, **extra: str) -> PciDevice:
    return PciDevice(
        1,
        "0000:a1:00.2",
        "15b3",
        "101e",
        dev_type,
        parent_addr=None if dev_type is DeviceType.PF else "0000:a1:00.0",
        pool_tags={"physical_network": "n1", "remote_managed": "false"} if tags is None else tags,
        extra_info=extra,
    )


@pytest.mark.parametrize(
    ("kind", "more"),
    [
        ("direct", {}),
        ("macvtap", {}),
        ("virtio-forwarder", {}),
        ("direct-physical", {"dev_type": "type-PF"}),
        ("vdpa", {"dev_type": "vdpa"}),
        ("remote-managed", {"remote_managed": "True"}),
    ],
)
def test_a_port_asks_for_one_device_by_its_vnic_type(kind: str, more: dict[str, str]) -> None:
    """The VNIC types are spelled as in the Network API."""
    pci_request = request(VnicType(kind), physical_network="n1")
    properties = {"physical_network": "n1", "remote_managed": "False", **more}
    assert pci_request == PciRequest("r1", 1, (properties,), requester_id="port-1")
    assert pci_request.from_port


@pytest.mark.parametrize("kind", ["normal", "accelerator-direct", "accelerator-direct-physical"])
def test_other_ports_take_no_device_of_a_pool(kind: str) -> None:
    assert request(VnicType(kind), physical_network="n1") is None


def test_vnic_types_are_classified() -> None:
    assert {str(kind) for kind in ACCELERATOR_VNICS} == {"accelerator-direct", "accelerator-direct-physical"}
    assert len(VnicType) == len(DEVICE_VNICS) + len(ACCELERATOR_VNICS) + 1


@pytest.mark.parametrize(
    ("value", "expected"),
    [("true", "True"), (True, "True"), ("on", "True"), ("false", "False"), ("nonsense", "False"), (None, None)],
)
def test_trusted_is_requested_only_when_the_profile_sets_it(value: object, expected: str | None) -> None:
    pci_request = request(VnicType.DIRECT, profile={"trusted": value})
    assert pci_request is not None
    assert pci_request.spec[0].get("trusted") == expected


def test_the_ports_policy_overrides_the_flavors() -> None:
    own = request(VnicType.DIRECT, NumaPolicy.LEGACY, numa_policy=NumaPolicy.REQUIRED)
    of_flavor = request(VnicType.DIRECT, NumaPolicy.SOCKET)
    neither = request(VnicType.DIRECT)
    assert [pci_request.numa_policy for pci_request in (own, of_flavor, neither) if pci_request] == [
        NumaPolicy.REQUIRED,
        NumaPolicy.SOCKET,
        None,
    ]


@pytest.mark.parametrize(
    ("tags", "taken"),
    [
        ({}, False),
        ({"physical_network": None}, True),
        ({"physical_network": "n1"}, False),
        ({"trusted": "true"}, False),
    ],
)
def test_an_overlay_port_gets_only_devices_tagged_for_overlays(tags: dict[str, str | None], taken: bool) -> None:
    pci_request = request(VnicType.DIRECT)
    assert pci_request is not None
    offered = pools_of([device(tags={"remote_managed": "false", **tags})])
    assert isinstance(fit(offered, [pci_request]), Refusal) is not taken


def test_binding_profile_includes_the_known_device_details() -> None:
    slot = {"pci_slot": "0000:a1:00.2", "pci_vendor_info": "15b3:101e", "physical_network": "n1"}
    assert binding_profile(device(capabilities=json.dumps(CAPABILITIES))) == {
        **slot,
        **SRIOV,
        "card_serial_number": "SN1",
        "capabilities": ["rx", "tx"],
    }
    assert binding_profile(device()) == slot
    assert binding_profile(device(tags={})) == {**slot, "physical_network": None}
    assert binding_profile(device(DeviceType.VDPA, capabilities=json.dumps(CAPABILITIES))) == slot
    card = device(DeviceType.PF, mac_address="0c:42:a1:6e:20:10", capabilities=json.dumps(CAPABILITIES))
    assert binding_profile(card) == {**slot, "device_mac_address": "0c:42:a1:6e:20:10"}
    assert binding_profile(device(DeviceType.PF)) == slot
    assert binding_profile(device(DeviceType.PCI, mac_address="0c:42:a1:6e:20:10")) == slot


def test_without_binding_removes_only_the_binding_keys() -> None:
    written = [
        "pci_vendor_info",
        "pci_slot",
        "allocation",
        "arq_uuid",
        "physical_network",
        "card_serial_number",
        "vf_num",
        "pf_mac_address",
        "device_mac_address",
    ]
    profile = {**dict.fromkeys(written, "x"), "trusted": "true", "capabilities": ["switchdev"]}
    assert without_binding(profile) == {"trusted": "true", "capabilities": ["switchdev"]}
