"""Updates of the routed network: how they are planned, stored and validated."""

import random
from dataclasses import replace

import pytest

from jetbridge.errors import Conflict, Forbidden, Invalid
from jetbridge.model.networks import host_network_plan as plan
from jetbridge.model.networks.host_network import (
    FilterRule,
    HostFacts,
    LocalNetwork,
    LocalPort,
    Machines,
    Member,
    NetworkUpdate,
    Opening,
    Passage,
    Peer,
    updated,
)
from jetbridge.model.networks.routed import HostAddress, RoutedNetwork, RoutedPort, RoutedState
from jetbridge.model.networks.subnet_choice import free_subnet, parse_subnet
from jetbridge.virt.routed.store import MAX_UPDATES, Store
from jetbridge.virt.routed.validation import validate

NETWORK = RoutedNetwork("10.213.0.0/16")
KEY = "A" * 43 + "="
PORT = LocalPort("10.213.0.2", "fa:16:3e:00:00:02", ("web",))
LOCAL = LocalNetwork("h1", NETWORK.cidr, 1500, 8773, (PORT,), {"web": (FilterRule(False, 6, 80, 80),)})


def random_states(chance, count):
    """Yield states in which ports come, go, move, and pass their addresses on."""
    state = RoutedState(0, NETWORK)
    for revision in range(count):
        ports = {key: port for key, port in state.ports.items() if chance.random() < 0.8}
        for address in (f"10.213.0.{number}" for number in chance.sample(range(2, 12), 3)):
            key = next((key for key, port in ports.items() if port.address == address), f"{revision} {address}")
            groups = tuple(sorted(chance.sample("abc", chance.randrange(3))))
            ports[key] = RoutedPort(key, address, PORT.mac, "p", chance.choice(["h1", "h2", None]), "", groups)
        changed = frozenset(key for key in {*ports, *state.ports} if ports.get(key) != state.ports.get(key))
        state = replace(state, revision=revision, ports=ports, changed_ports=chance.choice([changed, None]))
        yield state, {"h2": Peer(KEY, None, chance.choice([8773, 8774]))}


@pytest.mark.parametrize("seed", range(3))
def test_a_host_that_skips_updates_reaches_the_state_and_version_of_a_new_process(tmp_path, seed):
    chance, planner, store, accepted = random.Random(seed), plan.Planner(), Store(tmp_path), None
    for state, peers in random_states(chance, 60):
        planner.follow(state, peers)
        if chance.random() < 0.5:
            update = planner.update("h1", 8773, accepted)
            store.save(result := updated(store.load(), update), update)
            accepted = planner.serial, update.version
            (fresh := plan.Planner()).follow(state, peers)
            assert result == updated(None, fresh.update("h1", 8773, None)) == Store(tmp_path).load()
            bound = [port for port in state.ports.values() if port.host]
            assert result.directory == {port.address: Member(port.host, port.groups) for port in bound}


def test_an_update_has_only_the_changed_entries_and_needs_its_base():
    ports = {str(n): RoutedPort(str(n), f"10.213.1.{n}", PORT.mac, "p", "h2") for n in range(200)}
    (planner := plan.Planner()).follow(state := RoutedState(1, NETWORK, ports), {})
    since, before = (planner.serial, planner.version), updated(None, planner.update("h1", 8773, None))
    moved = {**ports, "7": replace(ports["7"], host="h3")}
    planner.follow(replace(state, ports=moved, changed_ports=frozenset(["7"])), None)
    update = planner.update("h1", 8773, since)
    assert (update.directory, update.machines) == ({"10.213.1.7": Member("h3")}, None)
    assert updated(None, update) is updated(updated(before, update), update) is None


def test_the_stored_state_stays_small_and_survives_a_torn_write(tmp_path):
    store, update = Store(tmp_path), NetworkUpdate(None, "0", LOCAL)
    for number in range(1, MAX_UPDATES + 5):
        store.save(last := updated(store.load(), update), update)
        update = NetworkUpdate(last.version, str(number), LOCAL)
    assert len((tmp_path / "state").read_text().splitlines()) < 10
    with (tmp_path / "state").open("a") as file:
        file.write('{"base": "')
    assert store.load() == last
    store.save(newest := updated(last, update), update)
    assert Store(tmp_path).load() == newest
    assert store.public_key() == Store(tmp_path).public_key() != store.private_key()
    assert {each.stat().st_mode & 0o777 for each in tmp_path.iterdir()} == {0o600}


@pytest.mark.parametrize(
    "changes",
    [
        {"cidr": "0.0.0.0/0"},
        {"cidr": "8.8.0.0/16"},
        {"cidr": "10.213.0.0/255.255.0.0"},
        {"wireguard_port": 53},
        {"ports": (replace(PORT, address="192.0.2.1"),)},
        {"ports": (replace(PORT, address="10.213.0.1"),)},
        {"ports": (replace(PORT, mac=PORT.mac + "\n"),)},
        {"ports": (replace(PORT, floating_ip="192.0.2.0/24"),)},
        {"ports": (replace(PORT, floating_ip="10.213.0.9"),)},
        {"ports": (replace(PORT, groups=("two words",)),)},
        {"ports": (PORT, PORT)},
        {"rules": {"a;b": ()}},
        {"rules": {"web": (FilterRule(True, remote_group="a}"),)}},
        {"rules": {"web": (FilterRule(True, remote_prefix="example.org"),)}},
        {"rules": {"web": (FilterRule(True, 6, 90, 80),)}},
        {"rules": {"web": (FilterRule(True, 1, 256),)}},
        {"rules": {"web": (FilterRule(True, None, 80, 80),)}},
        {"openings": (Opening("tcp accept", 1, 2, ()),)},
        {"openings": (Opening("tcp", 1, 2, (), addresses=("host",)),)},
        {"way_out": (Passage("example.org"),)},
        {"way_out": (Passage("169.254.7.0/24"),)},
        {"way_out": (Passage("lan", ("192.0.2.1",)),)},
    ],
    ids=repr,
)
def test_root_refuses_what_is_not_plain_data_of_the_network(changes):
    validate(NetworkUpdate(None, "1", LOCAL), LOCAL.cidr)
    with pytest.raises((Forbidden, Invalid)):
        validate(NetworkUpdate(None, "1", local := replace(LOCAL, **changes)), local.cidr)


@pytest.mark.parametrize(
    "changes",
    [
        {"directory": {"192.0.2.1": Member("h2")}},
        {"directory": {"10.213.0.3": Member("h2", floating_ip="example.org")}},
        {"machines": Machines(addresses=("192.0.2.1, 192.0.2.2",))},
        {"machines": Machines({"h2": Peer("remove", None, 8773)})},
        {"machines": Machines({"h2": Peer(KEY, "example.org", 8773)})},
    ],
    ids=repr,
)
def test_root_refuses_invalid_facts_about_other_hosts(changes):
    with pytest.raises(Forbidden):
        validate(NetworkUpdate(None, "1", LOCAL, **changes), LOCAL.cidr)


def test_only_usable_addresses_of_a_hosts_report_are_kept():
    facts = HostFacts(("192.0.2.5/24", "x", "10.213.0.9/16", "127.0.0.1/8", "10.0.0.5/8"), ("192.0.2.1", "::1"))
    found = plan.host_addresses(facts, NETWORK.cidr)
    assert found == [HostAddress("192.0.2.5", 24), HostAddress("10.0.0.5", 8), HostAddress("192.0.2.1", 32, True)]
    cases = [(None, "10.0.0.5"), (None, "203.0.113.9"), ("2001:db8::5", "10.0.0.5"), ("1.2.3", None)]
    chosen = [plan.endpoint_address(configured, found, seen_as) for configured, seen_as in cases]
    assert chosen == ["10.0.0.5", "192.0.2.5", "2001:db8::5", "192.0.2.5"]


def test_the_subnet_avoids_the_hosts_routes():
    assert free_subnet(["192.168.0.0/24", "0.0.0.0/1"]) == "10.213.0.0/16"
    assert free_subnet(["10.213.7.1/32"]) == "10.214.0.0/16"
    assert str(parse_subnet(free_subnet(["10.0.0.0/8"]))) == "172.29.0.0/16"
    with pytest.raises(Conflict, match="--subnet"):
        free_subnet(["10.0.0.0/8", "172.16.0.0/12", "198.18.0.0/15"])
