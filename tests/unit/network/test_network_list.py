"""The network list of the Network API, with the filters that clients send."""

from __future__ import annotations

from pathlib import Path

from jetbridge.api.network import routes as network
from jetbridge.model.networks.network import network_id
from tests.unit.api.app import open_api
from tests.unit.network.hosts import store_host_networks


def test_networks_are_found_by_the_filters_that_clients_use(tmp_path: Path) -> None:
    with open_api(tmp_path, [network.router]) as api:
        store_host_networks(api.services.database, "h1", ("default", "network"), ("br0", "bridge"))

        def names(query: str = "") -> list[str]:
            response = api.get(f"/network/v2.0/networks{query}")
            assert response.status_code == 200
            return [found["name"] for found in response.json()["networks"]]

        assert names() == ["br0", "default"]
        assert names("?name=default") == ["default"]
        assert names("?name=default&name=br0") == ["br0", "default"]
        assert names(f"?id={network_id('br0')}") == ["br0"]
        assert names("?name=nope") == []
        assert names("?router:external=True") == []
        assert names("?router%3Aexternal=false&limit=5") == ["br0", "default"]
        fields = api.get("/network/v2.0/networks?fields=id&fields=name").json()["networks"][0]
        assert set(fields) == {"id", "name"}
        shown = api.get(f"/network/v2.0/networks/{network_id('default')}").json()["network"]
        assert (shown["name"], shown["description"]) == ("default", "libvirt network")
