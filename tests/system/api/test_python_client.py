"""A script launches, awaits and stops servers, as docs/how-to/python-client.md says."""

import pickle
import re
from contextlib import closing
from pathlib import Path

import pytest

from jetbridge.client.connection import connect
from jetbridge.client.errors import ClientError
from jetbridge.client.waiting import NeverStarted, WaitTimeout
from tests.system.support.cloud import running
from tests.system.support.laptops import Site
from tests.system.support.moves import Guest
from tests.system.support.recipes import reports
from tests.system.support.reservations import reservation_settings
from tests.system.support.turns import ONE_MACHINE

PAGE = Path(__file__).parents[3] / "docs/how-to/python-client.md"
SIZE = {"flavor": "gpu.GPU", "image": "debian-13"}


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("script")
    with running(folder, ONE_MACHINE, reservation_settings(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def servers(site, monkeypatch):
    for name, value in {"URL": site.cloud.url, "USER": "ana", "PASSWORD": "secret"}.items():
        monkeypatch.setenv(f"JETBRIDGE_{name}", value)
    with closing(connect()) as client:
        yield client.servers
    site.reset()


@pytest.mark.slow
def test_the_pages_experiments_run_in_order(site, servers, capsys, tmp_path, monkeypatch):
    (tmp_path / "train.py").write_text("")
    monkeypatch.chdir(tmp_path)
    launch, experiments = re.findall("```python\n(.*?)```", PAGE.read_text(), re.DOTALL)
    exec(launch.replace("gpu.A100", SIZE["flavor"]) + experiments + "client.close()", {})
    assert capsys.readouterr().out.endswith("1 0\n2 0\n")


def test_the_pages_script_gets_the_gpu_and_gives_it_back(site, servers, capsys):
    script, names = re.search("```python\n(.*?)```", PAGE.read_text(), re.DOTALL)[1], {}
    exec(script.replace("gpu.A100", SIZE["flavor"]), names)
    names["client"].close()
    assert capsys.readouterr().out == "train has Tesla T4\n"
    stopped = site.view("train")
    assert (stopped["vm_state"], stopped["devices"]) == ("stopped", [])
    with pytest.raises(ClientError, match="does not run: it is stopped"):
        servers.wait(stopped["id"])


@pytest.mark.parametrize(
    ("path", "code"),
    [
        ("/jetbridge/v1/servers/gone", "ServerNotFound"),
        ("/compute/v2.1/servers/gone", "ServerNotFound"),
        ("/image/v2/images/gone", "NotFound"),
        ("/jetbridge/v1/hosts", "Forbidden"),
    ],
)
def test_a_refusal_of_each_api_has_the_services_code(servers, path, code):
    with closing(connect()) as client, pytest.raises(ClientError) as caught:
        client.get(path)
    assert caught.value.service_code == code


def test_a_wait_for_a_busy_gpu_times_out_fails_or_is_stopped(site, servers):
    first = servers.wait(servers.launch("first", **SIZE))["id"]
    refused = servers.launch("refused", **SIZE, queue="0")
    with pytest.raises(ClientError, match="does not run: No valid host") as caught:
        servers.wait(refused)
    assert caught.value.sentence["code"] == "busy.gpu"

    second = servers.launch("second", **SIZE, queue="1h")
    site.wait_queued(second)
    with pytest.raises(WaitTimeout, match="Its request stays"):
        servers.wait(second, timeout=0.1)
    with pytest.raises(NeverStarted):
        servers.stop(second)
    servers.stop(first)
    assert len(servers.wait(second)["devices"]) == 1

    with pytest.raises(WaitTimeout):
        servers.run(first, {"jetbridge:start": {"wait": "1h"}}, timeout=0)
    assert servers.stop(first)["task_state"] is None
    assert not site.listed()


def test_a_wait_for_the_guest_follows_its_recipes(site, servers):
    uuid = servers.wait(servers.launch("lab", **SIZE, metadata={"jetbridge:recipes": "jupyter"}))["id"]
    guest = Guest(site.cloud, uuid)
    reports(guest, "boot=done jupyter=running")
    with pytest.raises(WaitTimeout, match="still installing"):
        servers.wait(uuid, ready=True, timeout=0)
    reports(guest, "boot=done jupyter=no-packages")
    with pytest.raises(ClientError, match="lab is not ready"):
        servers.wait(uuid, ready=True)
    reports(guest, "boot=done jupyter=done")
    assert servers.wait(uuid, ready=True)["readiness"]["state"] == "ready"


def test_an_unknown_flavor_is_named(servers):
    with pytest.raises(ClientError, match="no flavor huge"):
        servers.launch("train", flavor="huge", image="debian-13")


def test_a_new_client_can_be_sent_to_another_process(servers):
    with closing(connect()) as client, closing(pickle.loads(pickle.dumps(client))) as copy:
        assert copy.servers.list() == servers.list()
