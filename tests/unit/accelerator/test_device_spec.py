"""Parsing ``[accelerator]device_spec``."""

from __future__ import annotations

import json
from typing import Any

import pytest

from jetbridge.accelerator.device_spec import parse_accelerator_specs
from jetbridge.accelerator.ownership import check_one_owner
from jetbridge.errors import InvalidConfiguration
from tests.unit.accelerator.hosts import T4, NoFacts, specs


def test_device_type_sets_the_default_resource_class() -> None:
    gpu, fpga, other = specs({**T4, "type": "gpu"}, {"type": "FPGA"}, {"type": "NIC", "resource_class": "CUSTOM_FAST"})
    assert [(each.device_type, each.resource_class) for each in (gpu, fpga, other)] == [
        ("GPU", "PGPU"),
        ("FPGA", "FPGA"),
        ("NIC", "CUSTOM_FAST"),
    ]
    assert gpu.traits_of("1eb8") == {"OWNER_CYBORG", "CUSTOM_GPU_PRODUCT_ID_1EB8"}


def test_a_line_may_offer_mediated_devices() -> None:
    (spec,) = specs({**T4, "type": "GPU", "mdev_type": "nvidia-55", "mdev_count": 4, "traits": "fast,CUSTOM_B"})
    assert (spec.resource_class, spec.mdev_type, spec.mdev_count) == ("VGPU", "nvidia-55", 4)
    assert spec.traits == {"CUSTOM_FAST", "CUSTOM_B"}


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ({**T4}, "type=None"),
        ({**T4, "type": "TPU"}, "type='TPU'. Write one of GPU, FPGA"),
        ({**T4, "type": "TPU", "exclude": "0000:01:00.0"}, "type='TPU'"),
        ({**T4, "type": "GPU", "resource_class": "gpus"}, "resource_class='gpus'"),
        ({**T4, "type": "GPU", "mdev_type": "nvidia-55"}, "mdev_count=None"),
        ({**T4, "type": "GPU", "mdev_count": 2}, "mdev_type and mdev_count belong together"),
        ({**T4, "type": "GPU", "mdev_type": "a b", "mdev_count": 2}, "mdev_type='a b'"),
        ({**T4, "type": "GPU", "mdev_type": "a", "mdev_count": 0}, "mdev_count='0'"),
        (
            {**T4, "type": "NIC", "mdev_type": "a", "mdev_count": 1, "physical_network": "n1"},
            "physical_network='n1': a mediated device is not a NIC",
        ),
        ({"vendor_id": 10, "type": "GPU"}, "property vendor_id"),
        ({"address": "zz:00.0", "type": "GPU"}, "zz"),
    ],
)
def test_invalid_line_error_names_the_key_and_value(line: dict[str, Any], message: str) -> None:
    with pytest.raises(InvalidConfiguration) as refused:
        parse_accelerator_specs([json.dumps(line)], NoFacts())
    assert message in refused.value.message
    assert "[pci]" not in refused.value.message


@pytest.mark.parametrize(
    ("keys", "meant"),
    [
        ({"device_id": "1eb8"}, "product_id"),
        ({"device_id": ["1eb8", "20b5"]}, "product_id"),
        ({"class": "PGPU"}, "resource_class"),
        ({"class": "gpus"}, "resource_class"),
        ({"class": "0x0302"}, None),
        ({"trait": "fast"}, "traits"),
        ({"physnet": "n1"}, "physical_network"),
        ({"mdev_types": "nvidia-55", "mdev_count": 2}, "mdev_type"),
        ({"vgpu": "nvidia-55"}, "mdev_type"),
        ({"mdev_type": "nvidia-55", "max_instances": 2}, "mdev_count"),
        ({"device_type": "type-PF"}, None),
        ({"exclude": "0000:01:00.0"}, None),
        ({"one_time_use": True}, None),
        ({"manged": "no"}, None),
    ],
)
def test_a_mistaken_key_gives_its_line_a_problem(keys: dict[str, Any], meant: str | None) -> None:
    (spec,) = specs({"vendor_id": "10de", "type": "GPU", **keys})
    assert [mistake.meant for mistake in spec.mistakes] == [meant]
    assert spec.problem
    assert spec.private_tags == []


@pytest.mark.parametrize("key", ["typ", "tpye", "Type", "device_type"])
def test_a_mistaken_key_is_read_as_it_was_meant(key: str) -> None:
    (spec,) = specs({"vendor_id": "10ee", "device_id": "5004", key: "FPGA"})
    assert (spec.selector.product_id, spec.resource_class) == ("5004", "FPGA")
    assert [mistake.meant for mistake in spec.mistakes] == ["product_id", "type"]


def test_other_keys_are_private_tags() -> None:
    (spec,) = specs({**T4, "type": "GPU", "rack": "r7", "manager": "alice"})
    assert (spec.problem, spec.private_tags) == (None, ["rack", "manager"])


def test_function_exposed_by_two_sections_is_refused() -> None:
    pci = {"0000:3b:00.0": "[pci]device_spec line 1 {}", "0000:5e:00.0": "[pci]device_spec line 2 {}"}
    mdev = {"0000:af:00.0": "[mdev_nvidia-55]device_addresses"}
    check_one_owner("gpu1", [pci, mdev, {"0000:d8:00.0": "[accelerator]device_spec line 1 {}"}])
    with pytest.raises(InvalidConfiguration) as refused:
        check_one_owner("gpu1", [pci, mdev, {"0000:5e:00.0": "[accelerator]device_spec line 1 {}"}])
    for word in ("0000:5e:00.0", "gpu1", "[pci]device_spec line 2", "[accelerator]device_spec line 1"):
        assert word in refused.value.message
