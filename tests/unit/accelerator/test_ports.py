"""Request groups and binding profiles of accelerator ports."""

from __future__ import annotations

import pytest

from jetbridge.accelerator.ports import binding_profile, port_groups
from jetbridge.errors import AcceleratorRequestOpFailed, DeviceProfileError
from jetbridge.model.accelerator import DeviceProfile

HANDLE = {"domain": "0000", "bus": "3b", "device": "0", "function": "1", "physical_network": "n1"}


def test_binding_profile_has_the_slot_network_and_arq() -> None:
    assert binding_profile("a1", HANDLE) == {"pci_slot": "0000:3b:0.1", "physical_network": "n1", "arq_uuid": "a1"}


@pytest.mark.parametrize("key", sorted(HANDLE))
def test_missing_handle_field_is_named_in_the_error(key: str) -> None:
    with pytest.raises(AcceleratorRequestOpFailed, match=f"a1 has no {key}"):
        binding_profile("a1", {name: value for name, value in HANDLE.items() if name != key})


def test_port_group_has_the_port_id_in_its_requester_id() -> None:
    (group,), warnings = port_groups(DeviceProfile("u", "nic", ({"resources:CUSTOM_NIC": "1"},)), "p1")
    assert (group.requester_id, dict(group.resources)) == ("device_profile_0p1", {"CUSTOM_NIC": 1})
    assert warnings == ()


@pytest.mark.parametrize(
    ("groups", "requested"),
    [
        (({"resources:FPGA": "2"},), 2),
        (({"resources:FPGA": "1"}, {"resources:PGPU": "1"}), 2),
        (({"resources:FPGA": "some", "resources:nonsense": "1"},), 0),
    ],
)
def test_port_profile_without_exactly_one_device_is_refused(groups: tuple[dict[str, str], ...], requested: int) -> None:
    with pytest.raises(DeviceProfileError, match=f"asks for {requested} devices, but port p1 takes exactly one"):
        port_groups(DeviceProfile("u", "nic", groups), "p1")


def test_a_port_without_a_profile_is_refused() -> None:
    with pytest.raises(DeviceProfileError, match="port p1 has none"):
        port_groups(None, "p1")
