"""vGPUs survive host reboots, late VFs and renumbering."""

import pytest

from tests.system.hardware.cards import CONFIG, TYPES, VGPU, card
from tests.system.support import allocations

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("kind", TYPES)]


def test_servers_keep_their_places_when_vfs_appear_late(rig, kind):
    rig.set(devices=card(kind), config=CONFIG)
    servers = [rig.boot(None, VGPU) for _ in range(2)]
    rig.reboot()
    assert "0 of 2 VGPU free" in rig.refused(None, VGPU)
    rig.reboot(devices=card(kind, vfs=0))
    assert rig.act(servers[0], "os-start") == "SHUTOFF"
    assert "has no VFs" in str(rig.cloud.sql("SELECT * FROM instance_faults WHERE instance_uuid = :id", id=servers[0]))
    rig.set(devices=card(kind))
    assert "0 of 2 VGPU free" in rig.refused(None, VGPU)
    assert [rig.act(server, "os-start") for server in servers] == ["ACTIVE"] * 2


def test_an_idle_card_keeps_its_provider_without_vfs_and_while_disabled(rig, kind):
    rig.set(devices=card(kind), config=CONFIG)
    client = allocations.client_of(rig.cloud)
    provider = client.provider_named(f"{rig.name}_pci_0000_3b_00_0").uuid
    generation, traits = client.traits(provider)
    client.set_traits(provider, generation, traits | {"HW_GPU_API_VULKAN"})
    rig.reboot(devices=card(kind, vfs=0))
    rig.device("3b:00.0", "disable")
    rig.set(devices=card(kind))
    assert "no free VGPU: card pci_0000_3b_00_0 is disabled" in rig.refused(None, VGPU)
    rig.device("3b:00.0", "enable")
    rig.set()
    rig.boot(None, {**VGPU, "trait:HW_GPU_API_VULKAN": "required"})


def test_disabling_a_card_names_the_servers_with_a_vgpu_on_it(rig, kind):
    rig.set(devices=card(kind), config=CONFIG)
    server = rig.boot(None, VGPU)
    assert rig.device("3b:00.0", "disable")["vgpu_servers"] == [server]
    assert "card pci_0000_3b_00_0 is disabled" in rig.refused(None, VGPU)
    rig.delete(server)
    assert rig.device("3b:00.0", "enable")["vgpu_servers"] == []


def test_a_vgpu_follows_its_renumbered_card(rig, kind):
    rig.set(devices=card(kind), config=CONFIG)
    server = rig.boot(None, VGPU)
    rig.reboot(devices=card(kind, bus=0x4B))
    assert rig.act(server, "os-start") == "ACTIVE"
    assert set(allocations.allocation(rig.cloud, server)) == {rig.name, f"{rig.name}_pci_0000_4b_00_0"}
    assert rig.audit() == []
