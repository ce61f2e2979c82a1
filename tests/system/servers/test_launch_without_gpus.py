"""A new server boots without its GPUs while a colleague has them, and gets them at its first turn."""

import pytest

from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.generated import size_of
from tests.system.support.laptops import Site
from tests.system.support.moves import Guest, check_agreement
from tests.system.support.reservations import reservation_settings

ROOMY_HOST_WITHOUT_GPU = host("h0", [], vcpus=64, memory_mb=262144)


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("without-gpus")
    hosts = fleet(ROOMY_HOST_WITHOUT_GPU, host("h1", [gpu(1)], vcpus=16, memory_mb=65536))
    with running(folder, hosts, reservation_settings(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared_site, capsys, monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    shared_site.capsys, shared_site.monkeypatch = capsys, monkeypatch
    yield shared_site
    shared_site.reset()


def create(site, server=(), **fields):
    flavor = site.ok("GET", "/jetbridge/v1/launch-options", user="ana")["defaults"]["flavor"]
    new = {"name": "new", "flavorRef": flavor, "imageRef": site.image, "networks": "none", **dict(server)}
    return site.send("POST", "/servers", {"server": new, "jetbridge:without_gpus": True, **fields}, "ana")


def test_a_newcomer_prepares_beside_a_colleague_and_then_takes_a_turn(site):
    site.launch("theirs", user="bo")
    assert "without its GPUs" in site.type("launch", "mine", "--without-gpus", "--until-running").out
    guest = Guest(site.cloud, site.view("mine")["id"])
    assert site.cloud.owned_addresses(guest.id) == []
    assert size_of(guest) == (2, 4096)
    assert site.cloud.show(guest.id)["OS-EXT-SRV-ATTR:host"] == "h1"
    check_agreement(site.cloud)
    site.type("stop", "theirs", user="bo")
    site.type("stop", "mine")
    site.type("start", "mine")
    assert len(parse_domain(guest.xml).hostdevs) == 1
    assert size_of(guest) == size_of_flavor(site, guest)
    site.audit()


def size_of_flavor(site, guest):
    flavor = site.cloud.show(guest.id)["flavor"]
    return flavor["vcpus"], flavor["ram"]


def test_it_leaves_a_free_gpu_its_memory(site):
    site.cloud.wait(create(site).raise_for_status().json()["server"]["id"], "ACTIVE")
    site.launch("theirs", "--queue", "0", user="bo")
    assert site.view("theirs", "bo")["footprint"] == "full"


@pytest.mark.parametrize(
    ("fields", "refusal"),
    [
        ({"jetbridge:job": {"command": ["true"]}}, "a job gets the GPUs"),
        ({"jetbridge:duration": "1h"}, "has no time limit"),
        ({"server": {"min_count": 2}}, "one by one"),
    ],
)
def test_what_needs_a_turn_is_refused(site, fields, refusal):
    response = create(site, **fields)
    assert response.status_code == 400
    assert refusal in response.text


@pytest.mark.parametrize("words", [("--for", "1h"), ("--", "true")])
def test_the_command_refuses_what_needs_a_turn(site, words):
    assert "--without-gpus" in site.type("launch", "mine", "--without-gpus", *words, code=2).err
