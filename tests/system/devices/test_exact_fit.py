"""A boot, the queue, a reservation and ``jetbridge.core`` all get devices that depend on each other, if any fit."""

import pytest

from jetbridge.core import Flavor, describe_host
from tests.system.support.cloud import T4_ALIAS, fleet, gpu, host, running
from tests.system.support.queues import WAIT
from tests.system.support.reservations import ReservationClient, in_hours, reservation_settings

pytestmark = pytest.mark.all_in_one


def card(bus, group, product, sound):
    """Return a GPU and its audio function, both on their host drivers."""
    audio = gpu(bus, address=f"0000:{bus:02x}:00.1", product_id=sound, iommu_group=group, driver="snd_hda_intel")
    return [gpu(bus, product_id=product, iommu_group=group, driver="nouveau"), audio]


HOSTS = {
    "mixed": [*card(1, 101, "2204", "1aef"), *card(2, 101, "2206", "1aef"), *card(3, 103, "2204", "1aef")],
    "pair": [gpu(bus, product_id="102d", iommu_group=101, driver="nouveau") for bus in (1, 2)],
    "two-cards": [*card(1, 101, "2684", "22ba"), *card(2, 102, "2684", "22ba")],
}
PRODUCTS = {"A": "2204", "B": "2206", "AUDIO": "1aef", "K80": "102d", "RTX": "2684", "RTX_AUDIO": "22ba"}
PCI = {
    "device_spec": [{"vendor_id": "10de"}],
    "alias": [{"name": name, "vendor_id": "10de", "product_id": product} for name, product in PRODUCTS.items()],
}
CASES = [("mixed", "A:1,AUDIO:1", ["03:00.0", "03:00.1"]), ("pair", "K80:2", ["01:00.0", "02:00.0"])]


def asking(aliases):
    return {"pci_passthrough:alias": aliases}


@pytest.fixture(scope="module", params=["alias", pytest.param("placement", marks=pytest.mark.slow)])
def service(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("exact-fit")
    in_placement = request.param == "placement"
    content = fleet(
        *(host(name, devices) for name, devices in HOSTS.items()),
        pci={**PCI, "report_in_placement": in_placement},
        filter_scheduler={"pci_in_placement": in_placement},
    )
    with running(folder, content, reservation_settings(folder)) as cloud:
        yield ReservationClient(cloud)


@pytest.fixture
def teams(service):
    yield service
    service.clear()


@pytest.mark.ci
@pytest.mark.parametrize(("name", "aliases", "expected"), CASES)
def test_the_library_a_boot_and_a_waiting_server_get_the_same_devices(teams, name, aliases, expected):
    addresses = [f"0000:{address}" for address in expected]
    fit = describe_host(devices=HOSTS[name], config={"pci": PCI}).fit(Flavor(2, 1024, asking(aliases)))
    assert [device.address for device in fit.devices] == addresses

    flavor = teams.flavor(asking(aliases) | WAIT)
    first = teams.run(flavor)
    assert teams.cloud.owned_addresses(first) == addresses
    second = teams.join(flavor)
    teams.remove(first)
    teams.active(second)
    assert teams.cloud.owned_addresses(second) == addresses


@pytest.mark.parametrize("aliases", [aliases for _, aliases, _ in CASES])
def test_such_devices_can_be_reserved_once_and_are_then_kept(teams, aliases):
    flavor = teams.flavor(asking(aliases))
    teams.reserve(flavor, start=in_hours(1))
    teams.refused(409, flavor, start=in_hours(1))
    assert "promised to a reservation" in teams.refusal(flavor, "bo")


@pytest.mark.parametrize("aliases", ["A:1", "A:1,AUDIO:1"])
def test_a_reserved_group_leaves_the_lone_card_to_a_flavor_that_cannot_use_the_group(teams, aliases):
    teams.reserve(teams.flavor(asking("A:1,B:1")), start=in_hours(1))
    server = teams.run(teams.flavor(asking(aliases)), "bo")
    assert teams.cloud.owned_addresses(server) == ["0000:03:00.0", "0000:03:00.1"]


def test_a_flavor_that_names_the_audio_function_takes_only_one_card_of_a_reservation(teams):
    flavor = teams.flavor(asking("RTX:1,RTX_AUDIO:1"))
    for _ in range(2):
        teams.reserve(flavor, start=in_hours(1))
    teams.refused(409, flavor, start=in_hours(1))


@pytest.mark.slow
def test_a_refusal_counts_only_the_devices_with_the_trait_of_the_alias(tmp_path):
    lines = [{"address": "0000:01:00.0", "traits": "fast"}, {"address": "0000:02:00.0"}]
    pci = {"device_spec": lines, "alias": [{**T4_ALIAS, "traits": "fast"}], "report_in_placement": True}
    content = fleet(host("h1", [gpu(1), gpu(2)]), pci=pci, filter_scheduler={"pci_in_placement": True})
    with running(tmp_path, content, reservation_settings(tmp_path)) as cloud:
        teams = ReservationClient(cloud)
        flavor = teams.flavor(asking("GPU:1"))
        teams.run(flavor)
        assert "1 device of GPU in all, none of them free" in teams.refusal(flavor, "admin")
