"""A guest sees the NUMA nodes of its GPUs, and with a flavor key their cliques, on whichever cards it starts."""

import pytest

from jetbridge.cli.main import run
from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import running
from tests.system.support.firmware import add_image
from tests.system.support.gpu_layouts import PEERS, cells, cliques, host_side, machine, seen_nodes
from tests.system.support.large_gpus import CARDS, large_gpus, set_version, wants, warnings
from tests.system.support.moves import Guest, check_agreement, delete_all, flavor, remove

pytestmark = pytest.mark.all_in_one
TURNS = {"jetbridge:release_on_stop": "true"}
PREFERRED = [("preferred", "0"), ("preferred", "1")]
HOSTS = [
    machine("h1", [0, 0, 1, 1]),
    machine("h2", [1, 3, 3, 3], 0x20, cells=4),
    machine("desktop", [None, None], 0x30, cells=1, card=CARDS["rtx"]),
]


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("state"), large_gpus(*HOSTS)) as started:
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def boot(cloud, count, specs=None, on="h1", **size):
    return Guest.boot(cloud, wants(f"l40s:{count}", **specs or {}), on=on, **{"vcpus": 4, "ram": 4096, **size})


def audit(cloud):
    """Notices count, because an edit by hand is one."""
    return cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"]


def test_the_generated_flavor_shows_each_gpu_at_its_node_and_only_prefers_the_memory(cloud):
    cloud.client.post(f"{cloud.url}/jetbridge/v1/flavor-proposals").raise_for_status()
    generated = {each["name"]: each for each in cloud.client.get("/flavors/detail").json()["flavors"]}["gpu.l40s.x4"]
    guest = Guest(cloud, cloud.boot(generated["id"], host="h1"))
    assert (guest.wait_stable(), generated["vcpus"]) == ("ACTIVE", 12)
    assert cells(guest.xml) == [("0-5", generated["ram"] // 2), ("6-11", generated["ram"] // 2)]
    assert seen_nodes(guest.xml) == {0x10: 0, 0x11: 0, 0x12: 1, 0x13: 1}
    assert host_side(guest.xml) == (PREFERRED, ["0-7"] * 6 + ["8-15"] * 6)
    assert (set(cliques(guest.xml).values()), warnings(guest), audit(cloud)) == ({None}, {}, [])


@pytest.mark.slow
def test_a_guest_that_outgrows_its_gpus_nodes_keeps_all_cpus_of_the_host(cloud):
    guest = boot(cloud, 4, on="h2", vcpus=25, ram=200_001)
    assert cells(guest.xml) == [("0-11", 100_000), ("12-24", 100_001)]
    assert host_side(guest.xml) == ([("preferred", "1"), ("preferred", "3")], [])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("specs", "size", "nodes"),
    [
        ({"hw:numa_nodes": "1", "hw:pci_numa_affinity_policy": "preferred"}, {}, 1),
        ({"hw:cpu_sockets": "1"}, {}, 0),
        ({"hw:cpu_threads": "2"}, {}, 2),
        ({"hw:machine_type": "pc"}, {}, 0),
        ({}, {"vcpus": 1}, 0),
        ({}, {"ram": 100}, 0),
    ],
)
def test_a_flavor_that_rules_the_nodes_out_still_starts(cloud, specs, size, nodes):
    assert len(cells(boot(cloud, 4, specs, **size).xml)) == nodes


@pytest.mark.slow
def test_an_existing_server_keeps_its_layout_until_it_is_upgraded(cloud):
    guest = boot(cloud, 4, TURNS)
    set_version(guest, 4)
    for restart in (["os-stop", "os-start"], ["shelve", "unshelve"]):
        for action in restart:
            guest.do(action)
        assert (cells(guest.xml), set(seen_nodes(guest.xml).values()), host_side(guest.xml)) == ([], {None}, ([], []))
    set_version(guest, 5)
    guest.do("reboot", {"type": "SOFT"})
    assert set(seen_nodes(guest.xml).values()) == {0, 1}
    set_version(guest, 4)
    guest.do("reboot", {"type": "HARD"})
    assert (cells(guest.xml), audit(cloud)) == ([], [])


@pytest.mark.ci
@pytest.mark.slow
def test_a_released_server_gets_the_nodes_and_cliques_of_the_cards_that_it_starts_on(cloud):
    guest = boot(cloud, 2, {**TURNS, **PEERS, "jetbridge:stay_on_host": "true"})
    assert (cells(guest.xml), list(cliques(guest.xml).values()), warnings(guest)) == ([], [0, 0], {})
    guest.do("os-stop")
    assert audit(cloud) == []
    others = {min(seen_nodes(each.xml)): each for each in (boot(cloud, 1, vcpus=1) for _ in range(4))}
    for bus in (0x11, 0x12):
        remove(others[bus])
    guest.do("os-start")
    assert (seen_nodes(guest.xml), cliques(guest.xml)) == ({0x11: 0, 0x12: 1}, {0x11: None, 0x12: None})
    assert host_side(guest.xml)[0] == PREFERRED
    assert "one NUMA node" in warnings(guest)["no-peer-access"]
    guest.do("os-stop")
    boot(cloud, 1, vcpus=1)
    for bus in (0x10, 0x13):
        remove(others[bus])
    guest.do("os-start")
    assert (cells(guest.xml), list(cliques(guest.xml).values()), warnings(guest)) == ([], [0, 0], {})
    assert (audit(cloud), guest.read()) == ([], guest.id)


@pytest.mark.slow
def test_moves_shelving_and_reboots_follow_the_host(cloud):
    guest = boot(cloud, 4, PEERS)
    expected = {
        "h1": ({0x10: 0, 0x11: 0, 0x12: 1, 0x13: 1}, {0x10: 0, 0x11: 0, 0x12: 1, 0x13: 1}, ["0", "1"]),
        "h2": ({0x20: 0, 0x21: 1, 0x22: 1, 0x23: 1}, {0x20: None, 0x21: 0, 0x22: 0, 0x23: 0}, ["1", "3"]),
    }
    visited = set()
    steps = (
        ["migrate"],
        ["revertResize"],
        ["migrate", "confirmResize"],
        ["shelve", "unshelve"],
        ["rescue", "unrescue"],
    )
    for actions in (*steps, ["os-stop", "os-start"]):
        for action in actions:
            guest.do(action)
        found = seen_nodes(guest.xml), cliques(guest.xml), [node for _, node in host_side(guest.xml)[0]]
        assert found == expected[guest.host], actions
        visited.add(guest.host)
    before = parse_domain(guest.xml).controllers
    guest.do("reboot", {"type": "HARD"})
    assert [each for each in parse_domain(guest.xml).controllers if each.index] == [
        each for each in before if each.index
    ]
    assert (visited, audit(cloud)) == ({"h1", "h2"}, [])
    check_agreement(cloud)


@pytest.mark.slow
def test_a_start_follows_a_change_of_the_hosts_nodes(tmp_path):
    with running(tmp_path, large_gpus(machine("h1", [0, 0, 1, 1]))) as cloud:
        guest = boot(cloud, 4)
        guest.do("os-stop")
        cloud.reload(large_gpus(machine("h1", [0, 1, 2, 3], cells=4)))
        cloud.update_resources("h1")
        guest.do("os-start")
        assert seen_nodes(guest.xml) == {0x10: 0, 0x11: 1, 0x12: 2, 0x13: 3}
        assert [node for _, node in host_side(guest.xml)[0]] == ["0", "1", "2", "3"]


@pytest.mark.slow
def test_a_replaced_card_takes_the_place_of_its_own_node(cloud):
    guest = boot(cloud, 3)
    guest.do("os-stop")
    [spare] = {0x10, 0x11, 0x12, 0x13} - seen_nodes(guest.xml).keys()
    broken = spare ^ 2  # a card of the other node
    assert run(["devices", "disable", "h1", f"0000:{broken:02x}:00.0", "--url", cloud.url]) == 0
    assert run(["devices", "replace", guest.id, "--url", cloud.url]) == 0
    assert run(["devices", "enable", "h1", f"0000:{broken:02x}:00.0", "--url", cloud.url]) == 0
    guest.do("os-start")
    assert seen_nodes(guest.xml) == {bus: (bus - 0x10) // 2 for bus in range(0x10, 0x14) if bus != broken}


@pytest.mark.slow
def test_the_nodes_give_way_to_the_address_space_and_to_the_sockets_of_windows(tmp_path):
    narrow = machine("h1", [0, 1], card=CARDS["h100"], iommu_address_bits=40)
    with running(tmp_path, large_gpus(narrow, machine("h2", [0, 1, 2, 3], cells=4))) as cloud:
        for alias, properties in (("h100:2", {"hw_firmware_type": "uefi"}), ("l40s:4", {"os_type": "windows"})):
            size, image = flavor(cloud, wants(alias), vcpus=8, ram=4096), add_image(cloud, **properties)
            guest = Guest(cloud, cloud.boot(size, imageRef=image))
            assert (guest.wait_stable(), warnings(guest), cells(guest.xml)) == ("ACTIVE", {}, [])


def test_a_guest_that_cannot_see_its_hypervisor_is_warned_that_it_has_no_peer_access(cloud):
    guest = boot(cloud, 2, {**PEERS, "hw:hide_hypervisor_id": "true"})
    assert not any(clique is not None for clique in cliques(guest.xml).values())
    assert "without hw:hide_hypervisor_id" in warnings(guest)["no-peer-access"]


def test_peer_access_is_refused_for_geforce_cards(cloud):
    body = {"name": "s", "flavorRef": flavor(cloud, wants("rtx:2", **PEERS)), "imageRef": cloud.image()}
    response = cloud.client.post("/servers", json={"server": {**body, "networks": "none"}})
    assert response.status_code == 400
    for words in ("jetbridge:gpu_peer_access", "GeForce RTX 4090", "corrupt results", "Remove the key"):
        assert words in response.text
