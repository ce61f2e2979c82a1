"""A failed start tries another card, on every path that claims devices and for every device model."""

from __future__ import annotations

import pytest

from jetbridge.cli.main import run
from tests.system.support.bad_cards import ERROR, RELEASES, card, enable, failing, health, spare_cards, starts
from tests.system.support.cloud import running
from tests.system.support.moves import (
    EVERYTHING,
    KINDS,
    Guest,
    check_agreement,
    delete_all,
    flavor,
    force_down,
    prepare,
    remove,
)

MODELS = ["pci", *(pytest.param(kind, marks=pytest.mark.slow) for kind in ("vgpu", "accelerator"))]
PCI = KINDS["pci"]


@pytest.fixture(scope="module", params=["placement", pytest.param("alias", marks=pytest.mark.slow)])
def shared(request, tmp_path_factory):
    in_placement = request.param == "placement"
    with running(tmp_path_factory.mktemp("cards"), spare_cards(in_placement=in_placement)) as cloud:
        cloud.set_faults = lambda **faults: cloud.reload(spare_cards(in_placement=in_placement, **faults))
        prepare(cloud)
        yield cloud


@pytest.fixture
def cloud(shared):
    yield shared
    force_down(shared, "h1", False)
    shared.set_faults()
    shared.update_resources("h1")
    delete_all(shared)
    for name, address in health(shared):
        enable(shared, name, address)
    shared.execute_sql("UPDATE device_health SET start_error = NULL, unproven_for = NULL")


def failed_boot(cloud, specs):
    return cloud.wait(cloud.boot(flavor(cloud, specs), host="h1"), "ERROR")["fault"]["message"]


def check_avoids(guest, name, bad):
    assert guest.running_on == [name]
    assert health(guest.cloud) == {(name, bad): "suspect"}
    check_agreement(guest.cloud)


@pytest.mark.parametrize("kind", MODELS)
def test_a_build_takes_another_card_and_the_first_is_then_chosen_last(cloud, kind):
    cloud.set_faults(h1=failing(card(kind)))
    before = len(starts(cloud, "h1"))
    first = Guest.boot(cloud, KINDS[kind])
    check_avoids(first, "h1", card(kind))
    remove(first)
    Guest.boot(cloud, KINDS[kind])
    assert starts(cloud, "h1")[before:] == [False, True, True]


@pytest.mark.parametrize("kind", MODELS)
def test_a_released_server_starts_on_another_card_with_its_port_and_data(cloud, kind):
    guest = Guest.boot(cloud, KINDS[kind] | RELEASES, "port")
    guest.do("os-stop")
    port = guest.devices
    cloud.set_faults(h1=failing(card(kind)))
    assert guest.do("os-start") == "ACTIVE"
    check_avoids(guest, "h1", card(kind))
    assert port < guest.devices
    assert guest.read() == guest.id


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["pci", "vgpu", "accelerator"])
@pytest.mark.parametrize("action", ["migrate", "unshelve", "evacuate", "resize"])
def test_a_move_takes_another_card_of_its_destination(cloud, action, kind):
    guest, target = Guest.boot(cloud, {} if action == "resize" else KINDS[kind]), "h1" if action == "resize" else "h2"
    cloud.set_faults(**{target: failing(card(kind))})
    if action == "resize":
        guest.resize(KINDS[kind])
    elif action == "unshelve":
        guest.do("shelve")
        guest.do("unshelve", {"host": "h2"})
    elif action == "evacuate":
        force_down(cloud, "h1")
        version = {"OpenStack-API-Version": "compute 2.94"}  # later ones leave the server stopped
        cloud.client.post(f"/servers/{guest.id}/action", json={"evacuate": {}}, headers=version).raise_for_status()
        assert guest.wait_stable() == "ACTIVE"
        force_down(cloud, "h1", False)
        cloud.update_resources("h1")
    else:
        guest.do("migrate")
    if action in ("resize", "migrate"):
        check_agreement(cloud)
        guest.do("confirmResize")
    check_avoids(guest, target, card(kind))


@pytest.mark.slow
def test_a_start_that_moves_its_server_takes_another_card_there(cloud):
    guest = Guest.boot(cloud, EVERYTHING | RELEASES)
    guest.do("os-stop")
    Guest.boot(cloud, {"pci_passthrough:alias": "GPU:4"})
    cloud.set_faults(h2=failing(card("vgpu"), error=f"vfio {card('vgpu')}: {ERROR}"))
    assert guest.do("os-start") == "ACTIVE"
    check_avoids(guest, "h2", card("vgpu"))
    assert guest.read() == guest.id


@pytest.mark.slow
def test_a_server_from_the_queue_takes_another_card(cloud):
    holder = Guest.boot(cloud, {"pci_passthrough:alias": "GPU:4"})
    cloud.set_faults(h1=failing(card("pci")))
    waiter = Guest(cloud, cloud.boot(flavor(cloud, PCI | {"jetbridge:wait": "1h"}), host="h1"))
    cloud.until(lambda: cloud.sql("SELECT id FROM builds WHERE step = 'wait' AND state = 'waiting'"), "it waits")
    remove(holder)
    assert waiter.wait_stable() == "ACTIVE"
    check_avoids(waiter, "h1", card("pci"))


def test_at_most_two_other_cards_are_tried_and_a_fault_of_the_host_blames_none(cloud):
    cloud.set_faults(h1=failing())
    before = len(starts(cloud, "h1"))
    assert ERROR in failed_boot(cloud, PCI)
    assert starts(cloud, "h1")[before:] == [False] * 3
    assert health(cloud) == {}


def test_a_suspect_card_that_fails_again_is_quarantined_but_not_for_a_bad_image(cloud, capsys):
    bad = card("pci")
    cloud.set_faults(h1=failing(bad))
    Guest.boot(cloud, PCI)
    Guest.boot(cloud, {"pci_passthrough:alias": "GPU:2"})
    run(["status", "--url", cloud.url])
    assert f"Card {bad} of host h1 is suspect" in capsys.readouterr().out
    cloud.set_faults(h1=failing(error="qcow2: Image is corrupt"))
    failed_boot(cloud, PCI)
    assert health(cloud) == {("h1", bad): "suspect"}
    cloud.set_faults(h1=failing(bad))
    failed_boot(cloud, PCI)
    cloud.until(lambda: health(cloud) == {("h1", bad): "quarantined"}, "the card is quarantined")
    enable(cloud, "h1", bad)
    assert health(cloud) == {}


@pytest.mark.slow
def test_a_card_that_failed_alone_is_suspect_once_the_same_request_works_on_another(cloud):
    one, bad = flavor(cloud, PCI), card("pci", 3)
    cloud.set_faults(h1=failing(bad))
    holder = Guest.boot(cloud, {"pci_passthrough:alias": "GPU:3"})
    cloud.wait(cloud.boot(one, host="h1"), "ERROR")
    assert health(cloud) == {}
    remove(holder)
    cloud.wait(cloud.boot(one, host="h1"), "ACTIVE")
    assert health(cloud) == {("h1", bad): "suspect"}


@pytest.mark.slow
def test_a_successful_start_clears_a_suspect_card(cloud):
    cloud.set_faults(h1=failing(card("pci")))
    Guest.boot(cloud, PCI)
    cloud.set_faults()
    Guest.boot(cloud, {"pci_passthrough:alias": "GPU:3"})
    assert health(cloud) == {}


@pytest.mark.parametrize(("error", "attempts"), [(ERROR, 3), (f"vfio {card('pci', 2)}: {ERROR}", 2)])
@pytest.mark.slow
def test_of_several_gpus_only_the_bad_one_is_blamed(cloud, error, attempts):
    Guest.boot(cloud, PCI)
    cloud.set_faults(h1=failing(card("pci", 2), error=error))
    before = len(starts(cloud, "h1"))
    guest = Guest.boot(cloud, {"pci_passthrough:alias": "GPU:2"})
    assert guest.devices == {card("pci", 1), card("pci", 3)}
    assert len(starts(cloud, "h1")) - before == attempts
    check_avoids(guest, "h1", card("pci", 2))


def test_a_device_that_a_stopped_server_kept_is_not_exchanged(cloud):
    guest = Guest.boot(cloud, PCI)
    guest.do("os-stop")
    cloud.set_faults(h1=failing(card("pci")))
    assert guest.attempt("os-start") == "SHUTOFF"
    assert guest.devices == {card("pci")}
    assert health(cloud) == {}


@pytest.mark.slow
def test_a_resize_does_not_exchange_the_gpu_that_the_server_keeps(cloud):
    guest = Guest.boot(cloud, PCI)
    cloud.set_faults(h1=failing(card("pci", 1)))
    guest.resize({"pci_passthrough:alias": "GPU:2"})
    assert guest.devices == {card("pci"), card("pci", 2)}
    guest.do("revertResize")
    assert guest.devices == {card("pci")}
    check_avoids(guest, "h1", card("pci", 1))


@pytest.mark.slow
def test_the_function_of_a_port_is_not_exchanged(cloud):
    guest = Guest.boot(cloud, PCI | RELEASES, "port")
    guest.do("os-stop")
    port = guest.devices
    cloud.set_faults(h1=failing(*port))
    assert guest.attempt("jetbridge:startOnHost") == "SHUTOFF"
    assert guest.devices == port
    assert health(cloud) == {}
