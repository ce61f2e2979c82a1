"""A server without its GPUs runs beside a colleague, and never keeps a free GPU from being used."""

from __future__ import annotations

import pytest

from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import running
from tests.system.support.drives import add_iso
from tests.system.support.generated import GENERATED, Team, machines, size_of
from tests.system.support.moves import check_agreement
from tests.system.support.queues import WAIT
from tests.system.support.teams import with_users

WITHOUT_GPUS = "jetbridge:startWithoutGpus"
FULL, SMALL = (GENERATED.vcpus, GENERATED.memory_mb), (2, 4096)


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("small-size")
    with running(folder, machines("h1"), with_users(folder)) as cloud:
        yield Team(cloud)


@pytest.fixture
def team(shared):
    yield shared
    shared.reset("h1")


def test_a_server_runs_small_beside_a_colleague_and_then_in_full_again(team):
    guest = team.running(generated := team.generated())
    before = parse_domain(guest.xml)
    guest.do("os-stop")
    colleague = team.run(generated, "bo")
    team.ok("POST", f"/servers/{guest.id}/action", {WITHOUT_GPUS: None})
    assert guest.wait_stable() == "ACTIVE"
    assert size_of(guest) == SMALL
    assert "small size, with 2 vCPUs and 4096 MiB" in guest.message
    assert team.cloud.show(guest.id)["flavor"]["ram"] == GENERATED.memory_mb
    check_agreement(team.cloud)
    team.remove(colleague)
    guest.do("os-stop")
    guest.do("os-start")
    assert parse_domain(guest.xml) == before
    assert guest.message == ""


def test_the_gpu_stays_usable_during_a_rescue_and_after_it(team):
    guest = team.released(generated := team.generated())
    assert guest.do("rescue") == "RESCUE"
    assert "small size" in guest.message
    team.remove(team.run(generated, "bo"))
    assert guest.do("unrescue") == "ACTIVE"
    assert size_of(guest) == SMALL
    team.run(generated, "bo")


def test_a_flavor_that_leaves_room_for_the_gpu_keeps_its_size(team):
    guest = team.released(team.generated(vcpus=4, ram=8192))
    guest.do(WITHOUT_GPUS)
    assert size_of(guest) == (4, 8192)
    assert guest.message == ""


def test_a_server_leaves_the_memory_of_a_gpu_that_a_smaller_one_has_now(team):
    guest = team.released(generated := team.generated())
    colleague = team.run(team.generated(vcpus=2, ram=8192), "bo")
    guest.do(WITHOUT_GPUS)
    assert size_of(guest) == SMALL
    team.remove(colleague)
    team.run(generated, "bo")


@pytest.mark.parametrize("device", [{"pci_passthrough:alias": "10de-20b5:1"}, {"resources:VGPU": "1"}])
def test_a_flavor_for_a_model_that_the_host_lacks_does_not_count(team, device):
    guest = team.released(team.generated(vcpus=4, ram=8192))
    team.flavor(device, ram=61440)
    assert guest.do(WITHOUT_GPUS) == "ACTIVE"
    assert size_of(guest) == (4, 8192)


@pytest.mark.slow
def test_a_modest_flavor_leaves_the_memory_of_the_generated_one(team):
    guest, generated = team.released(team.generated(ram=24576)), team.generated()
    guest.do(WITHOUT_GPUS)
    assert size_of(guest) == SMALL
    team.run(generated, "bo")


@pytest.mark.slow
def test_a_small_server_that_would_lock_the_gpu_is_refused_or_waits(team):
    generated = team.generated()
    refused, waiting = team.released(generated), team.released(team.generated(WAIT))
    filler = team.run(team.flavor({}, ram=8192))
    assert refused.attempt(WITHOUT_GPUS) == "SHUTOFF"
    assert "would leave a free GPU without its memory" in refused.message
    team.act(waiting.id, WITHOUT_GPUS)
    team.wait_queued(waiting.id)
    team.remove(team.run(generated, "bo"))
    team.remove(filler)
    team.active(waiting.id)
    assert size_of(waiting) == SMALL


@pytest.mark.slow
def test_small_servers_leave_the_host_its_own_memory(team):
    generated = team.generated()
    guests = [team.released(generated) for _ in range(3)]
    team.run(generated, "bo")
    assert [guest.attempt(WITHOUT_GPUS) for guest in guests] == ["ACTIVE", "ACTIVE", "SHUTOFF"]


@pytest.mark.slow
def test_a_small_size_has_no_settings_for_the_flavors_cpus(team):
    guest = team.released(team.generated({"hw:cpu_sockets": "3", "hw:cpu_cores": "4"}))
    guest.do(WITHOUT_GPUS)
    guest.do("reboot", {"type": "HARD"})
    assert size_of(guest) == SMALL


@pytest.mark.slow
def test_a_small_size_has_the_memory_that_the_rescue_image_needs(team):
    guest = team.released(team.generated())
    guest.do("rescue", {"rescue_image_ref": add_iso(team.cloud, min_ram=6144)})
    assert size_of(guest) == (2, 6144)


def test_an_image_that_needs_more_than_the_small_size_gets_it_or_is_refused(team):
    guest, image = team.released(team.generated()), add_iso(team.cloud, min_ram=6144)
    guest.do(WITHOUT_GPUS)
    for request in ({"rebuild": {"imageRef": image}}, {"rescue": {"rescue_image_ref": image}}):
        refusal = team.send("POST", f"/servers/{guest.id}/action", request)
        assert refusal.status_code == 409
        assert f"4096 MiB while it runs without its GPUs. Run `jetbridge stop {guest.id}`" in refusal.text
    guest.do("os-stop")
    guest.do("rebuild", {"imageRef": image})
    guest.do(WITHOUT_GPUS)
    assert size_of(guest) == (2, 6144)
