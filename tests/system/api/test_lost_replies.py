"""A command whose change was accepted goes on when the reply is lost. It never reports that as a refusal."""

import json
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

import pytest

from jetbridge.api.middleware import replies
from jetbridge.api.middleware.replies import RecentReplies, Reply, request_id_prefix
from jetbridge.cli.main import run
from jetbridge.client import lost_replies
from tests.system.support.cloud import running
from tests.system.support.flaky_proxy import flaky_proxy
from tests.system.support.laptops import Site
from tests.system.support.reservations import reservation_settings
from tests.system.support.turns import ONE_MACHINE

pytestmark = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("lost-replies")
    with running(folder, ONE_MACHINE, reservation_settings(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared_site, capsys, monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    shared_site.capsys, shared_site.monkeypatch = capsys, monkeypatch
    yield shared_site
    shared_site.reset()


@pytest.fixture
def proxy(site):
    """It loses the reply to each change."""
    with flaky_proxy(site.cloud.url) as proxy:
        proxy.fault = lambda method, path: None if method == "GET" else "lose"
        yield proxy


def starts(site):
    actions = site.ok("GET", f"/servers/{site.view('train')['id']}/os-instance-actions")["instanceActions"]
    return [each["action"] for each in actions].count("start")


@pytest.mark.slow
@pytest.mark.parametrize("loss", ["lose", "504"])
def test_commands_find_their_requests_and_go_on(site, proxy, tmp_path, loss):
    proxy.fault = lambda method, path: None if method == "GET" else loss

    def typed(command, *words, **more):
        return site.type(command, "--url", proxy.url, *words, **more)

    assert "is simulated" in typed("launch", "train", "--wait", "--", "true").out
    assert json.loads(typed("run", "train", "--wait", "--json", "--", "false", code=1).out)["command"] == ["false"]
    assert "train runs" in typed("start", "train").out
    assert "already" in typed("start", "train", code=1).err
    assert (site.names(), starts(site)) == (["train"], 2)
    typed("export", "train", tmp_path / "train.tar")
    typed("delete", "train", "--yes")
    typed("import", tmp_path / "train.tar")
    assert site.names() == ["train"]


def test_a_reservation_is_made_once_and_shown(site, proxy, capsys):
    site.monkeypatch.setenv("JETBRIDGE_URL", proxy.url)
    words = ["reservation", "create", "--flavor", "gpu.GPU", "--duration", "1h", "--json"]
    assert run([*words, "--user", "ana", "--password", "secret"]) == 0
    (stored,) = site.ok("GET", "/jetbridge/v1/reservations")["reservations"]
    assert stored["id"] in capsys.readouterr().out


@pytest.mark.ci
@pytest.mark.slow
def test_a_server_and_a_job_are_found_after_a_restart_of_the_service(site, proxy):
    def restart(method, path):
        if method == "POST" and urlsplit(path).path.endswith(("/servers", "/job")):
            login = site.cloud.client.auth
            site.cloud.stop()
            site.cloud.start(port=urlsplit(site.cloud.url).port)
            site.cloud.client.auth = login

    proxy.after = restart
    site.type("launch", "train", "--url", proxy.url, "--wait", "--", "true")
    site.type("run", "train", "--url", proxy.url, "--wait", "--", "false", code=1)
    assert (site.names(), starts(site)) == (["train"], 1)


def test_an_unknown_outcome_has_another_code_than_a_refusal(site, proxy, monkeypatch):
    monkeypatch.setattr(lost_replies, "ARRIVAL_SECONDS", 0)
    proxy.fault = lambda method, path: "drop" if path == "/compute/v2.1/servers" else None
    for options, code in ((["--wait"], 124), ([], 4)):
        output = site.type("launch", "train", "--url", proxy.url, *options, "--", "true", code=code)
        assert "may have been carried out" in output.err


def test_only_its_sender_finds_a_request_and_another_request_with_its_key_gets_another_id(site):
    def dismiss(query):
        headers = {"Jetbridge-Request-Key": "mine"}
        reply = site.send("POST", f"/jetbridge/v1/notices/dismiss{query}", {"ids": [1]}, "ana", headers=headers)
        return reply.headers["x-openstack-request-id"]

    first, second = dismiss(""), dismiss("?other")
    outcomes = {user: site.ok("GET", "/jetbridge/v1/requests/mine", user=user) for user in ("ana", "ali", "admin")}
    assert first != second == outcomes["ana"]["request_id"]
    assert [each["state"] for each in outcomes.values()] == ["answered", "unknown", "unknown"]


def test_a_repeated_request_is_carried_out_once_unless_it_has_failed(site):
    volumes = f"{site.cloud.url}/volume/v3/volumes"

    def create(user="ana", size=1):
        headers = {"Jetbridge-Request-Key": "repeated"}
        return site.send("POST", volumes, {"volume": {"size": size}}, user, headers=headers)

    assert create(size=0).status_code == 400
    with ThreadPoolExecutor(4) as pool:
        repeats = [*pool.map(create, ["ana"] * 4), create()]
    assert {(reply.status_code, reply.headers["content-type"]) for reply in repeats} == {(202, "application/json")}
    (volume,) = {reply.json()["volume"]["id"] for reply in repeats}
    assert [each["id"] for each in site.ok("GET", volumes, user="ana")["volumes"]] == [volume]
    assert create("ali").json()["volume"]["id"] != volume


def test_the_oldest_replies_are_forgotten_first():
    kept = RecentReplies()
    for key in "abc":
        kept.store("ana", Reply(request_id_prefix(key), 200, bytes(replies.MAX_BYTES // 3)))
    assert [kept.find("ana", key) is not None for key in "abc"] == [False, True, True]
