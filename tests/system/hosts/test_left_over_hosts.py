"""Hosts left in the state folder by another fleet file are logged at startup, and removed by deleting their service."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import httpx
import pytest

from jetbridge.config.settings import Settings
from tests.system.support.cloud import Cloud, fleet, gpu, host, running

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]

FIRST = fleet(host("a1", [gpu(1)]), host("a2", [gpu(1), gpu(2)]))
SECOND = fleet(host("b1", [gpu(1)]))
SETTINGS = replace(Settings(), update_resources_interval=1, pci_report_in_placement=True)


def delete_service(cloud: Cloud, name: str) -> httpx.Response:
    (found,) = cloud.client.get(f"/os-services?host={name}&binary=nova-compute").json()["services"]
    return cloud.client.delete(f"/os-services/{found['id']}")


def restart_with_fleet(cloud: Cloud, content: dict[str, Any]) -> None:
    cloud.stop()
    cloud.write_fleet(content)
    cloud.start()


def leftovers(cloud: Cloud, name: str) -> list[Any]:
    """Return a host's remaining database rows and Placement providers."""
    node = f"(SELECT id FROM compute_nodes WHERE host = '{name}')"
    return [
        *cloud.sql(f"SELECT host FROM compute_nodes WHERE host = '{name}' AND deleted = 0"),
        *cloud.sql(f"SELECT host FROM services WHERE host = '{name}' AND deleted = 0"),
        *cloud.sql(f"SELECT address FROM pci_devices WHERE compute_node_id IN {node} AND deleted = 0"),
        *cloud.sql(f"SELECT name FROM placement_providers WHERE name LIKE '{name}%'"),
        *(name_ for name_ in provider_names(cloud) if name_.startswith(name)),
    ]


def provider_names(cloud: Cloud) -> list[str]:
    response = httpx.get(f"{cloud.placement_url}/resource_providers", headers={"X-Auth-Token": "admin"})
    return [each["name"] for each in response.json()["resource_providers"]]


@pytest.mark.direct_hosts("tests the fleet file")
def test_a_host_of_another_fleet_is_logged_at_start_and_removed_with_its_service(tmp_path: Any) -> None:
    with running(tmp_path, FIRST, SETTINGS) as cloud:
        cloud.until(lambda: "a2_0000:02:00.0" in str(provider_names(cloud)).lower(), "a2 is reported")
        server_id = cloud.boot(cloud.flavor("two", {"pci_passthrough:alias": "GPU:2"}))
        assert cloud.wait(server_id, "ACTIVE", "ERROR")["status"] == "ACTIVE"  # on a2: no other has two
        assert "in the database but missing from the fleet" not in cloud.log()

        restart_with_fleet(cloud, SECOND)
        assert "in the database but missing from the fleet: a1, a2. They count as down" in cloud.log()
        assert delete_service(cloud, "b1").status_code == 409  # it is up
        refused = delete_service(cloud, "a2")
        assert refused.status_code == 409
        assert server_id in refused.text
        assert leftovers(cloud, "a2")
        assert delete_service(cloud, "a1").status_code == 204
        cloud.until(lambda: not leftovers(cloud, "a1"), "nothing is left of a1", lambda: leftovers(cloud, "a1"))

        cloud.delete(server_id)
        cloud.wait_gone(server_id)
        assert delete_service(cloud, "a2").status_code == 204
        cloud.until(lambda: not leftovers(cloud, "a2"), "nothing is left of a2", lambda: leftovers(cloud, "a2"))

        restart_with_fleet(cloud, FIRST)  # back again, as new hosts
        cloud.until(lambda: "a2_0000:02:00.0" in str(provider_names(cloud)).lower(), "a2 is reported again")
        assert cloud.statuses("a2") == ["available", "available"]


@pytest.mark.direct_hosts("tests the fleet file")
def test_deleting_a_hosts_service_deletes_its_providers(tmp_path: Any) -> None:
    """The providers are deleted at once, without a periodic pass."""
    with running(tmp_path, FIRST, replace(SETTINGS, update_resources_interval=3600)) as cloud:
        cloud.until(lambda: "a1" in provider_names(cloud), "a1 is reported")
        restart_with_fleet(cloud, SECOND)
        assert delete_service(cloud, "a1").status_code == 204
        cloud.until(lambda: not leftovers(cloud, "a1"), "nothing is left of a1", lambda: leftovers(cloud, "a1"))


def test_a_periodic_pass_deletes_the_leftover_providers_of_a_removed_host(tmp_path: Any) -> None:
    with running(tmp_path, FIRST, SETTINGS) as cloud:
        cloud.until(lambda: "a1" in provider_names(cloud), "a1 is reported")
        restart_with_fleet(cloud, SECOND)
        # Simulate a crash between the database update and the Placement update.
        for table in ("compute_nodes", "services"):
            cloud.execute_sql(f"UPDATE {table} SET deleted = id WHERE host = 'a1'")
        cloud.until(lambda: "a1" not in provider_names(cloud), "the periodic pass takes its providers away")
