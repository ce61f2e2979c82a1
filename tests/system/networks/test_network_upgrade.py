"""An upgraded installation without the routed network gets it for new servers, once every host can serve it."""

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import Cloud
from tests.system.support.releases import THIRD, guests_by_name, restore

pytestmark = pytest.mark.all_in_one


@pytest.fixture
def cloud(tmp_path):
    cloud = Cloud(tmp_path)
    restore(cloud, THIRD)
    yield cloud
    cloud.stop()


def network_of_a_new_server(cloud, name):
    server = cloud.wait(cloud.boot(cloud.flavor(name, {}), name, networks="auto"), "ACTIVE")
    [(network_id,)] = cloud.sql("SELECT network_id FROM virtual_interfaces WHERE instance_uuid = :id", id=server["id"])
    return "routed" if cloud.sql("SELECT 1 FROM routed_network WHERE id = :id", id=network_id) else "libvirt"


def test_the_first_new_server_is_on_the_routed_network(cloud):
    cloud.start()
    assert network_of_a_new_server(cloud, "new") == "routed"
    assert sorted(cloud.sql("SELECT target FROM destinations")) == [("internet",), ("lan",)]


@pytest.mark.slow
def test_a_host_that_cannot_serve_it_is_a_standing_fault_until_it_can(cloud, capsys):
    def status():
        assert run(["status", "--url", cloud.url]) == 0
        return " ".join(capsys.readouterr().out.split())

    def faults():
        return cloud.sql("SELECT code FROM notices WHERE kind = 'network_unfiltered'")

    cloud.execute_sql("UPDATE services SET forced_down = 1 WHERE topic = 'compute' AND host = 'h1'")
    cloud.start()
    assert "New servers are not kept apart from other projects: h1 cannot serve the routed network" in status()
    assert network_of_a_new_server(cloud, "early") == "libvirt"
    cloud.advance(minutes=1)
    assert cloud.until(faults, "the admins have a notice") == [("fault.network_unfiltered",)]

    cloud.execute_sql("UPDATE services SET forced_down = 0")
    cloud.advance(minutes=1)
    cloud.until(lambda: cloud.sql("SELECT 1 FROM routed_network"), "the routed network is adopted")
    assert "not kept apart" not in status()
    assert list(cloud.show(guests_by_name(cloud)["early"].id)["addresses"]) == ["libvirt-default"]
