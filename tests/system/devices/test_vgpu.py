"""vGPUs from the flavor to the guest. Each card layout boots exactly as many as fit, and the next refusal says why."""

from __future__ import annotations

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from jetbridge.cli.main import run
from jetbridge.placement.client import PlacementClient
from jetbridge.virt.guest import hostdevs_of, mdevs_of
from tests.system.conftest import Launch
from tests.system.support.cloud import Cloud, host, hypervisor, running
from tests.system.support.vgpus import available_mdevs, card, vgpu_config

ONE_VGPU, TWO_VGPUS, FOUR_VGPUS = {"resources:VGPU": "1"}, {"resources:VGPU": "2"}, {"resources:VGPU": "4"}
FOREIGN = "c0ffee00-0000-4000-8000-000000000001"


HOSTS = [
    host("busy", [card(0x3B, mdev_types=available_mdevs(nvidia_222=8))], config=vgpu_config("nvidia-222")),
    host("whole", [card(0x3B, mdev_types=available_mdevs(nvidia_222=16))], config=vgpu_config("nvidia-222")),
    host(
        "two",
        [card(0x3B, mdev_types=available_mdevs(nvidia_222=4)), card(0x5E, mdev_types=available_mdevs(nvidia_223=2))],
        config=vgpu_config(
            "nvidia-222",
            "nvidia-223",
            nvidia_222={"device_addresses": ["0000:3b:00.0"]},
            nvidia_223={"device_addresses": ["0000:5e:00.0"], "mdev_class": "CUSTOM_BIG"},
        ),
    ),
    host(
        "sliced",
        [
            card(
                0x65,
                pf={"vfs": 16, "max_vfs": 16},
                mdev_types={"nvidia-712": {"available": "1", "max_instance": "4"}},
            )
        ],
        config=vgpu_config("nvidia-712"),
    ),
    host(
        "vendor",
        [card(0x65, pf={"vfs": 4, "max_vfs": 4}, vgpu_types={"558": {"name": "L40S-4Q", "max_instance": "2"}})],
        config=vgpu_config("nvidia-558", nvidia_558={"max_instances": 2}),
    ),
    host(
        "pair",
        [card(0x3B, mdev_types=available_mdevs(nvidia_222=4)), card(0x5E, mdev_types=available_mdevs(nvidia_222=4))],
        config=vgpu_config("nvidia-222"),
    ),
    host(
        "capped",
        [card(0x3B, mdev_types=available_mdevs(nvidia_222=16)), card(0x5E, mdev_types=available_mdevs(nvidia_222=16))],
        config=vgpu_config("nvidia-222", nvidia_222={"max_instances": 10}),
    ),
    host("leaving", [card(0x3B, mdev_types=available_mdevs(nvidia_222=2))], config=vgpu_config("nvidia-222")),
    host(
        "mixed",
        [card(0x65, pf={"vfs": 3, "max_vfs": 3}, mdev_types=available_mdevs(nvidia_712=1, nvidia_713=1))],
        config=vgpu_config(
            "nvidia-712",
            "nvidia-713",
            nvidia_712={"device_addresses": ["0000:65:00.0"]},
            nvidia_713={"device_addresses": ["0000:65:00.1"], "mdev_class": "CUSTOM_BIG"},
        ),
    ),
]


@pytest.fixture(scope="module")
def shared_cloud(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cloud]:
    with running(tmp_path_factory.mktemp("vgpu"), {"hosts": HOSTS}) as cloud:
        cloud.until(lambda: len(usages(cloud)) == 11, "all cards are in Placement", lambda: usages(cloud))
        yield cloud


@pytest.fixture
def cloud(shared_cloud: Cloud) -> Iterator[Cloud]:
    """Yield the module's cloud. Afterwards, delete all servers and check that no vGPU is in use."""
    cloud = shared_cloud
    yield cloud
    for server_id in [row[0] for row in cloud.sql("SELECT uuid FROM instances WHERE deleted = 0")]:
        cloud.delete(server_id)
        cloud.wait_gone(server_id)
    assert {name: used for name, (used, _) in usages(cloud).items() if used} == {}
    assert cloud.sql("SELECT * FROM vgpus WHERE instance_uuid IS NOT NULL OR kind = 'vfio'") == []


def client_of(cloud: Cloud) -> PlacementClient:
    assert cloud.service is not None
    return cloud.service.placement


def usages(cloud: Cloud) -> dict[str, tuple[int, int]]:
    """Return (used, total) for each card, by provider name."""
    client = client_of(cloud)
    found = {}
    for provider in client.providers():
        if provider.parent_uuid is not None:
            _, inventories = client.inventories(provider.uuid)
            total = sum(inventory["total"] for inventory in inventories.values())
            found[provider.name] = (sum(client.usages(provider.uuid).values()), total)
    return found


def flavor(cloud: Cloud, extra_specs: dict[str, str]) -> str:
    return cloud.flavor(f"f{len(cloud.sql('SELECT id FROM flavors'))}", extra_specs)


def boot(cloud: Cloud, on: str, extra_specs: dict[str, str], count: int = 1) -> list[dict[str, Any]]:
    flavor_id = flavor(cloud, extra_specs)
    created = [cloud.boot(flavor_id, availability_zone=f"nova:{on}") for _ in range(count)]
    return [cloud.wait(server_id, "ACTIVE", "ERROR") for server_id in created]


def refusal(servers: list[dict[str, Any]]) -> str:
    """Return the fault message, as a user sees it, of the only server in ERROR."""
    [message] = [server["fault"]["message"] for server in servers if server["status"] == "ERROR"]
    return str(message)


def statuses(servers: list[dict[str, Any]]) -> list[str]:
    return sorted(server["status"] for server in servers)


def vgpus_of(cloud: Cloud, server_id: str) -> list[tuple[str, str, str]]:
    """Return the card, type and UUID of each of a server's vGPUs, in guest order."""
    return cloud.sql(  # type: ignore[return-value]
        "SELECT card, type, uuid FROM vgpus WHERE instance_uuid = :server ORDER BY id", server=server_id
    )


def live_xml(cloud: Cloud, server: dict[str, Any]) -> str:
    name = server["OS-EXT-SRV-ATTR:instance_name"]
    return str(cloud.domains(server["OS-EXT-SRV-ATTR:host"])[name]["live_xml"])


def active_mdevs(cloud: Cloud, name: str) -> set[str]:
    return {str(record.uuid) for record in hypervisor(cloud, name)._machine.state.mdevs.values() if record.active}


@pytest.mark.slow
def test_one_card_boots_sixteen_servers_and_explains_the_next_refusal(cloud: Cloud) -> None:
    servers = boot(cloud, "whole", ONE_VGPU, 17)
    assert statuses(servers) == ["ACTIVE"] * 16 + ["ERROR"]
    assert "the host has no free VGPU: card pci_0000_3b_00_0 has 0 of 16 VGPU free" in refusal(servers)
    assert usages(cloud)["whole_pci_0000_3b_00_0"] == (16, 16)
    for server in servers:
        if server["status"] == "ACTIVE":
            [(_, _, uuid)] = vgpus_of(cloud, server["id"])
            assert mdevs_of(live_xml(cloud, server)) == (uuid,)


@pytest.mark.slow
def test_cards_of_two_types_are_requested_by_class(cloud: Cloud) -> None:
    small, big = boot(cloud, "two", ONE_VGPU, 5), boot(cloud, "two", {"resources:CUSTOM_BIG": "1"}, 3)
    assert statuses(small) == ["ACTIVE"] * 4 + ["ERROR"]
    assert statuses(big) == ["ACTIVE"] * 2 + ["ERROR"]
    # Each refusal names only the card of the requested class.
    assert "no free VGPU: card pci_0000_3b_00_0 has 0 of 4 VGPU free)" in refusal(small)
    assert "no free CUSTOM_BIG: card pci_0000_5e_00_0 has 0 of 2 CUSTOM_BIG free)" in refusal(big)
    kinds = {vgpus_of(cloud, server["id"])[0][:2] for server in small if server["status"] == "ACTIVE"}
    assert kinds == {("pci_0000_3b_00_0", "nvidia-222")}
    kinds = {vgpus_of(cloud, server["id"])[0][:2] for server in big if server["status"] == "ACTIVE"}
    assert kinds == {("pci_0000_5e_00_0", "nvidia-223")}


def test_a_card_of_sixteen_vfs_boots_the_four_that_fit(cloud: Cloud) -> None:
    assert usages(cloud)["sliced_pci_0000_65_00_0"] == (0, 4)
    servers = boot(cloud, "sliced", ONE_VGPU, 5)
    assert statuses(servers) == ["ACTIVE"] * 4 + ["ERROR"]
    assert "no free VGPU: card pci_0000_65_00_0 has 0 of 4 VGPU free" in refusal(servers)
    assert usages(cloud)["sliced_pci_0000_65_00_0"] == (4, 4)
    assert [name for name in usages(cloud) if name.startswith("sliced")] == ["sliced_pci_0000_65_00_0"]


def test_a_vendor_vfio_card_sets_a_vfs_type_at_boot_and_clears_it_at_delete(cloud: Cloud) -> None:
    servers = boot(cloud, "vendor", ONE_VGPU, 3)
    assert statuses(servers) == ["ACTIVE", "ACTIVE", "ERROR"]
    assert "no free VGPU: card pci_0000_65_00_0 has 0 of 2 VGPU free" in refusal(servers)
    running_ = [server for server in servers if server["status"] == "ACTIVE"]
    addresses = {address for server in running_ for address in hostdevs_of(live_xml(cloud, server))}
    assert addresses == {"0000:65:00.1", "0000:65:00.2"}
    assert "managed='no'" in live_xml(cloud, running_[0]).replace('"', "'")
    files = hypervisor(cloud, "vendor")._machine
    assert {files.vendor_type(address) for address in addresses} == {"558"}
    for server in running_:
        cloud.delete(server["id"])
        cloud.wait_gone(server["id"])
    assert {files.vendor_type(address) for address in addresses} == {"0"}
    assert statuses(boot(cloud, "vendor", ONE_VGPU, 2)) == ["ACTIVE", "ACTIVE"]


def test_two_servers_with_four_vgpus_each_fill_two_cards_in_one_request(cloud: Cloud) -> None:
    flavor_id = flavor(cloud, FOUR_VGPUS)
    cloud.boot(flavor_id, name="m", min_count=2, max_count=2, availability_zone="nova:pair")
    created = [row[0] for row in cloud.sql("SELECT uuid FROM instances WHERE deleted = 0")]
    servers = [cloud.wait(server_id, "ACTIVE", "ERROR") for server_id in created]
    assert statuses(servers) == ["ACTIVE", "ACTIVE"]
    assert usages(cloud)["pair_pci_0000_3b_00_0"] == usages(cloud)["pair_pci_0000_5e_00_0"] == (4, 4)
    expected = "no free VGPU: card pci_0000_3b_00_0 has 0 of 4 VGPU free, card pci_0000_5e_00_0 has 0 of 4 VGPU free"
    assert expected in refusal(boot(cloud, "pair", ONE_VGPU))


def test_one_group_of_two_vgpus_can_span_two_cards(cloud: Cloud) -> None:
    [first, second] = boot(cloud, "pair", {"resources:VGPU": "3"}, 2)
    assert {first["status"], second["status"]} == {"ACTIVE"}
    [split] = boot(cloud, "pair", TWO_VGPUS)
    assert split["status"] == "ACTIVE"
    assert {kept for kept, _, _ in vgpus_of(cloud, split["id"])} == {"pci_0000_3b_00_0", "pci_0000_5e_00_0"}
    assert mdevs_of(live_xml(cloud, split)) == tuple(uuid for _, _, uuid in vgpus_of(cloud, split["id"]))
    assert "no free VGPU: card pci_0000_3b_00_0" in refusal(boot(cloud, "pair", ONE_VGPU))


def test_isolated_groups_need_two_cards(cloud: Cloud) -> None:
    apart = {"resources1:VGPU": "1", "resources2:VGPU": "1", "group_policy": "isolate"}
    [server] = boot(cloud, "pair", apart)
    assert server["status"] == "ACTIVE"
    assert {kept for kept, _, _ in vgpus_of(cloud, server["id"])} == {"pci_0000_3b_00_0", "pci_0000_5e_00_0"}
    [refused] = boot(cloud, "whole", apart)
    assert "group_policy isolate: card pci_0000_3b_00_0 has 16 of 16 VGPU free" in refusal([refused])
    [together] = boot(cloud, "whole", {**apart, "group_policy": "none"})
    assert together["status"] == "ACTIVE"


def test_max_instances_fills_one_card_and_leaves_the_other_without_a_provider(cloud: Cloud) -> None:
    shown = {name: total for name, (_, total) in usages(cloud).items() if name.startswith("capped")}
    assert shown == {"capped_pci_0000_3b_00_0": 10}
    assert statuses(boot(cloud, "capped", {"resources:VGPU": "10"})) == ["ACTIVE"]
    cloud.update_resources("capped")
    assert "no free VGPU: card pci_0000_3b_00_0 has 0 of 10 VGPU free" in refusal(boot(cloud, "capped", ONE_VGPU))
    shown = {name: total for name, (_, total) in usages(cloud).items() if name.startswith("capped")}
    assert shown == {"capped_pci_0000_3b_00_0": 10}


def test_one_card_can_serve_groups_of_two_classes(cloud: Cloud) -> None:
    both = {"resources1:VGPU": "2", "resources2:CUSTOM_BIG": "1", "group_policy": "none"}
    [server] = boot(cloud, "mixed", both)
    assert server["status"] == "ACTIVE"
    assert sorted(kind for _, kind, _ in vgpus_of(cloud, server["id"])) == ["nvidia-712", "nvidia-712", "nvidia-713"]
    assert "the host has no free CUSTOM_BIG" in refusal(boot(cloud, "mixed", both))


def test_groups_of_different_sizes_fit_on_one_card_or_two(cloud: Cloud) -> None:
    [one] = boot(cloud, "busy", {"resources1:VGPU": "5", "resources2:VGPU": "1", "group_policy": "none"})
    assert (one["status"], len(vgpus_of(cloud, one["id"]))) == ("ACTIVE", 6)
    [two] = boot(cloud, "pair", {"resources:VGPU": "4", "resources1:VGPU": "4"})
    assert (two["status"], len(vgpus_of(cloud, two["id"]))) == ("ACTIVE", 8)


def test_an_operators_trait_selects_its_card_and_survives_a_report(cloud: Cloud) -> None:
    client = client_of(cloud)
    [chosen] = [one for one in client.providers() if one.name == "pair_pci_0000_5e_00_0"]
    client.ensure_trait("CUSTOM_FAST")
    generation, traits = client.traits(chosen.uuid)
    client.set_traits(chosen.uuid, generation, traits | {"CUSTOM_FAST"})
    fast = {**ONE_VGPU, "trait:CUSTOM_FAST": "required"}
    servers = boot(cloud, "pair", fast, 5)
    assert statuses(servers) == ["ACTIVE"] * 4 + ["ERROR"]
    cards = {vgpus_of(cloud, server["id"])[0][0] for server in servers if server["status"] == "ACTIVE"}
    assert cards == {"pci_0000_5e_00_0"}
    cloud.update_resources("pair")
    assert client.traits(chosen.uuid)[1] == {"OWNER_NOVA", "CUSTOM_FAST"}
    expected = (
        "pci_0000_3b_00_0 has 4 of 4 VGPU free and lacks trait CUSTOM_FAST, card pci_0000_5e_00_0 has 0 of 4 VGPU free"
    )
    assert expected in refusal(servers)


def test_the_commands_list_types_and_vgpus_with_their_servers(
    cloud: Cloud, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("JETBRIDGE_STATE_DIR", str(cloud.state))
    monkeypatch.delenv("JETBRIDGE_URL", raising=False)

    def json_output(*arguments: str) -> list[dict[str, Any]]:
        assert run([*arguments, "--json"]) == 0
        found: list[dict[str, Any]] = json.loads(capsys.readouterr().out)
        return found

    [server] = boot(cloud, "two", {"resources:CUSTOM_BIG": "1"})
    offered = {
        (one["parent"], one["type"]): (one["resource_class"], one["used"], one["total"])
        for one in json_output("vgpu", "types", "--host", "two")
    }
    assert offered == {
        ("pci_0000_3b_00_0", "nvidia-222"): ("VGPU", 0, 4),
        ("pci_0000_5e_00_0", "nvidia-223"): ("CUSTOM_BIG", 1, 2),
    }
    assert {one["host"] for one in json_output("vgpu", "types")} == {each["name"] for each in HOSTS}
    [(card, kind, uuid)] = vgpus_of(cloud, server["id"])
    [mine] = [one for one in json_output("vgpu", "list", "--host", "two") if one["instance_uuid"]]
    assert (mine["uuid"], mine["parent"], mine["type"], mine["instance_uuid"]) == (uuid, card, kind, server["id"])
    assert run(["vgpu", "list", "--host", "two"]) == 0
    [line] = [line for line in capsys.readouterr().out.splitlines() if uuid in line]
    assert line.split() == [uuid, "two", card, kind, "ready", "s", "admin"]
    assert run(["vgpu", "types", "--host", "nowhere"]) == 3
    capsys.readouterr()
    [[shown]] = [one["vgpus"] for one in json_output("servers") if one["id"] == server["id"]]
    assert shown == {"uuid": uuid, "type": kind, "held_as": uuid}
    assert run(["servers"]) == 0
    assert uuid in next(line for line in capsys.readouterr().out.splitlines() if server["id"] in line)


def test_the_audit_compares_vgpus_with_guests_and_placement(cloud: Cloud) -> None:
    def found() -> list[tuple[str, str, str]]:
        response = cloud.client.get(f"{cloud.url}/jetbridge/v1/audit", params={"host": "two"}).json()
        assert response["unseen"] == {}
        return [(each["ledger"], each["subject"], each["text"]) for each in response["findings"]]

    [server] = boot(cloud, "two", ONE_VGPU)
    name, mine = server["OS-EXT-SRV-ATTR:instance_name"], server["id"]
    [(_, _, uuid)] = vgpus_of(cloud, mine)
    assert found() == []
    provider = "two_pci_0000_3b_00_0"
    lacking = ("allocations", provider, f"server {mine} owns 0 of its vGPUs and has 1 of it allocated")
    own = "UPDATE vgpus SET instance_uuid = :owner WHERE uuid = :uuid"
    cloud.execute_sql(own, owner=None, uuid=uuid)
    assert found() == [("domains", uuid, f"is owned by no server, and domain {name} runs with it"), lacking]
    cloud.execute_sql(own, owner=FOREIGN, uuid=uuid)
    assert found() == [
        ("vgpus", uuid, f"is held by server {FOREIGN}, which is not on this host"),
        ("domains", uuid, f"is owned by server {FOREIGN}, and domain {name} runs with it"),
        *sorted(
            [lacking, ("allocations", provider, f"server {FOREIGN} owns 1 of its vGPUs and has 0 of it allocated")]
        ),
    ]
    cloud.execute_sql(own, owner=mine, uuid=uuid)
    cloud.act(mine, "os-stop")
    cloud.wait(mine, "SHUTOFF")
    with cloud.agent("two").host.locks.hold(mine):  # otherwise discovery recreates the vGPU at once
        hypervisor(cloud, "two").destroy_mdev(f"mdev_{uuid.replace('-', '_')}_0000_3b_00_0")
        assert found() == [("vgpus", uuid, "(nvidia-222) is not on pci_0000_3b_00_0")]
    cloud.update_resources("two")
    assert found() == []


def test_unsupported_actions_with_a_vgpu_are_refused_and_the_guest_keeps_running(cloud: Cloud) -> None:
    [server] = boot(cloud, "whole", ONE_VGPU)
    kept = vgpus_of(cloud, server["id"])
    for action in ("suspend", "os-migrateLive"):
        response = cloud.client.post(f"/servers/{server['id']}/action", json={action: None})
        assert response.status_code == 400, action
        assert "is not supported" in response.json()["badRequest"]["message"]
    [(_, _, uuid)] = kept
    assert mdevs_of(live_xml(cloud, server)) == (uuid,)
    assert (cloud.show(server["id"])["status"], vgpus_of(cloud, server["id"])) == ("ACTIVE", kept)


@pytest.mark.ci
@pytest.mark.slow
def test_repeated_boots_and_deletes_leak_no_mdev_and_touch_no_foreign_one(
    cloud: Cloud, request: pytest.FixtureRequest
) -> None:
    """Boot and delete 20 servers, or 100 with ``--long``."""
    xml = (
        "<device><parent>pci_0000_3b_00_0</parent><capability type='mdev'><type id='nvidia-222'/>"
        f"<uuid>{FOREIGN}</uuid></capability></device>"
    )
    name = hypervisor(cloud, "busy").create_mdev(xml)
    cloud.update_resources("busy")
    before = active_mdevs(cloud, "busy")
    flavor_id = flavor(cloud, ONE_VGPU)

    def boot_and_delete(_: int) -> None:
        server_id = cloud.boot(flavor_id, availability_zone="nova:busy")
        assert cloud.wait(server_id, "ACTIVE", "ERROR")["status"] == "ACTIVE"
        cloud.delete(server_id)
        cloud.wait_gone(server_id)

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(boot_and_delete, range(100 if request.config.getoption("--long") else 20)))
    created = active_mdevs(cloud, "busy")
    assert created >= before
    assert len(created - before) <= 4
    assert FOREIGN in created
    ours = {
        row[0]
        for row in cloud.sql(
            "SELECT v.uuid FROM vgpus v JOIN compute_nodes n ON n.id = v.compute_node_id WHERE n.host = 'busy'"
        )
    }
    assert ours == created - {FOREIGN}
    journal = hypervisor(cloud, "busy").journal_path.read_text()
    assert "destroy_mdev" not in journal
    hypervisor(cloud, "busy").destroy_mdev(name)
    cloud.update_resources("busy")


def test_a_stopped_server_keeps_its_vgpu_through_a_restart_of_its_host(cloud: Cloud) -> None:
    [server] = boot(cloud, "vendor", ONE_VGPU)
    [mdev] = boot(cloud, "two", ONE_VGPU)
    kept = vgpus_of(cloud, mdev["id"])
    for one in (server, mdev):
        cloud.act(one["id"], "os-stop")
        cloud.wait(one["id"], "SHUTOFF")
    for name in ("vendor", "two"):
        hypervisor(cloud, name).reboot_host()
        cloud.update_resources(name)
    assert usages(cloud)["two_pci_0000_3b_00_0"] == (1, 4)
    for one in (server, mdev):
        cloud.act(one["id"], "os-start")
        assert cloud.wait(one["id"], "ACTIVE", "ERROR")["status"] == "ACTIVE"
    assert vgpus_of(cloud, mdev["id"]) == kept
    [address] = hostdevs_of(live_xml(cloud, server))
    assert hypervisor(cloud, "vendor")._machine.vendor_type(address) == "558"


def test_a_hard_reboot_defines_a_lost_guest_again_with_the_vgpu_it_has(cloud: Cloud) -> None:
    [server] = boot(cloud, "two", ONE_VGPU)
    [(_, _, uuid)] = vgpus_of(cloud, server["id"])
    connection = hypervisor(cloud, "two")
    connection.destroy_domain(server["OS-EXT-SRV-ATTR:instance_name"])
    connection.undefine_domain(server["OS-EXT-SRV-ATTR:instance_name"])
    cloud.update_resources("two")
    assert cloud.wait(server["id"], "SHUTOFF")["status"] == "SHUTOFF"
    cloud.act(server["id"], "reboot", {"type": "HARD"})
    cloud.wait(server["id"], "ACTIVE")
    assert mdevs_of(live_xml(cloud, server)) == (uuid,)


def test_a_failed_mdev_creation_leaks_no_capacity(cloud: Cloud) -> None:
    [failing] = [one for one in HOSTS if one["name"] == "sliced"]
    broken = {**failing, "simulate": {"fail": {"create_mdev": {"times": 1, "error": "no room for mdevs"}}}}
    cloud.reload({"hosts": [broken if one is failing else one for one in HOSTS]})
    cloud.execute_sql("DELETE FROM vgpus WHERE compute_node_id = (SELECT id FROM compute_nodes WHERE host = 'sliced')")
    for name in [record.name for record in hypervisor(cloud, "sliced")._machine.state.mdevs.values()]:
        hypervisor(cloud, "sliced").destroy_mdev(name)
    [server] = boot(cloud, "sliced", ONE_VGPU)
    assert server["status"] == "ERROR"
    assert "no room for mdevs" in server["fault"]["message"]
    cloud.update_resources("sliced")
    assert usages(cloud)["sliced_pci_0000_65_00_0"] == (0, 4)
    cloud.reload({"hosts": HOSTS})
    assert statuses(boot(cloud, "sliced", ONE_VGPU)) == ["ACTIVE"]


def test_a_removed_host_leaves_no_rows_and_its_mdevs_are_foreign_when_it_returns(cloud: Cloud) -> None:
    [server] = boot(cloud, "leaving", ONE_VGPU)
    cloud.delete(server["id"])
    cloud.wait_gone(server["id"])
    cloud.reload({"hosts": [one for one in HOSTS if one["name"] != "leaving"]})
    for table in ("vgpus", "vgpu_cards"):
        live_nodes = "SELECT id FROM compute_nodes WHERE deleted = 0"
        assert cloud.sql(f"SELECT * FROM {table} WHERE compute_node_id NOT IN ({live_nodes})") == []
    cloud.reload({"hosts": HOSTS})
    cloud.until(
        lambda: usages(cloud).get("leaving_pci_0000_3b_00_0") == (0, 1),
        "its old mdev counts as foreign, so one slot is left",
    )


@pytest.mark.slow
@pytest.mark.all_in_one
def test_concurrent_requests_for_a_full_card_are_each_scheduled_once(launch: Launch) -> None:
    """Requests must not wait for each other and keep querying Placement, which would take the workers from deletes."""
    full = host("full", [card(0x3B, mdev_types=available_mdevs(nvidia_222=1))], config=vgpu_config("nvidia-222"))
    cloud = launch({"hosts": [full, host("plain", [])]})
    cloud.until(lambda: len(usages(cloud)) == 1, "the card is in Placement")
    flavor_id = flavor(cloud, ONE_VGPU)
    cloud.wait(cloud.boot(flavor_id), "ACTIVE")
    with ThreadPoolExecutor(8) as pool:
        servers = list(pool.map(lambda _: cloud.boot(flavor_id), range(16)))
    assert {cloud.wait(server_id, "ACTIVE", "ERROR")["status"] for server_id in servers} == {"ERROR"}
    log = cloud.log()
    assert {log.count(f"[instance: {server_id}] Filter PlacementFilter ") for server_id in servers} == {1}
