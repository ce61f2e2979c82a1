"""A request that may wait gets a GPU or a place in the queue, whoever else is faster."""

import json
import os
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.flaky_proxy import flaky_proxy
from tests.system.support.forked_commands import folder_with_commands
from tests.system.support.laptops import Site
from tests.system.support.reservations import reservation_settings

GPUS = 4
FLEET = fleet(*(host(name, [gpu(1), gpu(2)], vcpus=32, memory_mb=131072) for name in ("h1", "h2")))
MEMBERS = ("ana", "ali", "bo")


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("simultaneous")
    with running(folder, FLEET, reservation_settings(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared_site, capsys, monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    shared_site.capsys, shared_site.monkeypatch = capsys, monkeypatch
    yield shared_site
    shared_site.reset()


def settled_states(site, servers):
    """Return the sorted states, once each server waits in the queue or has no task."""

    def states():
        waiting = {uuid for uuid, entry in site.listed().items() if entry["state"] == "waiting"}
        views = [each for each in site.ok("GET", "/jetbridge/v1/servers")["servers"] if each["id"] in servers]
        if any(each["task_state"] and each["id"] not in waiting for each in views):
            return None
        return sorted("waiting" if each["task_state"] else each["vm_state"] for each in views)

    return site.cloud.until(states, "each server runs, waits or has failed")


def test_a_launch_whose_gpu_is_taken_after_its_dry_run_joins_the_queue(site):
    def colleagues_are_faster(method, path):
        for _ in range(GPUS if "/dry-run" in path else 0):
            site.run(site.flavors["gpu.GPU"], "bo")

    with flaky_proxy(site.cloud.url) as proxy:
        proxy.after = colleagues_are_faster
        server = json.loads(site.type("launch", "late", "--no-wait", "--json", "--url", proxy.url).out)
    assert settled_states(site, [server["id"]]) == ["waiting"]


@pytest.mark.ci
@pytest.mark.parametrize(
    ("clients", "rounds"),
    [pytest.param(8, 1, marks=pytest.mark.slow), pytest.param(25, 10, marks=pytest.mark.long_only)],
)
@pytest.mark.timeout(900)
def test_each_of_many_clients_that_launch_at_once_gets_a_gpu_or_a_place(site, tmp_path, clients, rounds):
    """The commands of one member share a home, so they also race to create and register an SSH key."""
    program = folder_with_commands() / "jetbridge"

    def launch(number):
        user = MEMBERS[number % len(MEMBERS)]
        (home := tmp_path / user).mkdir(exist_ok=True)
        words = site.words("launch", f"s{number}", "--no-wait", "--json", user=user)
        environment = {**os.environ, "HOME": str(home)}
        return subprocess.run([program, *words], env=environment, input="", capture_output=True, text=True)

    for _ in range(rounds):
        with ThreadPoolExecutor(clients) as pool:
            results = list(pool.map(launch, range(clients)))
        assert [each.stderr for each in results if each.returncode] == []
        servers = [json.loads(each.stdout)["id"] for each in results]
        assert settled_states(site, servers) == ["active"] * GPUS + ["waiting"] * (clients - GPUS)
        site.reset()


@pytest.mark.slow
@pytest.mark.parametrize(("off", "action"), [("jetbridge:stop", "jetbridge:start"), ("shelve", "jetbridge:unshelve")])
def test_an_accepted_start_waits_if_it_is_overtaken(site, off, action):
    def stopped():
        server = site.run(site.flavors["gpu.GPU"], "ana")
        site.act(server, off)
        site.cloud.wait(server, "SHUTOFF", "SHELVED_OFFLOADED")
        return server

    def start(server):
        return site.send("POST", f"/servers/{server}/action", {action: {"wait_if_overtaken": True}}, "ana")

    *racing, late = [stopped() for _ in range(5)]
    for _ in range(GPUS - 1):
        site.run(site.flavors["gpu.GPU"], "bo")
    with ThreadPoolExecutor(len(racing)) as pool:
        replies = dict(zip(racing, pool.map(start, racing), strict=True))
    accepted = [server for server, reply in replies.items() if reply.is_success]
    assert settled_states(site, accepted) == ["active"] + ["waiting"] * (len(accepted) - 1)
    for refusal in (start(late), *(reply for reply in replies.values() if not reply.is_success)):
        assert refusal.json()["conflictingRequest"]["jetbridge:sentence"]["fields"]["wait"] == "7d"
