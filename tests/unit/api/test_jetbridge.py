"""Access rules and errors of /jetbridge/v1. tests/system covers its responses about real servers."""

from __future__ import annotations

import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pytest

from jetbridge.api.jetbridge import hosts, servers, status, vgpus
from jetbridge.api.network import routes as network
from jetbridge.db import services as service_rows
from jetbridge.errors import Invalid
from jetbridge.model.context import RequestContext
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.session import placement_adapter
from jetbridge.placement.transport import Transport
from jetbridge.rpc.bus import Payload
from tests.connections import connected
from tests.unit.api.app import Api, PasswordFile, open_api
from tests.unit.api.clouds import open_cloud

ADMIN_ONLY_PATHS = [
    "/jetbridge/v1/hosts",
    "/jetbridge/v1/devices",
    "/jetbridge/v1/pools",
    "/jetbridge/v1/vgpus",
    "/jetbridge/v1/vgpus/types",
    "/jetbridge/v1/status",
    "/jetbridge/v1/scan?host=h",
    "/jetbridge/v1/servers/s/xml",
    "/jetbridge/v1/servers/s/journey",
    "/jetbridge/v1/servers?host=h",
]


@pytest.fixture
def accounts(tmp_path: Path) -> PasswordFile:
    return PasswordFile(tmp_path / "users")


@pytest.fixture
def api(tmp_path: Path) -> Iterator[Api]:
    with open_api(tmp_path, [status.router, hosts.router, servers.router, network.router]) as api:
        yield api


@pytest.mark.parametrize("path", ADMIN_ONLY_PATHS)
def test_routes_that_show_hosts_are_only_for_admins(tmp_path: Path, accounts: PasswordFile, path: str) -> None:
    ann = accounts.add("ann", "pw", "physics", "member")
    root = accounts.add("root", "pw", "admin", "admin")
    with open_api(
        tmp_path, [status.router, hosts.router, servers.router, vgpus.router], settings=accounts.settings
    ) as api:
        assert api.get(path).status_code == 401
        refused = api.get(path, headers=ann)
        assert refused.status_code == 403
        assert "role admin" in refused.json()["error"]["message"]
        assert api.get(path, headers=root).status_code in (200, 404)
        assert api.post("/jetbridge/v1/fleet/reload", headers=ann).status_code == 403
        assert api.get("/jetbridge/v1/servers", headers=ann).json() == {"servers": []}


def test_the_version_needs_no_authentication(tmp_path: Path, accounts: PasswordFile) -> None:
    accounts.add("root", "pw", "admin", "admin")
    with open_api(tmp_path, [status.router], settings=accounts.settings) as api:
        assert api.get("/jetbridge/v1").json()["name"] == "jetbridge"
        assert api.get("/jetbridge/v1/").status_code == 200


@pytest.mark.parametrize(
    ("path", "code", "words"),
    [
        ("/jetbridge/v1/servers/nope", 404, "nope"),
        ("/jetbridge/v1/servers/nope/verdicts", 404, "nope"),
        ("/jetbridge/v1/devices?host=nope", 404, "nope"),
        ("/jetbridge/v1/devices?status=free", 400, "'free': use available"),
        ("/jetbridge/v1/scan", 400, "host"),
        ("/jetbridge/v1/nothing", 404, "/jetbridge/v1/nothing"),
    ],
)
def test_errors_are_json_with_code_and_message(api: Api, path: str, code: int, words: str) -> None:
    response = api.get(path)
    assert response.status_code == code
    error = response.json()["error"]
    assert error["code"]
    assert words in error["message"]


@pytest.mark.parametrize(
    "address", ["bogus", "0000:3b:zz.0", "10000:e1:00.0", "3b:00.0", "0000:3b:00.9", "\N{PILE OF POO}"]
)
def test_a_malformed_pci_address_is_refused_with_an_example(api: Api, address: str) -> None:
    response = api.post(f"/jetbridge/v1/hosts/h/devices/{quote(address)}/clean")
    assert response.status_code == 400
    assert f"{address!r} is not a PCI address" in response.json()["error"]["message"]
    assert "0000:3b:00.0" in response.json()["error"]["message"]


def test_reload_without_a_fleet_names_the_fleet_option(api: Api) -> None:
    response = api.post("/jetbridge/v1/fleet/reload")
    assert response.status_code == 400
    assert "--fleet" in response.json()["error"]["message"]


class FakeComputeProcesses:
    """Simulates compute processes that each serve part of a fleet, and records their reload calls."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self.calls: list[tuple[str, bool]] = []

    def add(self, owner: str, hosts: list[str], *, served: list[str], answer: dict[str, Any]) -> None:
        self._api.services.database.write(
            lambda conn: service_rows.register(conn, hosts, "nova-compute", "compute", owner, lambda: str(uuid.uuid4()))
        )

        def reload(context: RequestContext, payload: Payload) -> Payload:
            self.calls.append((owner, payload["check_only"]))
            if "error" in answer:
                raise Invalid(reason=answer["error"])
            return {"added": [], "removed": [], "changed": [], "left_out": [], "waiting": ["[pci]alias"], **answer}

        for name in served:
            self._api.services.bus.serve("compute", {"reload_fleet": reload}, server=name)


def test_reload_asks_every_process_once_after_all_have_checked_the_file(api: Api) -> None:
    computes = FakeComputeProcesses(api)
    computes.add("p1", ["h1", "h2"], served=["h2"], answer={"changed": ["h1"], "left_out": ["h3", "h4"]})
    computes.add("p2", ["h3"], served=["h3"], answer={"changed": ["h3"], "left_out": ["h1", "h2", "h4"]})
    computes.add("real", ["metal"], served=[], answer={})
    result = api.post("/jetbridge/v1/fleet/reload").json()
    assert result == {
        "added": [],
        "removed": [],
        "changed": ["h1", "h3"],
        "unserved": ["h4"],
        "kept": [],
        "waiting": ["[pci]alias"],
    }
    assert computes.calls == [("p1", True), ("p2", True), ("p1", False), ("p2", False)]


def test_reload_changes_nothing_when_one_process_refuses_the_file(api: Api) -> None:
    computes = FakeComputeProcesses(api)
    computes.add("p1", ["h1"], served=["h1"], answer={})
    computes.add("p2", ["h2"], served=["h2"], answer={"error": "Host h2: nonsense"})
    response = api.post("/jetbridge/v1/fleet/reload")
    assert response.status_code == 400
    assert "Host h2: nonsense" in response.json()["error"]["message"]
    assert computes.calls == [("p1", True), ("p2", True)]


# --- /network -------------------------------------------------------------------------------------


def test_the_network_api_publishes_its_versions(api: Api) -> None:
    (version,) = api.get("/network").json()["versions"]
    assert (version["id"], version["status"]) == ("v2.0", "CURRENT")
    assert version["links"][0]["href"] == "http://127.0.0.1:8774/network/v2.0/"


@pytest.mark.parametrize("collection", ["subnets", "routers", "floatingips"])
def test_unsupported_network_collections_are_empty(api: Api, collection: str) -> None:
    response = api.get(f"/network/v2.0/{collection}")
    assert response.json() == {collection.replace("-", "_"): []}
    assert api.get(f"/network/v2.0/{collection}/x").status_code == 404


def test_hosts_are_listed_in_name_order(tmp_path: Path) -> None:
    with open_cloud(tmp_path, hosts=["t4-2", "t4-1", "h100-1"]) as cloud:
        listed = cloud.client.get("/jetbridge/v1/hosts").json()["hosts"]
    assert [host["host"] for host in listed] == ["h100-1", "t4-1", "t4-2"]


def test_devices_can_be_filtered_by_condition(api: Api) -> None:
    response = api.get("/jetbridge/v1/devices?status=lost")
    assert (response.status_code, response.json()) == (200, {"devices": []})


def test_status_shows_whether_placement_is_reachable(tmp_path: Path) -> None:
    with open_api(tmp_path, [status.router]) as api:
        assert api.get("/jetbridge/v1/status").json()["placement"] == {
            "url": None,
            "answers": None,
            "error": None,
            "reported": 0,
            "waiting": 0,
        }
    unreachable = connected(placement={"endpoint_override": "http://root:secret@127.0.0.1:1"})
    client = PlacementClient(Transport(placement_adapter(unreachable)))
    (tmp_path / "other").mkdir()
    with open_api(tmp_path / "other", [status.router], placement=client) as api:
        result = api.get("/jetbridge/v1/status").json()["placement"]
    assert result["url"] == "http://root:***@127.0.0.1:1"
    assert result["answers"] is False
    assert result["error"] == "Placement at http://root:***@127.0.0.1:1 doesn't answer: connection refused"
