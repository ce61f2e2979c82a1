"""Simulated vGPU cards: remaining capacity, errors, and the state after a host restart."""

from __future__ import annotations

from pathlib import Path

import pytest

from jetbridge.errors import HypervisorError
from jetbridge.virt.nodedev import parse_node_device
from jetbridge.virt.simulated import SimulatedConnection, SimulatedHostFiles
from tests.unit.virt.fleets import LAB, domain, hostdev, open_simulated_host
from tests.unit.virt.simulated.cards import SRIOV_MDEV_CARD, VF_FOLDER, VFIO_CARD, mdev

A, B = "instance-00000001", "instance-00000002"
MDEV_CARD = """
devices:
  - {address: "3b:00.0", vendor_id: 10de, product_id: 1eb8, driver: nvidia,
     mdev_types: {nvidia-222: {available: 16}, nvidia-223: {available: 8}}}
"""


def available_instances(connection: SimulatedConnection, parent: str) -> dict[str, int]:
    nodes = {node.name: node for node in map(parse_node_device, connection.node_devices())}
    return {kind.id: kind.available for kind in nodes[parent].mdev_types}


def creatable_types(files: SimulatedHostFiles, number: int) -> list[str]:
    text = files.read_text(f"{VF_FOLDER.format(number)}/creatable_vgpu_types")
    assert text is not None
    return [line.split(" : ")[0] for line in text.splitlines()[1:]]


def test_a_card_is_full_for_all_its_vfs(tmp_path: Path) -> None:
    connection, files = open_simulated_host(tmp_path, SRIOV_MDEV_CARD)
    for number in range(1, 5):
        vf = f"pci_0000_65_00_{number}"
        assert available_instances(connection, vf) == {"nvidia-712": 1, "nvidia-558": 1}
        connection.create_mdev(mdev(vf, "nvidia-712", number))
        assert available_instances(connection, vf) == {"nvidia-712": 0, "nvidia-558": 0}
    assert available_instances(connection, "pci_0000_65_00_5") == {"nvidia-712": 0, "nvidia-558": 1}
    with pytest.raises(HypervisorError, match=r"No available instances of nvidia-712 on 0000:65:00\.5"):
        connection.create_mdev(mdev("pci_0000_65_00_5", "nvidia-712", 5))
    folder = "/sys/class/mdev_bus/0000:65:00.5/mdev_supported_types/nvidia-712"
    assert files.read_text(f"{folder}/description") == "max_instance=4\n"
    assert files.read_text(f"{folder}/available_instances") == "0\n"
    assert files.read_text(f"{folder}/name") == "A40-12Q\n"


def test_a_function_carries_one_type_at_a_time(tmp_path: Path) -> None:
    connection, _ = open_simulated_host(tmp_path, MDEV_CARD)
    connection.create_mdev(mdev("pci_0000_3b_00_0", "nvidia-222", 1))
    assert available_instances(connection, "pci_0000_3b_00_0") == {"nvidia-222": 15, "nvidia-223": 0}


def test_a_host_restart_keeps_persistent_definitions(tmp_path: Path) -> None:
    connection, _ = open_simulated_host(tmp_path, MDEV_CARD)
    name = connection.create_mdev(mdev("pci_0000_3b_00_0", "nvidia-222", 1))
    uuid = "c0ffee00-0000-4000-8000-000000000001"
    taken = (
        f"<hostdev mode='subsystem' type='mdev' model='vfio-pci'><source><address uuid='{uuid}'/></source></hostdev>"
    )
    connection.define_domain(domain(A, extra=taken))
    connection.start_domain(A)
    connection.reboot_host()
    assert [info.state for info in connection.domains()] == ["shutoff"]
    connection.start_domain(A)
    connection.destroy_domain(A)
    with pytest.raises(HypervisorError, match="already active"):
        connection.start_mdev(name)


def test_an_mdev_that_does_not_start_with_its_host_has_no_path(tmp_path: Path) -> None:
    connection, _ = open_simulated_host(tmp_path, MDEV_CARD)
    name = connection.create_mdev(mdev("pci_0000_3b_00_0", "nvidia-222", 1))
    connection.stop_mdev(name)
    found = {node.name: node for node in map(parse_node_device, connection.node_devices())}
    assert (found[name].path, found[name].driver) == (None, None)
    assert found[name].mdev is not None
    assert available_instances(connection, "pci_0000_3b_00_0") == {"nvidia-222": 16, "nvidia-223": 8}
    connection.start_mdev(name)
    assert available_instances(connection, "pci_0000_3b_00_0") == {"nvidia-222": 15, "nvidia-223": 0}


def test_a_vendors_type_is_set_on_a_vf(tmp_path: Path) -> None:
    connection, files = open_simulated_host(tmp_path, VFIO_CARD)
    assert creatable_types(files, 1) == ["558", "55"]
    device = hostdev("0000:65:00.1", "no")
    connection.define_domain(domain(A, extra=device))
    with pytest.raises(HypervisorError, match="No such device"):
        connection.start_domain(A)
    with pytest.raises(HypervisorError, match="Input/output error"):
        files.write_text(f"{VF_FOLDER.format(1)}/current_vgpu_type", "5")
    files.write_text(f"{VF_FOLDER.format(1)}/current_vgpu_type", "558")
    assert creatable_types(files, 1) == []
    connection.start_domain(A)
    with pytest.raises(HypervisorError, match="busy"):
        files.write_text(f"{VF_FOLDER.format(1)}/current_vgpu_type", "0")
    connection.destroy_domain(A)
    with pytest.raises(HypervisorError, match="busy"):
        files.write_text(f"{VF_FOLDER.format(1)}/current_vgpu_type", "55")
    files.write_text(f"{VF_FOLDER.format(2)}/current_vgpu_type", "558")
    assert creatable_types(files, 3) == ["55"]
    files.write_text(f"{VF_FOLDER.format(1)}/current_vgpu_type", "0")
    assert creatable_types(files, 3) == ["558", "55"]


def test_virtual_parents_are_in_sysfs(tmp_path: Path) -> None:
    _, files = open_simulated_host(tmp_path, f"nodedevs: {LAB}")
    assert files.list_dir("/sys/devices/virtual") == ("mtty",)
    assert files.list_dir("/sys/devices/virtual/mtty") == ("mtty",)
    assert files.list_dir("/sys/devices/virtual/mdpy") == ()
    assert set(files.list_dir("/sys/class/mdev_bus")) == {"mtty", "0000:42:00.0"}
    assert files.list_dir("/sys/class/mdev_bus/nothing") == ()
    assert files.read_text("/sys/class/mdev_bus/mtty/mdev_supported_types/mtty-2/device_api") == "vfio-pci\n"
