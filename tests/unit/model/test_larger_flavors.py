"""Which flavors for several cards are derived from an admin's flavors."""

from dataclasses import replace

import pytest

from jetbridge.model.flavor import Flavor
from jetbridge.model.gpu_flavor import ALIAS_KEY, HostCards, HostSize, larger_gpu_flavors

ONE = Flavor(1, "1", "gpu.a", 4, 65536, 50, extra_specs={ALIAS_KEY: "a:1"})
HOSTS = [HostCards(HostSize(cpus=64, memory_gb=200, disk_gb=1000), gpus=5, cards=4)]


def test_a_size_is_multiplied_only_up_to_the_cards_share_of_the_host():
    found = [
        (each.name, each.vcpus, each.memory_mb // 1024, each.root_gb) for each in larger_gpu_flavors("a", [ONE], HOSTS)
    ]
    assert found == [("gpu.a.x2", 8, 64, 50), ("gpu.a.x4", 16, 128, 50)]


def test_a_count_that_the_admin_offers_only_to_some_is_not_offered_to_all():
    private = replace(ONE, name="four", is_public=False, extra_specs={ALIAS_KEY: "a:4"})
    assert [each.name for each in larger_gpu_flavors("a", [ONE, private], HOSTS)] == ["gpu.a.x2"]


@pytest.mark.parametrize(
    "change",
    [
        {"is_public": False},
        {"extra_specs": {ALIAS_KEY: "a:1,nic:1"}},
        {"extra_specs": {ALIAS_KEY: "a:1", "hw:numa_nodes": "1"}},
    ],
)
def test_a_special_flavor_is_not_scaled(change):
    assert not list(larger_gpu_flavors("a", [replace(ONE, **change)], HOSTS))
