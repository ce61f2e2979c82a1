"""The GPU models that need special treatment."""

import pytest

from jetbridge.pci import gpu_models
from tests.unit.pci.build import report

GRACE = ["2342", "2345", "2348", "2941", "31c2"]
A100_SXM = ["20b0", "20b2", "20f3"]
LATER_SXM = ["2324", "2329", "2330", "2335", "2901", "3182"]


def function(ids, address="0000:10:00.0", class_code="0x030200", driver=None, **others):
    return report(address, ids, driver=driver, **{"class": class_code}, **others)


@pytest.mark.parametrize("product", [*GRACE, *A100_SXM, *LATER_SXM, "1eb8"])
def test_nvidias_boards_are_known_by_their_product(product):
    gpu = function(f"10de:{product}")
    assert gpu_models.is_grace(gpu) is (product in GRACE)
    assert gpu_models.is_a100_sxm(gpu) is (product in A100_SXM)
    assert gpu_models.is_on_hgx_board(gpu, {}) is (product in A100_SXM + LATER_SXM)
    other = function(f"8086:{product}")
    assert not gpu_models.is_grace(other)
    assert not gpu_models.is_a100_sxm(other)
    assert not gpu_models.is_on_hgx_board(other, {})


def test_a_future_board_is_known_by_its_driver_or_its_nvswitch():
    assert gpu_models.is_grace(function("10de:ffff", driver="nvgrace_gpu_vfio_pci"))
    bridges = [function(ids, "0000:20:00.0", "0x068000") for ids in ("10de:22a3", "8086:ffff")]
    found = [gpu_models.is_on_hgx_board(function("10de:ffff"), {each["address"]: each}) for each in bridges]
    assert found == [True, False]


@pytest.mark.parametrize("product", ["74a0", "74a1", "74a2", "74a5", "74a9", "75a0", "75a3"])
def test_an_instinct_is_a_pf_unless_it_has_a_parent(product):
    assert gpu_models.is_instinct_pf(function(f"1002:{product}"))
    assert not gpu_models.is_instinct_pf(function(f"1002:{product}", parent_addr="0000:0f:00.0"))
    assert not gpu_models.is_instinct_pf(function(f"10de:{product}"))


def test_a_processors_graphics_are_known_by_their_address_their_slot_or_their_product():
    assert gpu_models.is_integrated(function("8086:a780", "0000:00:02.0"), {})
    assert not gpu_models.is_integrated(function("8086:56a0"), {})
    assert gpu_models.is_integrated(function("1002:164e"), {})
    radeon, usb = function("1002:ffff"), function("1022:15b6", "0000:10:00.3", "0x0c0330")
    assert gpu_models.is_integrated(radeon, {usb["address"]: usb})
    assert not gpu_models.is_integrated(radeon, {})


def test_a_future_instinct_is_known_by_its_class():
    assert gpu_models.is_instinct_pf(function("1002:ffff", class_code="0x120000"))
    assert not gpu_models.is_instinct_pf(function("1002:ffff"))
