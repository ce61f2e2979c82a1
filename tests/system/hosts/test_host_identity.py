"""A machine that gets another name stays the same host, and no guest is removed because its record is missing."""

import pytest

from jetbridge.compute import relays
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from jetbridge.service.allinone import AllInOne
from tests.servers.placement import forks
from tests.system.support.cloud import Cloud, fleet, gpu, host, running
from tests.system.support.moves import Guest, check_agreement

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]
GPU = {"pci_passthrough:alias": "GPU:1"}


def forget_names(state):
    """Make the folder look like one of an earlier release, or one that a backup was restored into."""
    for path in state.rglob("host-name.*"):
        path.unlink()


@pytest.mark.direct_hosts("tests the fleet file")
def test_a_simulated_machine_under_another_name_is_refused_and_keeps_its_guests(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)]))) as cloud:
        guest = Guest.boot(cloud, GPU)
        cloud.stop()
        (cloud.state / "sim/renamed").symlink_to("h1")
        cloud.write_fleet(fleet(host("renamed", [gpu(1)])))
        for _ in ("by its stored name", "by its guests"):
            with pytest.raises(InvalidConfiguration, match="is host h1 in the database, and cannot start as renamed"):
                cloud.start()
            forget_names(cloud.state)
        (cloud.state / "sim/renamed").unlink()
        cloud.write_fleet(fleet(host("h1", [gpu(1)])))
        cloud.start()
        assert (guest.running_on, guest.read()) == (["h1"], guest.id)
        check_agreement(cloud)


def test_a_guest_whose_records_name_another_host_is_left_alone(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))) as cloud:
        guest = Guest.boot(cloud, GPU)
        other = "host = 'h2', compute_node_id = (SELECT id FROM compute_nodes WHERE host = 'h2')"
        cloud.execute_sql(f"UPDATE claims SET {other}")
        cloud.execute_sql(f"UPDATE instances SET {other}")
        cloud.update_resources("h1")
        assert guest.running_on == ["h1"]
        findings = cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"]
        assert any("left alone" in each["text"] and each["host"] == "h1" for each in findings), findings


@pytest.mark.direct_hosts("the service's own machine is the host")
def test_a_machine_keeps_its_name_in_every_service_after_a_rename_or_a_restore(tmp_path, monkeypatch):
    pytest.importorskip("libvirt")
    cloud = Cloud(tmp_path)

    def names_after_start(system_name, **options):
        monkeypatch.setattr("socket.gethostname", lambda: system_name)
        settings = Settings(connection_uri="test:///default", **options)
        service = AllInOne(settings, None, cloud.state, port=0, spawn=forks())
        service.start()
        service.stop()
        return cloud.sql("SELECT host FROM services UNION SELECT host FROM compute_nodes")

    assert names_after_start("node7") == names_after_start("node7.example.org") == [("node7",)]
    forget_names(cloud.state)
    assert names_after_start("spare") == [("node7",)]
    with pytest.raises(InvalidConfiguration, match="Name it node7 again"):
        names_after_start("node7", host="node8")


@pytest.mark.direct_hosts("the service's own machine is the host")
@pytest.mark.parametrize(("transport_url", "address"), [(None, "127.0.0.1"), ("rabbit://127.0.0.1/", "node7")])
def test_only_an_agent_among_separate_services_offers_disks_under_its_machines_name(
    tmp_path, monkeypatch, transport_url, address
):
    pytest.importorskip("libvirt")
    monkeypatch.setattr("socket.gethostname", lambda: "node7")
    settings = Settings(connection_uri="test:///default", transport_url=transport_url)
    service = AllInOne(settings, None, Cloud(tmp_path).state, port=0, spawn=forks())
    service.start()
    try:
        relay = relays.offer(service.agents["node7"].host, lambda address, tls: (1, "secret"))
    finally:
        service.stop()
    assert (relay["address"], bool(relay["certificate"])) == (address, bool(transport_url))
