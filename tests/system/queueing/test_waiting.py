"""Commands that wait outlast an outage, judge by their own request, and exit as their help says."""

import itertools
import subprocess
import sys
from contextlib import closing
from urllib.parse import urlsplit

import pytest

from jetbridge.client import polling
from jetbridge.client.api import Client
from tests.system.support.cloud import running
from tests.system.support.flaky_proxy import flaky_proxy
from tests.system.support.laptops import Site
from tests.system.support.moves import Guest
from tests.system.support.reservations import reservation_settings
from tests.system.support.turns import ONE_MACHINE

pytestmark = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("waiting")
    with running(folder, ONE_MACHINE, reservation_settings(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared_site, capsys, monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    shared_site.capsys, shared_site.monkeypatch = capsys, monkeypatch
    shared_site.run(shared_site.flavors["gpu.GPU"], "ana", name="train")
    shared_site.type("stop", "train")
    yield shared_site
    shared_site.reset()


@pytest.fixture
def proxy(site):
    with flaky_proxy(site.cloud.url) as proxy:
        yield proxy


def every_other_read(fault, after=None):
    """Let each GET fail once. With ``after``, that begins with a POST to such a path."""
    faults, has_begun = itertools.cycle([fault, None]), after is None

    def decide(method, path):
        nonlocal has_begun
        has_begun = has_begun or (method == "POST" and urlsplit(path).path.endswith(after))
        return next(faults) if method == "GET" and has_begun else None

    return decide


@pytest.mark.slow
def test_a_wait_for_a_job_outlasts_a_503_at_each_read(site, proxy):
    proxy.fault = every_other_read("503")
    output = site.type("run", "train", "--url", proxy.url, "--wait", "--", "true")
    assert "is simulated" in output.out
    assert "keeps trying: The database is busy." in output.err
    assert "is simulated" in site.type("logs", "train", "--url", proxy.url, "--wait").out


@pytest.mark.slow
def test_a_start_and_a_stop_outlast_a_dropped_reply_to_each_read(site, proxy):
    proxy.fault = every_other_read("drop", after="/action")
    assert "train runs" in site.type("start", "train", "--url", proxy.url, "--queue", "1h").out
    proxy.fault = every_other_read("drop", after="/action")
    assert "has given back its Tesla T4" in site.type("stop", "train", "--url", proxy.url).out


@pytest.mark.slow
def test_an_import_outlasts_dropped_polls(site, proxy, tmp_path):
    site.type("export", "train", tmp_path / "train.tar")
    proxy.fault = every_other_read("drop", after="/imports")
    output = site.type("import", tmp_path / "train.tar", "--name", "copy", "--url", proxy.url)
    assert "is running" in output.out
    assert "keeps trying" in output.err


@pytest.mark.ci
@pytest.mark.slow
def test_a_wait_in_the_queue_outlasts_a_restart_of_the_service(site):
    site.launch("other", user="bo")
    command = [sys.executable, "-m", "jetbridge.cli.main", *site.words("run", "train", "--wait", "--", "true")]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as waiting:
        assert any("in the queue" in line for line in waiting.stderr)
        login = site.cloud.client.auth
        site.cloud.stop()
        assert any("keeps trying" in line for line in waiting.stderr)
        site.cloud.start(port=urlsplit(site.cloud.url).port)
        site.cloud.client.auth = login
        site.type("stop", "other", user="bo")
        waiting.stderr.read()
    assert waiting.returncode == 0


def test_a_long_outage_ends_a_wait_with_the_code_that_the_help_names(site, proxy, monkeypatch):
    monkeypatch.setattr(polling, "OUTAGE_SECONDS", 0)
    proxy.fault = lambda method, path: "503"
    assert "was unavailable" in site.type("start", "train", "--url", proxy.url, code=4).err
    site.type("logs", "train", "--url", proxy.url, "--wait", code=124)


def test_a_service_that_has_never_answered_is_not_awaited(site, proxy):
    proxy.fault = lambda method, path: "drop"
    assert "keeps trying" not in site.type("start", "train", "--url", proxy.url, code=4).err


def test_a_refused_job_gives_125_only_with_wait(site):
    site.type("run", "nothing", "--wait", "--", "true", code=125)
    site.type("run", "nothing", "--", "true", code=3)
    site.type("logs", "train", "--wait", code=125)
    site.launch("other", user="bo")
    site.type("run", "train", "--wait", "--queue", "0", "--", "true", code=125)
    site.type("launch", "new", "--wait", "--queue", "0", "--", "true", code=125)
    site.type("run", "train", "--wait", "--queue", "soon", "--", "true", code=2)


@pytest.mark.slow
def test_an_action_is_not_judged_by_a_colleagues_later_request(site, proxy):
    guest = Guest(site.cloud, site.view("train")["id"])
    site.type("start", "train")

    def colleagues_are_quicker(method, path):
        if method == "POST":
            guest.wait_stable()
            site.type("stop", "train")
            site.launch("other", user="bo")
            site.type("start", "train", "--queue", "1h", "--no-wait", "--yes", user="ali")

    proxy.after = colleagues_are_quicker
    with closing(Client(proxy.url, "ana", "secret")) as client:
        assert client.servers.run(guest.id, {"os-stop": None}, timeout=20)["task_state"] == "powering-on"


@pytest.mark.slow
def test_a_repeated_start_is_judged_by_the_start_that_it_has_joined(site, proxy):
    server = site.view("train")["id"]
    site.launch("other", user="bo")
    site.type("start", "train", "--queue", "1h", "--no-wait")
    site.wait_queued(server)

    def lock_and_let_the_wait_end(method, path):
        if method == "POST":
            site.ok("POST", f"/servers/{server}/action", {"lock": None}, "ana")
            site.ok("POST", f"/servers/{server}/action", {"unlock": None}, "ana")
            site.cloud.advance(hours=2)

    proxy.after = lock_and_let_the_wait_end
    assert "runs" not in site.type("start", "train", "--url", proxy.url, "--queue", "1h", code=1).out


def test_a_token_that_the_service_no_longer_accepts_is_renewed(site):
    logins = []

    def login(keystone_url):
        user = {"name": "ana", "password": "secret", "domain": {"id": "default"}}
        body = {"auth": {"identity": {"methods": ["password"], "password": {"user": user}}}}
        logins.append(site.cloud.client.post(f"{site.cloud.url}/identity/v3/auth/tokens", json=body))
        return logins[-1].headers["X-Subject-Token"], None

    with closing(Client(site.cloud.url, login=login)) as client:
        client.log_in()
        token = logins[0].headers["X-Subject-Token"]
        client.send("DELETE", "/identity/v3/auth/tokens", {}, headers={"X-Subject-Token": token})
        assert [each["name"] for each in client.servers.list()] == ["train"]
    assert len(logins) == 2


@pytest.mark.parametrize(
    "command", [["C:/Program Files/Git/opt/train.sh"], ["python", "train.py", "--data=C:/Program Files/Git/data"]]
)
def test_a_path_that_git_bash_has_converted_is_refused(site, monkeypatch, command):
    monkeypatch.setenv("MSYSTEM", "MINGW64")
    assert "MSYS_NO_PATHCONV=1" in site.type("run", "train", "--", *command, code=2).err
    assert site.view("train")["job"] is None
