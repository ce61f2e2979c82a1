"""Counting all devices of an alias, free or allocated."""

from __future__ import annotations

import pytest

from jetbridge.pci.device import DeviceType
from jetbridge.pci.existing import Existing, describe_totals
from jetbridge.pci.request import PciRequest

KINDS = [
    Existing("10de", "1eb8", DeviceType.PCI, 8, 0),
    Existing("10de", "2235", DeviceType.PF, 2, 2),
    Existing("10de", "2235", DeviceType.VF, 32, 1),
]


def summary(*alternatives: dict[str, str | None], alias: str | None = "GPU") -> str | None:
    request = PciRequest("r", 1, alternatives, alias_name=alias, requester_id="port")
    return describe_totals([request], lambda: KINDS).get("GPU")


def test_devices_are_counted_by_the_ids_and_type_of_the_alias() -> None:
    assert (
        summary({"vendor_id": "10DE", "product_id": "1EB8"})
        == "8 devices of GPU in all, none of them free (jetbridge devices lists their servers)"
    )
    assert summary({"product_id": "2235", "dev_type": "type-VF"}) == "32 devices of GPU in all, 1 of them free"
    assert summary({"product_id": "2235", "dev_type": "type-PF"}) == "2 devices of GPU in all, 2 of them free"


def test_a_device_matching_several_alternatives_is_counted_once() -> None:
    assert summary({"product_id": "1eb8"}, {"vendor_id": "10de"}) == "40 devices of GPU in all, 1 of them free"


def test_pfs_and_vdpa_devices_do_not_count_for_an_alias_without_device_type() -> None:
    """This applies to free and allocated devices alike."""
    pfs = [Existing("10de", "2330", DeviceType.PF, 7, 0), Existing("10de", "2330", DeviceType.PF, 1, 1)]
    vdpa = Existing("10de", "2330", DeviceType.VDPA, 1, 1)
    vfs = Existing("10de", "2330", DeviceType.VF, 4, 0)

    def summary(*kinds: Existing) -> str:
        return describe_totals([PciRequest("r", 1, ({"product_id": "2330"},), alias_name="H100")], lambda: kinds)[
            "H100"
        ]

    assert summary(*pfs) == "8 devices match H100 but are type-PF: set device_type to type-PF in the alias"
    assert summary(pfs[1], vdpa) == "1 device matches H100 but is type-PF: set device_type to type-PF in the alias"
    assert summary(vdpa) == "1 device matches H100 but is vdpa: only ports of VNIC type vdpa can use them"
    assert (
        summary(*pfs, vdpa, vfs)
        == "4 devices of H100 in all, none of them free (jetbridge devices lists their servers)"
    )


@pytest.mark.parametrize(
    ("named", "kinds", "words"),
    [
        (
            "type-PCI",
            {"type-PF": 8},
            "8 devices match H100 but are type-PF, not type-PCI: set device_type to type-PF in the alias",
        ),
        (
            "type-VF",
            {"type-PF": 1},
            "1 device matches H100 but is type-PF, not type-VF: set device_type to type-PF in the alias",
        ),
        (
            "type-PF",
            {"type-PCI": 2, "type-VF": 3},
            "3 devices match H100 but are type-VF, not type-PF: set device_type to type-VF in the alias",
        ),
        (
            "type-VF",
            {"vdpa": 9, "type-PCI": 2},
            "2 devices match H100 but are type-PCI, not type-VF: set device_type to type-PCI in the alias",
        ),
        (
            "type-VF",
            {"vdpa": 2},
            "2 devices match H100 but are vdpa, not type-VF: only ports of VNIC type vdpa can use them",
        ),
        (
            "type-VF",
            {"type-PF": 8, "type-VF": 1},
            "1 device of H100 in all, none of them free (jetbridge devices lists their servers)",
        ),
    ],
)
def test_the_hint_for_an_alias_with_the_wrong_device_type_names_the_right_one(
    named: str, kinds: dict[str, int], words: str
) -> None:
    """All devices are allocated, so no host has a free pool that would reveal the type."""
    existing = [Existing("10de", "2330", DeviceType(dev_type), devices, 0) for dev_type, devices in kinds.items()]
    request = PciRequest("r", 1, ({"product_id": "2330", "dev_type": named},), alias_name="H100")
    assert describe_totals([request], lambda: existing) == {"H100": words}


def test_no_count_for_unknown_ids_requests_without_ids_or_ports() -> None:
    assert summary({"product_id": "1eb9"}) is None
    assert summary({"resource_class": "PGPU"}) is None
    assert summary({"vendor_id": "10de"}, alias=None) is None


def test_cleaning_and_reserved_devices_are_mentioned() -> None:
    request = PciRequest("r", 1, ({"vendor_id": "10de"},), alias_name="GPU")
    one = [Existing("10de", "1eb8", DeviceType.PCI, 3, 0, cleaning=1, reserved=1)]
    assert describe_totals([request], lambda: one)["GPU"] == (
        "3 devices of GPU in all, none of them free, 1 waits for its cleaning (see jetbridge devices), "
        "1 is reserved in Placement (used one-time-use: jetbridge devices clean HOST ADDRESS)"
    )
    more = [*one, Existing("10de", "2235", DeviceType.VF, 3, 1, cleaning=1, reserved=1)]
    summary = describe_totals([request], lambda: more)["GPU"]
    assert "1 of them free, 2 wait for their cleaning (" in summary
    assert ", 2 are reserved in Placement (" in summary


def test_a_resource_class_limits_the_count_to_its_devices() -> None:
    kinds = [
        Existing("10de", "1eb8", DeviceType.PCI, 8, 2, resource_class="CUSTOM_A"),
        Existing("10de", "1eb8", DeviceType.PCI, 1, 1, resource_class="CUSTOM_B"),
        Existing("10de", "2235", DeviceType.PF, 4, 4, resource_class="CUSTOM_B"),
    ]

    def summary(**properties: str) -> str | None:
        request = PciRequest("r", 1, (properties,), alias_name="GPU")
        return describe_totals([request], lambda: kinds, {"r": "CUSTOM_B"})["GPU"]

    assert summary(resource_class="b") == "1 device of GPU in all, 1 of them free"
    assert summary(resource_class="b", dev_type="type-PF") == "4 devices of GPU in all, 4 of them free"
    assert summary(resource_class="b", product_id="1eb8") == "1 device of GPU in all, 1 of them free"
    assert summary(resource_class="b", product_id="1eb9") is None


def test_equal_hosts_multiply_every_count():
    one = Existing("10de", "1eb8", DeviceType.PCI, 8, 3, cleaning=2, reserved=1, notes=("hot",))
    assert one.times(2) == Existing("10de", "1eb8", DeviceType.PCI, 16, 6, cleaning=4, reserved=2, notes=("hot", "hot"))


def test_only_devices_with_the_traits_and_tags_of_the_alias_are_counted() -> None:
    kinds = [
        Existing("10de", "26b9", DeviceType.PCI, 1, 0, traits="fast,Big"),
        Existing("10de", "26b9", DeviceType.PCI, 2, 2, live_migratable="true"),
    ]

    def totals(**properties: str) -> str | None:
        request = PciRequest("r", 1, ({"product_id": "26b9", **properties},), alias_name="GPU")
        return describe_totals([request], lambda: kinds)["GPU"]

    assert totals(traits="CUSTOM_BIG,fast").startswith("1 device of GPU in all, none of them free")
    assert totals(live_migratable="true") == "2 devices of GPU in all, 2 of them free"
    assert totals(traits="set_by_operator") == "3 devices of GPU in all, with or without its traits, 2 of them free"
