"""SIGKILL while vGPUs are reserved, created, assigned or released.

Afterwards every remaining vGPU is recorded and free.
"""

from __future__ import annotations

import pytest

from jetbridge.steps.observer import Moment
from tests.kill.steps import PART_MOMENTS, kill_point_id
from tests.system.support.child import SENT, KillableCloud, KillPoint, killed_at
from tests.system.support.cloud import host, simulated
from tests.system.support.invariants import check_at_rest

CARD = {"vendor_id": "10de", "product_id": "2235", "driver": "nvidia"}
HOST = host(
    "h1",
    [
        {"address": "0000:3b:00.0", **CARD, "mdev_types": {"nvidia-222": {"available": "4"}}},
        {"address": "0000:65:00.0", **CARD, "pf": {"vfs": 2, "max_vfs": 2}, "vgpu_types": {"558": "L40S-4Q"}},
    ],
    config={
        "devices": {"enabled_mdev_types": ["nvidia-222", "nvidia-558"]},
        "mdev_nvidia-558": {"device_addresses": ["0000:65:00.0"], "mdev_class": "CUSTOM_VENDOR"},
    },
)
MDEV_AND_VENDOR_VGPU = {"resources1:VGPU": "1", "resources2:CUSTOM_VENDOR": "1", "group_policy": "none"}
BUILD = [KillPoint("claim", Moment.CHANGED), *(KillPoint("vgpus", moment) for moment in PART_MOMENTS)] + [
    KillPoint(call, SENT) for call in ("create_mdev", "set_vgpu_type", "define_domain")
]
DELETE = [*(KillPoint("vgpus", moment, skip=1) for moment in PART_MOMENTS), KillPoint("clear_vgpu_type", SENT)]
"""``skip=1`` skips the build's step of the same name."""


@pytest.fixture
def cloud(killable: KillableCloud) -> KillableCloud:
    killable.write_fleet({"hosts": [HOST]})
    return killable


def check_no_vgpu_is_owned(cloud: KillableCloud) -> None:
    rows = cloud.sql("SELECT uuid, kind, instance_uuid FROM vgpus")
    assert {row[2] for row in rows} <= {None}
    state = simulated(cloud.state, "h1")
    assert {mdev["uuid"] for mdev in state["mdevs"].values()} == {row[0] for row in rows if row[1] == "mdev"}
    assert [row for row in rows if row[1] == "vfio"] == []
    assert {text.strip() for text in state["files"].values()} <= {"0"}
    assert cloud.domains("h1") == {}


def boot(cloud: KillableCloud) -> str:
    """Boot a server once both cards are in Placement."""
    flavor_id = cloud.flavor("g", MDEV_AND_VENDOR_VGPU)
    cloud.until(
        lambda: len(cloud.sql("SELECT uuid FROM placement_providers WHERE kind = 'mdev'")) == 2, "cards reported"
    )
    return cloud.boot(flavor_id)


@pytest.mark.parametrize("kill_point", BUILD, ids=kill_point_id)
def test_a_killed_build_resumes_and_leaks_no_vgpu(cloud: KillableCloud, kill_point: KillPoint) -> None:
    with killed_at(cloud, kill_point):
        boot(cloud)
    server_id = cloud.only_server()
    cloud.start()
    assert cloud.wait(server_id, "ACTIVE", "ERROR")["status"] == "ACTIVE"
    assert cloud.sql("SELECT count(*) FROM vgpus WHERE instance_uuid IS NOT NULL") == [(2,)]
    assert [domain["live_xml"].count("<hostdev") for domain in cloud.domains("h1").values()] == [2]
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    check_at_rest(cloud)
    check_no_vgpu_is_owned(cloud)
    again = cloud.boot(cloud.sql("SELECT flavorid FROM flavors WHERE name = 'g'")[0][0])
    assert cloud.wait(again, "ACTIVE", "ERROR")["status"] == "ACTIVE"


@pytest.mark.parametrize("kill_point", DELETE, ids=kill_point_id)
def test_a_killed_delete_is_finished(cloud: KillableCloud, kill_point: KillPoint) -> None:
    with killed_at(cloud, kill_point):
        server_id = boot(cloud)
        assert cloud.wait(server_id, "ACTIVE", "ERROR")["status"] == "ACTIVE"
        cloud.delete(server_id)
    cloud.start()
    check_at_rest(cloud)
    assert cloud.client.get(f"/servers/{server_id}").status_code == 404
    check_no_vgpu_is_owned(cloud)
