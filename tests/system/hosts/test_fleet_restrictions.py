"""A fleet file's restrictions of the control plane take effect, or are refused."""

import pytest

from jetbridge.errors import InvalidConfiguration
from tests.system.support.cloud import fleet, gpu, host

pytestmark = [pytest.mark.all_in_one, pytest.mark.direct_hosts("tests the fleet file")]


def limited(flavors, **more):
    return fleet(host("h1", [gpu(0x17)], **more), limits={"max_flavors": flavors})


def test_the_whole_fleets_restriction_holds_and_a_reload_cannot_change_it(launch):
    cloud = launch(limited(1))
    cloud.flavor("first", {})
    second = cloud.client.post("/flavors", json={"flavor": {"name": "second", "ram": 512, "vcpus": 1, "disk": 1}})
    assert second.is_client_error
    assert "max_flavors" in second.text
    assert cloud.reload(limited(1, disk_gb=500))["changed"] == ["h1"]
    assert "[limits]max_flavors restricts access" in cloud.refused_reload(limited(2))


def test_a_host_cannot_have_another_value(launch):
    with pytest.raises(InvalidConfiguration, match=r"host h1: \[limits\]max_flavors restricts access"):
        launch(limited(2, config={"limits": {"max_flavors": 1}}))
