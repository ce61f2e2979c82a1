"""HGX hosts: Fabric Manager's partitions, and passthrough of all GPUs with their NVSwitches."""

import pytest

from tests.servers import fmpm
from tests.system.hardware.cards import MODULES, Board
from tests.system.hardware.conftest import in_both_modes
from tests.system.support.cloud import gpu

pytestmark = [pytest.mark.slow, in_both_modes]


@pytest.fixture
def board(rig, tmp_path):
    board = Board(tmp_path / "fabric.json")
    rig.set(hardware=["h100x8"], config=board.config)
    return board


def test_servers_get_whole_partitions_that_are_active_while_they_run(rig, board):
    assert "request 1 or 2 or 4 or 8 GPUs" in rig.refused("h100:3")
    board.set(errors={"-a": [fmpm.NOT_CONFIGURED]})
    servers = [rig.boot(f"h100:{count}") for count in (1, 2, 1, 4)]
    assert board.active == [rig.attached(server) for server in servers]
    rig.act(servers[0], "os-stop")
    rig.delete(servers[1])
    rig.connection.guest_poweroff(rig.guest(servers[2]).name)
    rig.cloud.wait(servers[2], "SHUTOFF")
    assert board.active == [rig.attached(servers[3])]
    states = {each["instance_uuid"]: each["state"] for each in rig.get("partitions")["partitions"]}
    assert (states[servers[0]], states[servers[3]]) == ("assigned", "active")
    rig.act(servers[0], "os-start")
    assert board.active[1] == rig.attached(servers[0])


def test_a_failed_activation_or_start_leaves_nothing_active(rig, board):
    board.set(errors={"-a": [fmpm.NVLINK_ERROR] * 3})  # for each partition that is tried
    assert "--get-nvlink-failed-devices" in rig.refused("h100:2")
    rig.set(simulate={"fail": {"start_domain": {"error": "no luck"}}})
    assert "no luck" in rig.refused("h100:2")
    assert (board.active, rig.health(), rig.cloud.sql("SELECT * FROM nvlink_activations")) == ([], {}, [])


def test_reconciliation_deactivates_after_an_outage(rig, board):
    server = rig.boot("h100:2")
    board.set(down=True)
    rig.delete(server)
    rig.set()
    assert "Start the nvidia-fabricmanager service" in rig.refused("h100:1")
    assert board.active
    board.set(down=False)
    assert (rig.audit(), board.active, rig.health()) == ([], [], {})


def test_a_running_guest_that_lost_its_partition_is_reported(rig, board):
    server = rig.boot("h100:2")
    board.set(active=[])
    assert "Reboot the server hard" in rig.audit()[0]["text"]
    rig.cloud.act(server, "reboot", {"type": "HARD"})
    rig.cloud.wait(server, "ACTIVE")
    assert board.active == [rig.attached(server)]


def test_a_foreign_partition_is_left_alone(rig, board):
    board.set(active=[1])
    foreign = board.active
    assert "in use outside this server" in rig.refused("h100:8")
    rig.set()
    assert rig.health() == dict.fromkeys(foreign[0], "foreign_partition")
    rig.delete(rig.boot("h100:4"))
    assert board.active == foreign


def test_a_partition_with_a_failed_gpu_is_replaced_whole(rig, board):
    rig.act(server := rig.boot("h100:2"), "os-stop")
    old = rig.attached(server)
    board.set(failed=[module for module, address in MODULES.items() if address == old[0]])
    assert rig.act(server, "os-start") == "SHUTOFF"
    rig.post(f"servers/{server}/replace-devices").raise_for_status()
    assert rig.act(server, "os-start") == "ACTIVE"
    assert board.active == [rig.attached(server)]
    assert set(old).isdisjoint(board.active[0])


def test_all_gpus_come_with_their_nvswitches(rig):
    switches = [gpu(bus, product_id="22a3", driver="nvidia-nvswitch", iommu_group=500) for bus in range(5, 9)]
    gpus = [f"0000:{address}" for address in MODULES.values()]
    group = {"name": "board", "gpus": gpus, "switches": [each["address"] for each in switches]}
    rig.set(hardware=["h100x8"], devices=switches, config={"pci": {"nvlink_group": [group]}})
    assert "request 1 or 8 GPUs" in rig.refused("h100:4")
    for count, devices in ((1, 1), (8, 12)):
        server = rig.boot(f"h100:{count}")
        assert len(rig.attached(server)) == devices
        rig.delete(server)
    rig.set(config={"pci": {"nvlink_group": [group], "device_spec": [{"product_id": "2330"}]}})
    assert "allow the NVSwitches" in rig.refused("h100:8")
