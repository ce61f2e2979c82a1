"""One project cannot use up what the API has for all projects."""

import socket
from contextlib import ExitStack, suppress
from dataclasses import replace

import pytest

from jetbridge import limits
from jetbridge.api.project_shares import SharedCapacity
from jetbridge.errors import ProjectShareUsed
from tests.system.support.cloud import fleet, host, running
from tests.system.support.moves import flavor
from tests.system.support.teams import Teams, with_users
from tests.unit.archives import ROOT, export_bytes

pytestmark = pytest.mark.all_in_one
IMPORTS = "/jetbridge/v1/imports"


@pytest.fixture(scope="module")
def teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("state")
    settings = replace(with_users(folder), workers=2, max_connections=32)
    with running(folder, fleet(host("h1", [])), settings) as cloud:
        yield Teams(cloud)


def stall(stack, teams, request):
    """Start a request as ana, and send 100 of its bytes. Return whether the API has asked for them."""
    client = stack.enter_context(socket.create_connection(("127.0.0.1", teams.cloud.client.base_url.port)))
    head = "Host: localhost\r\nAuthorization: Basic YW5hOnNlY3JldA==\r\nContent-Type: application/octet-stream\r\n"
    client.sendall(f"{request} HTTP/1.1\r\n{head}Content-Length: 100000\r\nExpect: 100-continue\r\n\r\n".encode())
    status = client.recv(4096).split()[1]
    assert status in (b"100", b"429")
    if status == b"100":
        client.sendall(bytes(100))
    return status == b"100"


def test_each_further_project_gets_half_of_the_rest():
    capacity, held = SharedCapacity("imports", 16), []
    with ExitStack() as stack:
        for project in "abcde":
            with suppress(ProjectShareUsed):
                for _ in range(16):
                    stack.enter_context(capacity.held(project))
                    held.append(project)
    assert [held.count(project) for project in "abcde"] == [8, 4, 2, 1, 1]


def test_stalled_imports_leave_room_for_other_projects(teams):
    path, data = f"{IMPORTS}?flavor={flavor(teams.cloud, {})}&check=true", export_bytes(ROOT)
    with ExitStack() as stack:
        assert sum(stall(stack, teams, f"POST {path}") for _ in range(limits.IMPORTS.maximum)) == 8
        assert "already has 8 running imports" in teams.send("POST", path, content=data, user="ali").text
        teams.ok("POST", path, content=data, user="bo")
    teams.cloud.until(lambda: teams.send("POST", path, content=data, user="ana").is_success, "the places are free")


def test_stalled_uploads_leave_room_for_other_projects(teams):
    def new_file(user):
        image = teams.ok("POST", "/image/v2/images", {"disk_format": "raw", "container_format": "bare"}, user)
        return image["file"].replace("/v2", "/image/v2")

    with ExitStack() as stack:
        assert sum(stall(stack, teams, f"PUT {new_file('ana')}") for _ in range(9)) == 8
        assert teams.send("GET", f"/image/v2/images/{teams.image}/file", user="ana").status_code == 429
        headers = {"Content-Type": "application/octet-stream"}
        teams.ok("PUT", new_file("bo"), content=bytes(512), headers=headers, user="bo")


def test_exports_that_wait_for_their_client_leave_workers_for_other_projects(teams):
    def export(user):
        server = teams.boot(flavor(teams.cloud, {}), user)["id"]
        teams.ok("POST", f"/servers/{server}/action", {"os-stop": None})
        teams.cloud.wait(server, "SHUTOFF")
        return teams.send("POST", f"/jetbridge/v1/servers/{server}/exports", {}, user).status_code

    assert [export(user) for user in ("ana", "ali", "bo")] == [202, 429, 202]
    teams.delete_all()


def test_an_import_whose_volumes_fit_no_host_is_refused_before_the_upload(teams):
    volumes = [
        ({"name": f"volume{size}.raw", "role": "volume", "volume": {"name": None, "size_gb": size}}, bytes(512))
        for size in (1, 5000)
    ]
    path = f"{IMPORTS}?flavor={flavor(teams.cloud, {})}&check=true"
    response = teams.send("POST", path, content=export_bytes(ROOT, *volumes), user="bo")
    assert (response.status_code, "need 5001 GiB on one host" in response.text) == (409, True), response.text
    teams.ok("POST", path, content=export_bytes(ROOT, volumes[0]), user="bo")
