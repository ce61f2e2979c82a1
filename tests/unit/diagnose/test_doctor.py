"""Doctor and record, on a folder laid out like /sys and /proc and on simulated hosts."""

import json
import re
from dataclasses import replace

import pytest

from jetbridge.cli.machine.doctor import save_record
from jetbridge.cli.main import run
from jetbridge.cli.shared.failures import CliError
from jetbridge.config.fleet import load_fleet
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.settings import Settings
from jetbridge.diagnose.doctor import examine
from jetbridge.diagnose.machine import Machine
from jetbridge.diagnose.probe import Probe, probe_through
from jetbridge.diagnose.record import record
from jetbridge.mdev.config import TypeOptions
from jetbridge.service.host_name_file import store_host_name
from jetbridge.virt.folders import GuestFolders
from jetbridge.virt.simulated import open_fleet_host
from jetbridge.virt.vgpus import host_vgpus, type_file
from tests.connections import connected
from tests.unit.diagnose.probes import ADDRESS, GPU, GROUP, probe_of

NO_IOMMU = {GROUP: None, f"{GPU}/iommu_group": None}
MDEV = {f"sys/class/mdev_bus/{ADDRESS}/mdev_supported_types/nvidia-7/available_instances": "2"}


def spec(**keys):
    return {"pci_device_spec": (json.dumps({"vendor_id": "10de", **keys}),)}


def accelerator(**keys):
    return {"accelerator_device_spec": (json.dumps({"vendor_id": "10de", "type": "GPU", **keys}),)}


def problems(result):
    return {each["code"] for each in result["findings"] if each["severity"] != "info"}


@pytest.mark.parametrize(
    ("changes", "options", "codes", "text"),
    [
        ({}, {}, "", "'deliverable': True"),
        (
            NO_IOMMU | {"sys/firmware/acpi/tables/DMAR": ""},
            {},
            "host.iommu device.no-iommu-group",
            "add intel_iommu=on",
        ),
        (NO_IOMMU | {"proc/cmdline": "ro amd_iommu=off"}, {}, "host.iommu device.no-iommu-group", "remove amd_iommu"),
        ({"lib/modules/6.1/modules.dep": "", "dev/kvm": None, "dev/null": ""}, {}, "host.vfio host.kvm", "6.1"),
        ({"proc/9/fd/4": "->/dev/nvidia3", "proc/9/comm": "python"}, {}, "device.in-use", "python (pid 9)"),
        (
            {f"{GPU}/driver": "->vfio-pci", "proc/9/fd/4": "->/dev/vfio/7", "proc/9/comm": "qemu-system-x86"},
            {},
            "",
            "/dev/vfio/7 open",
        ),
        ({f"{GPU}/boot_vga": "1"}, {}, "device.boot-display", ""),
        ({}, spec(managed="no"), "device.wrong-driver", "'deliverable': False"),
        ({}, spec(device_id="1eb8"), "spec.key device.vendor-driver", "'deliverable': False"),
        ({}, accelerator(numa_node="0"), "spec.key device.vendor-driver", "'deliverable': False"),
        ({}, accelerator(), "device.vendor-driver", "run `jetbridge bind` and reboot'"),
        ({}, spec(live_migratable="no"), "host.version device.vendor-driver", "libvirt 9.0.0"),
        (
            {f"{GPU}/sriov_numvfs": "0", f"{GPU}/sriov_vf_device": "1eb9"},
            spec(product_id="1eb9"),
            "device.vfs spec.no-device",
            "sriov-manage",
        ),
        (MDEV, {"enabled_mdev_types": ("nvidia-7",)}, "", "enabled: nvidia-7"),
        (MDEV, {"enabled_mdev_types": ("nvidia-8",)}, "vgpu.no-type", "enable one of nvidia-7"),
    ],
)
def test_each_problem_of_a_host_is_found_alone(tmp_path, changes, options, codes, text):
    result = examine(Machine("h", Settings(**options)), probe_of(tmp_path, changes))
    assert problems(result) == set(codes.split())
    assert text in str(result)


def test_missing_libvirt_firmware_and_permissions_are_reported(tmp_path):
    probe = probe_of(tmp_path, {})
    result = examine(Machine("h", Settings()), Probe(probe.hardware, error="Permission denied"))
    assert (problems(result), result["checks"]["Hypervisor"]) == ({"host.libvirt"}, "not checked")
    tmp_path.chmod(0o700)
    result = examine(
        Machine("h", Settings()),
        replace(probe, domain_capabilities="<none/>"),
        GuestFolders(tmp_path / "instances", "h"),
    )
    assert problems(result) == {"host.firmware", "host.permission"}


def test_guests_paused_on_a_full_disk_are_named_without_a_service(tmp_path):
    result = examine(Machine("h", Settings()), replace(probe_of(tmp_path, {}), paused=("1234-abcd",)))
    assert problems(result) == {"host.space"}
    assert "1234-abcd" in str(result)


def test_doctor_measures_the_installed_state_folder_and_uses_its_host_name(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr("jetbridge.install.machine.DEFAULT_STATE", state := tmp_path / "state")
    store_host_name(state, "before-the-rename")
    (config := tmp_path / "jetbridge.conf").write_text("[libvirt]\nconnection_uri = test:///default\n")
    before = list(state.iterdir())
    run(["doctor", "--json", "--config-file", str(config)])
    result = json.loads(capsys.readouterr().out)
    assert (result["host"], result["checks"]["Guest folder"]) == ("before-the-rename", str(state / "instances"))
    assert "Free space" in result["checks"]
    assert list(state.iterdir()) == before


def simulate(folder):
    (host,) = load_fleet(folder / "fleet.yaml").hosts
    return host, probe_through(*open_fleet_host(host, folder / "state"), Settings())


def test_a_recorded_host_replays_with_the_same_devices_and_no_identifiers(tmp_path):
    (tmp_path / "fleet.yaml").write_text("""
hosts:
- name: private
  hardware: [a100x2-vf]
  devices:
  - {address: "f1:00.0", vendor_id: 15b3, product_id: 101d, driver: mlx5_core, interface: enx0c42a1abcdef,
     mac: "0c:42:a1:ab:cd:ef", vpd: {card_serial_number: private-1}, pf: {vfs: 2, vf_interface: v}}
  - {address: "f2:00.0", vendor_id: 10de, product_id: 26b9, driver: nvidia, bar_mb: 65536, pf: {vfs: 2}, vgpu_types: {1155: Q}}
""")
    _, original = simulate(tmp_path)
    original.hardware.files.write_text(type_file("0000:f2:00.1"), "1155")
    settings = connected(
        Settings(**spec(), mdev_types={"a": TypeOptions((ADDRESS,))}, pci_cleaner="private"),
        neutron={"password": "private"},
    )
    texts = record(original, settings)
    assert not re.search("private|ab.?cd.?ef", str(texts))
    save_record(tmp_path / "copy", texts, as_json=True)
    host, replayed = simulate(tmp_path / "copy")

    def facts(hardware):
        replaced = ("serial", "mac_address", "parent_ifname", "capabilities")
        rows = [
            {key: bool(value) if key in replaced else value for key, value in row.items()} for row in hardware.reports
        ]
        return rows, host_vgpus(hardware.documents, hardware.files)

    assert facts(replayed.hardware) == facts(original.hardware)
    restored = apply_overrides(Settings(), host.config, "copy")
    assert (restored.pci_device_spec, restored.mdev_types) == (settings.pci_device_spec, settings.mdev_types)
    with pytest.raises(CliError, match="not empty"):
        save_record(tmp_path / "copy", texts, as_json=True)
