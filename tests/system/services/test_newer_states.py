"""The client and the commands take the states of a newer service, which a proxy puts into the responses."""

import json
import re
import tarfile
from contextlib import closing

import pytest

from jetbridge.cli.admin.devices import cleaning_note
from jetbridge.cli.main import run
from jetbridge.client.api import Client
from jetbridge.client.errors import ClientError
from tests.system.support.cloud import running
from tests.system.support.flaky_proxy import flaky_proxy
from tests.system.support.laptops import Site
from tests.system.support.reservations import reservation_settings
from tests.system.support.turns import ONE_MACHINE

pytestmark = pytest.mark.all_in_one

NEW = "hibernated"
ALL_FIELDS = ("state", "vm_state", "task_state", "power_state", "footprint", "status", "condition")


def with_new_state(*fields):
    """Return a rewrite that gives these fields of Jetbridge's own results the new state, unless they are null."""

    def replace(view):
        return {key: NEW if key in fields and isinstance(value, str) else value for key, value in view.items()}

    def rewrite(path, content):
        if not path.startswith("/jetbridge/v1") or not content.startswith(b"{"):
            return content
        return json.dumps(json.loads(content, object_hook=replace)).encode()

    return rewrite


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("newer")
    with running(folder, ONE_MACHINE, reservation_settings(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared_site, capsys, monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    shared_site.capsys, shared_site.monkeypatch = capsys, monkeypatch
    shared_site.run(shared_site.flavors["gpu.GPU"], "ana", name="train")
    yield shared_site
    shared_site.reset()


@pytest.fixture
def proxy(site):
    with flaky_proxy(site.cloud.url) as proxy:
        proxy.rewrite = with_new_state(*ALL_FIELDS)
        yield proxy


def test_commands_show_a_state_that_they_do_not_know(site, proxy):
    for command in ("list", "servers", "explain train", "who", "hosts", "devices", "status"):
        user = "admin" if command in ("hosts", "devices", "status") else "ana"
        assert NEW in site.type(*command.split(), "--url", proxy.url, user=user).out, command


def test_a_stop_and_a_start_end(site, proxy):
    site.type("stop", "train", "--url", proxy.url)
    assert "stopped" in site.type("list").out
    proxy.rewrite = with_new_state("state", "task_state")
    site.type("start", "train", "--url", proxy.url)
    assert "stopped" not in site.type("list").out


def test_a_wait_for_a_job_ends(site, proxy):
    site.type("stop", "train")
    proxy.rewrite = with_new_state("state", "task_state")
    output = site.type("run", "train", "--url", proxy.url, "--wait", "--json", "--", "true")
    job = json.loads(output.out)
    assert (job["state"], job["exit_code"]) == (NEW, 0)


def test_the_client_returns_the_state_and_its_waits_end(site, proxy):
    with closing(Client(proxy.url, "admin", "secret")) as client:
        (server,) = client.servers.list()
        assert server["vm_state"] == NEW
        with pytest.raises(ClientError, match=f"does not run: it is {NEW}"):
            client.servers.wait(server["id"], timeout=20)
        proxy.rewrite = with_new_state("state")
        assert client.servers.wait(server["id"], ready=True, timeout=20)["readiness"]["state"] == NEW


def test_an_export_is_downloaded_once_it_no_longer_prepares(site, proxy, tmp_path):
    later_requests = []

    def rewrite(path, content):
        """Replace only the first ``ready``, so that a command which waits for that state fails instead of hanging."""
        if later_requests or (re.search(r"/exports/\d+$", path) and b'"ready"' in content):
            later_requests.append(path)
        return with_new_state("state")(path, content) if len(later_requests) == 1 else content

    proxy.rewrite = rewrite
    site.type("export", "train", tmp_path / "train.tar", "--url", proxy.url)
    assert later_requests[1].endswith("/file")
    assert tarfile.is_tarfile(tmp_path / "train.tar")


def test_a_cleaning_is_called_neither_done_nor_failed(site, proxy):
    site.type("stop", "train")
    (device, *_) = site.ok("GET", "/jetbridge/v1/devices")["devices"]
    assert cleaning_note({**device, "used": True, "cleaning": {"state": NEW}}) == f"its cleaning is {NEW}"
    options = "--url", proxy.url, "--user", "admin", "--password", "secret"
    assert run(["devices", "clean", device["host"], device["address"], "--by-hand", *options]) == 0
    assert f"the cleaning is {NEW}" in site.capsys.readouterr().out
