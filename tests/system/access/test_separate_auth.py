"""Separate services with authentication, including between the services."""

from __future__ import annotations

import ssl
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import httpx
import pytest

from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from jetbridge.service.api import ApiProcess
from jetbridge.tls import certificates
from tests.connections import connected
from tests.servers.ports import free_port
from tests.servers.rabbitmq import RabbitNode
from tests.system.support.accelerators import Accelerators, accelerator_host
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import check_at_rest
from tests.system.support.separate import SeparateCloud
from tests.unit.api.app import PasswordFile

QUICK = Settings(report_interval=1, update_resources_interval=2)
"""Settings that clean up after a dead process quickly."""

Headers = dict[str, str]


class Users(PasswordFile):
    """The test's users. Each attribute holds a user's authentication headers."""

    def __init__(self, path: Path) -> None:
        super().__init__(path)
        self.root = self.add("root", "r", "admin", "admin")
        self.bob = self.add("bob", "b", "research", "member")
        self.eve = self.add("eve", "e", "sales", "member")
        self.service = self.add("jetbridge", "s", "services", "admin,service")


@pytest.fixture
def users(tmp_path: Path) -> Users:
    return Users(tmp_path / "users")


@pytest.fixture
def cloud(tmp_path: Path, rabbit: RabbitNode, users: Users) -> Iterator[SeparateCloud]:
    login = {"auth_type": "http_basic", "username": "jetbridge", "password": "s"}
    settings = replace(QUICK, auth_strategy="http_basic", http_basic_auth_user_file=users.path)
    settings = connected(settings, cyborg=login, placement=login)
    created = SeparateCloud(tmp_path, rabbit, settings, in_pairs=False)
    created.write_fleet(fleet(accelerator_host("h1", gpu(1), gpu(2))))
    try:
        created.start()
        created.client.headers.update(users.root)
        yield created
    finally:
        created.stop()


def arqs(cloud: SeparateCloud, headers: Headers) -> list[dict[str, Any]]:
    response = cloud.client.get(f"{cloud.url}/accelerator/v2/accelerator_requests", headers=headers)
    assert response.status_code == 200, response.text
    found: list[dict[str, Any]] = response.json()["arqs"]
    return found


def test_accelerator_requests_have_the_right_owner_with_authenticated_services(
    cloud: SeparateCloud, users: Users
) -> None:
    """Requests created for a member's server belong to the member's project.

    Those left by a dead service are deleted, and those created by users are kept.
    """
    accelerators = Accelerators(cloud)
    accelerators.prepare()
    flavor, image = cloud.flavor("two", {"accel:device_profile": "two"}), cloud.image()
    cloud.client.headers.update(users.bob)
    server = cloud.boot(flavor, imageRef=image)
    shown = cloud.wait(server, "ACTIVE", "ERROR")
    assert shown["status"] == "ACTIVE", shown["fault"]
    assert {(arq["state"], arq["instance_uuid"]) for arq in arqs(cloud, users.bob)} == {("Bound", server)}
    assert arqs(cloud, users.eve) == []
    for headers, name in ((users.bob, "(hidden)"), (users.root, "h1"), (users.service, "h1")):
        first = arqs(cloud, headers)[0]
        alone = cloud.client.get(first["links"][0]["href"], headers=headers).json()
        assert first["hostname"] == alone["hostname"] == name
    assert len(accelerators.xml(server, "h1").hostdevs) == 2
    late = cloud.boot(flavor, imageRef=image)
    assert "No valid host" in cloud.wait(late, "ERROR")["fault"]["message"]

    body = {"device_profile_name": "one"}
    path = f"{cloud.url}/accelerator/v2/accelerator_requests"
    (eves,) = cloud.client.post(path, json=body, headers=users.eve).json()["arqs"]
    (orphan,) = cloud.client.post(path, json=body, headers=users.service).json()["arqs"]
    cloud.execute_sql(
        "INSERT INTO server_arqs (instance_uuid, build_id, profile, project_id, requester_id, attach_info)"
        " VALUES ('gone', 1, 'one', 'p', '', '{}')"
    )
    cloud.until(
        lambda: [arq["uuid"] for arq in arqs(cloud, users.root) if arq["instance_uuid"] is None] == [eves["uuid"]],
        f"the orphaned request {orphan['uuid']} is deleted",
        lambda: arqs(cloud, users.root),
    )
    assert cloud.client.delete(f"{path}/{eves['uuid']}", headers=users.eve).status_code == 204
    assert {arq["state"] for arq in arqs(cloud, users.bob)} == {"Bound"}
    cloud.client.headers.update(users.root)
    for each in (server, late):
        cloud.delete(each)
        cloud.wait_gone(each)
    accelerators.check_nothing_left()
    check_at_rest(cloud)


@pytest.mark.slow
def test_other_machines_reach_placement_through_the_api_with_tls(
    tmp_path: Path, rabbit: RabbitNode, users: Users, request: pytest.FixtureRequest
) -> None:
    authority = certificates.new_authority()
    pair = certificates.new_server(authority, ["127.0.0.1"])
    ca, cert, key = (tmp_path / name for name in ("ca.pem", "cert.pem", "key.pem"))
    for path, text in ((ca, authority.certificate), (cert, pair.certificate), (key, pair.key)):
        path.write_text(text)
    login = {"auth_type": "http_basic", "username": "jetbridge", "password": "s", "cafile": str(ca)}
    settings = replace(users.settings, api_ssl_cert_file=str(cert), api_ssl_key_file=str(key))
    settings = connected(settings, placement=login, cyborg=login)
    cloud = SeparateCloud(tmp_path, rabbit, settings, in_pairs=False)
    url = f"https://127.0.0.1:{cloud.port}"
    cloud.settings = connected(cloud.settings, cyborg={"endpoint_override": f"{url}/accelerator/v2"})
    in_placement = {"pci": {"report_in_placement": True}, "filter_scheduler": {"pci_in_placement": True}}
    cloud.write_fleet(fleet(host("h1", [gpu(1)]), **in_placement))
    request.addfinalizer(cloud.stop)
    cloud.start(placement_of_others=f"{url}/placement")
    cloud.client = httpx.Client(
        base_url=cloud.client.base_url,
        headers={**cloud.client.headers, **users.root},
        verify=ssl.create_default_context(cafile=ca),
        timeout=60,
    )
    cloud.wait_hosts_reported()

    flavor = cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"})
    server = cloud.wait(cloud.boot(flavor), "ACTIVE")["id"]
    allocations = f"{url}/placement/allocations/{server}"
    assert len(cloud.client.get(allocations).json()["allocations"]) == 2
    assert "No valid host" in cloud.wait(cloud.boot(flavor), "ERROR")["fault"]["message"]
    cloud.delete(server)
    cloud.until(lambda: not cloud.client.get(allocations).json()["allocations"], "the allocation is removed")


def test_an_api_does_not_forward_placement_to_itself(tmp_path: Path) -> None:
    port = free_port()
    settings = connected(placement={"endpoint_override": f"http://127.0.0.1:{port}/placement"})
    with pytest.raises(InvalidConfiguration, match=r"is this API.*http://127.0.0.1:8778"):
        ApiProcess(settings, None, tmp_path, port=port).start()
