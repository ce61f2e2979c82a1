"""The routes behind a server's page in the web console: its revision, its limits, the client and the manual."""

import io
import subprocess
import sys
import zipfile
from urllib.parse import urljoin, urlsplit

import lxml.html
import pytest

from tests.system.support.cloud import fleet, gpu, host, running

SPECS = {"pci_passthrough:alias": "GPU:1", "jetbridge:release_on_stop": "true"}
LIMITS = {"jetbridge:time_limit": "8h", "jetbridge:idle_limit": "2h", "jetbridge:preemptible": "true"}


@pytest.fixture
def cloud(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)]))) as cloud:
        yield cloud


def get(cloud, path):
    return cloud.client.get(f"{cloud.url}/jetbridge/v1/{path}").raise_for_status()


def revision(cloud, server):
    return get(cloud, f"console/servers/{server}/revision").json()["revision"]


def test_the_revision_follows_the_server_and_others_only_while_it_is_released(cloud):
    flavor = cloud.flavor("f", SPECS)
    server = cloud.wait(cloud.boot(flavor), "ACTIVE")["id"]
    cloud.update_resources("h1")
    running_revision = revision(cloud, server)
    cloud.wait(cloud.boot(cloud.flavor("plain", {})), "ACTIVE")
    assert revision(cloud, server) == running_revision

    cloud.act(server, "os-stop")
    cloud.wait(server, "SHUTOFF")
    released_revision = revision(cloud, server)
    assert released_revision != running_revision
    cloud.wait(cloud.boot(flavor), "ACTIVE")
    assert revision(cloud, server) != released_revision


def test_a_flavor_shows_its_limits_and_the_list_shows_the_deadline(cloud):
    limited = cloud.wait(cloud.boot(cloud.flavor("limited", SPECS | LIMITS)), "ACTIVE")["id"]
    unlimited = cloud.wait(cloud.boot(cloud.flavor("unlimited", {})), "ACTIVE")["id"]
    fields = ("time_limit_seconds", "idle_limit_seconds", "preemptible")
    limits = {each["name"]: [each[name] for name in fields] for each in get(cloud, "capacity").json()["flavors"]}
    assert limits["limited"] == [8 * 3600, 2 * 3600, True]
    assert limits["unlimited"] == [None, None, False]
    listed = get(cloud, f"console/loads?servers={limited},{unlimited}").json()["loads"]
    assert listed[limited]["deadline"] == get(cloud, f"servers/{limited}/deadline").json()["deadline"]
    assert listed[limited]["deadline"] is not None
    assert listed[unlimited]["deadline"] is None


@pytest.mark.slow
def test_pip_installs_the_full_wheel(cloud, tmp_path):
    wheel, target = tmp_path / get(cloud, "console/client").json()["wheel"], tmp_path / "laptop"
    wheel.write_bytes(get(cloud, "console/client/wheel").content)
    options = ["--no-index", "--no-deps", "--no-compile", "--target", target]
    subprocess.run([sys.executable, "-m", "pip", "install", *options, wheel], check=True)
    environment = {"PYTHONPATH": str(target)}
    shown = subprocess.run([target / "bin/jetbridge", "--help"], env=environment, capture_output=True, text=True)
    assert "login" in shown.stdout
    assert (target / "jetbridge/api/console/docs/index.md").is_file()


@pytest.mark.slow
def test_the_small_wheel_has_the_full_wheels_files_without_the_services_libraries(cloud):
    small, full = (
        zipfile.ZipFile(io.BytesIO(get(cloud, f"{each}/wheel").content)) for each in ("client", "console/client")
    )
    assert small.namelist() == full.namelist()
    [metadata] = (name for name in small.namelist() if name.endswith(".dist-info/METADATA"))
    assert b"Requires-Dist: typer" in small.read(metadata)
    assert b"Requires-Dist: openstack-placement" not in small.read(metadata)
    assert b"Requires-Dist: openstack-placement" in full.read(metadata)


def test_the_client_is_not_made_from_the_leftovers_of_a_build(cloud, tmp_path, monkeypatch):
    offered = get(cloud, "console/client").json()["wheel"]
    (leftovers := tmp_path / "clone/jetbridge.egg-info").mkdir(parents=True)
    (leftovers / "PKG-INFO").write_text("Name: jetbridge\nVersion: 0.0.1\n")
    monkeypatch.syspath_prepend(leftovers.parent)
    assert get(cloud, "console/client").json()["wheel"] == offered


def test_the_manual_is_served_with_its_links_and_pictures(cloud):
    address = f"{cloud.url}/ui/manual/how-to/web-console.md"
    response = cloud.client.get(address)
    assert "script-src 'self'" in response.headers["content-security-policy"]
    page = lxml.html.fromstring(response.text)
    assert page.findtext(".//h1") == "Use the web console"
    for target in page.xpath("//main//img/@src") + page.xpath("//main//a/@href")[:3]:
        linked = cloud.client.get(urljoin(address, target))
        assert linked.status_code == 200, target
        if anchor := urlsplit(target).fragment:
            assert f'id="{anchor}"' in linked.text
    assert cloud.client.get(f"{cloud.url}/ui/manual/%2e%2e/README.md").status_code == 404
