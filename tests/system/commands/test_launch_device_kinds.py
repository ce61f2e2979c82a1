"""`flavor generate` and `launch` give the same answers for a GPU of each device model."""

import pytest

from jetbridge.model.guests.recipes import LICENCE_KEY, RECIPES_KEY
from tests.system.support.cloud import T4, fleet, gpu, host
from tests.system.support.laptops import Site, properties
from tests.system.support.teams import with_users

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]

RADEON = {"vendor_id": "1002", "product_id": "744c"}
K80 = {"vendor_id": "10de", "product_id": "102d"}
VGPU_CARD = gpu(1, driver="nvidia", mdev_types={"nvidia-233": {"available": 2, "name": "GRID T4-8Q"}})


@pytest.fixture
def start(launch, tmp_path, capsys, monkeypatch):
    def start(*cards, **config):
        machine = host("h1", list(cards), vcpus=16, memory_mb=65536)
        site = Site(launch(fleet(machine, **{"pci": {"device_spec": []}, **config}), with_users(tmp_path)))
        site.capsys, site.monkeypatch = capsys, monkeypatch
        monkeypatch.setenv("HOME", str(tmp_path))
        return site

    return start


def test_a_host_with_only_accelerators_gets_flavors_and_each_vendor_its_own_question(start):
    specs = [{**each, "type": "GPU"} for each in (T4, RADEON)]
    site = start(gpu(1), gpu(2, **RADEON), accelerator={"device_spec": specs})
    assert len(site.flavors) == 2
    assert site.ok("POST", "/jetbridge/v1/flavor-proposals") == {"flavors": []}
    assert "licence" not in site.type("launch", "amd", "--gpu", "7900", "--until-running").err.lower()
    assert properties(site, "amd") == {RECIPES_KEY: "gpu-driver"}
    assert "Add --accept-licence" in site.type("launch", "nvidia", "--gpu", "T4", "--driver", code=2).err
    site.launch("nvidia", "--gpu", "T4", "--accept-licence")
    assert LICENCE_KEY in properties(site, "nvidia")
    assert "has given back its Tesla T4" in site.type("stop", "nvidia").out

    site.ok("DELETE", f"/flavors/{site.flavors['gpu.tesla-t4']}")  # its device profile stays
    assert [each["name"] for each in site.ok("POST", "/jetbridge/v1/flavor-proposals")["flavors"]] == ["gpu.tesla-t4"]


@pytest.mark.parametrize(
    ("config", "name"),
    [
        ({"devices": {"enabled_mdev_types": ["nvidia-233"]}}, "GRID T4-8Q"),
        ({"accelerator": {"device_spec": [{**T4, "type": "GPU", "mdev_type": "nvidia-233", "mdev_count": 2}]}}, "T4"),
    ],
    ids=["vgpu", "accelerator"],
)
def test_a_vgpu_is_promised_no_driver_and_asks_for_no_licence(start, config, name):
    site = start(VGPU_CARD, **config)
    told = site.type("launch", "desk", "--until-running").err
    assert "which the image must have" in told
    assert "licence" not in told.lower()
    assert properties(site, "desk") == {RECIPES_KEY: "gpu-driver"}
    assert name in site.type("list").out


@pytest.mark.parametrize(
    ("card", "image", "cause"),
    [(RADEON, "debian-13-genericcloud-amd64", "cloud kernel"), (K80, "ubuntu", "so old a GPU")],
)
def test_launch_warns_of_a_hopeless_card_and_image_before_the_queue(start, card, image, cause):
    site = start(gpu(1, **card), pci={"device_spec": [card]})
    site.add_image(image)
    assert cause in site.type("launch", "first", "--image", image, "--until-running", "--accept-licence").err
    refused = site.type("launch", "second", "--image", image, answers="n\n", code=1).err
    assert cause in refused
    assert "queue" not in refused
    assert site.names() == ["first"]
