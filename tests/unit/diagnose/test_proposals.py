"""What scan, init and doctor propose, withhold and caution about on a machine that was used before."""

import json

import pytest

from jetbridge.cli.machine.scan import suggested_config_lines
from jetbridge.config.settings import Settings
from jetbridge.diagnose.doctor import examine
from jetbridge.diagnose.machine import Hardware, Machine
from jetbridge.diagnose.probe import Probe
from jetbridge.install.gpus import find_gpus, propose_flavors
from jetbridge.install.plan import plan_files
from jetbridge.model.gpu_flavor import HostSize
from jetbridge.pci.iommu import derive_wiring
from jetbridge.virt.libvirt.files import LocalHostFiles
from jetbridge.virt.scan import scan
from jetbridge.virt.sysfs_documents import host_documents
from tests.unit.install.used_machine import CARD, DEVICES, function, nvidia_gpu, write

MODESET = "sys/module/nvidia_drm/parameters/modeset"
L40S = nvidia_gpu(CARD, "26b9", 2) | {f"{DEVICES}/{CARD}/drm/card1/dev": ""}


class Host:
    def __init__(self, root, files):
        self.root, sysfs = root, LocalHostFiles(write(root, files))
        self.hardware = Hardware(host_documents(sysfs), sysfs)
        self.functions = {each.address: each for each in scan(self.hardware.documents, sysfs)}
        self.gpus = find_gpus(list(self.functions.values()))

    def scan_lines(self):
        return suggested_config_lines([each.to_json() for each in self.functions.values()])

    def init_lines(self):
        return plan_files(self.root, self.gpus, kvm=True, port=8774)[0].text.splitlines()

    def findings(self, *addresses, tags=(), **options):
        """Return doctor's findings about the devices, if an admin has written a line for each."""
        lines = tuple(json.dumps({"address": address, **dict(tags)}) for address in addresses)
        result = examine(Machine("h", Settings(pci_device_spec=lines, **options)), Probe(self.hardware))
        return {each["code"]: each for each in result["findings"] if each["code"].startswith("device.")}

    def withholds(self, *addresses):
        return any(each["severity"] == "error" for each in self.findings(*addresses).values())


def proposed(lines):
    return [json.loads(line.partition("=")[2])["address"] for line in lines if line.startswith("device_spec")]


def test_a_card_without_connectors_is_withheld_under_modeset(tmp_path):
    host = Host(tmp_path, L40S | {MODESET: "Y\n"})
    assert proposed(host.scan_lines()) == proposed(host.init_lines()) == []
    assert host.withholds(CARD)
    assert "`jetbridge bind`" in host.findings(CARD)["device.in-use"]["fix"]


@pytest.mark.parametrize("changes", [{MODESET: "N\n"}, {MODESET: "Y\n", f"{DEVICES}/{CARD}/driver": "->vfio-pci"}])
def test_it_is_offered_without_modeset_or_on_vfio_pci(tmp_path, changes):
    host = Host(tmp_path, L40S | changes)
    assert proposed(host.init_lines()) == [CARD]
    assert not host.withholds(CARD)


@pytest.mark.parametrize(
    ("address", "files"),
    [
        ("0000:00:02.0", function("0000:00:02.0", "8086:a780", "030000", "i915", 5)),
        ("0000:11:00.0", function("0000:11:00.0", "1002:164e", "030000", "amdgpu", 5)),
        (
            "0000:11:00.0",
            function("0000:11:00.0", "1002:150e", "038000", "amdgpu", 5)
            | function("0000:11:00.2", "1022:17e0", "108000", "ccp", 6),
        ),
    ],
)
def test_the_processors_graphics_is_left_out_and_the_card_gets_the_whole_share(tmp_path, address, files):
    host = Host(tmp_path, nvidia_gpu(CARD, "2684", 2) | files)
    assert proposed(host.scan_lines()) == proposed(host.init_lines()) == [CARD]
    _, flavor = propose_flavors(host.gpus, HostSize(cpus=10, memory_gb=100, disk_gb=1000))
    assert flavor.memory_mb == 80 * 1024
    assert not host.withholds(address)


def test_a_whole_instinct_gpu_gets_a_caution(tmp_path):
    host = Host(tmp_path, function(CARD, "1002:74a1", "120000", "amdgpu", 2))
    assert proposed(host.init_lines()) == []
    assert "a reset can" in host.findings(CARD)["device.instinct"]["cause"]
    assert not host.withholds(CARD)


class TestBridgeOfAB200Board:
    ADDRESSES = tuple(f"0000:05:00.{number}" for number in range(4))

    @pytest.fixture
    def files(self):
        files = {}
        for number, address in enumerate(self.ADDRESSES):
            files |= function(address, "15b3:1021", "020700", "mlx5_core", 10 + number)
            files[f"{DEVICES}/{address}/vpd"] = "MLX:MN=MLNX:SMDL=SW_MNG:MODL=C7010Z" if number > 1 else "MLX:MN=MLNX"
            files[f"{DEVICES}/{address}/infiniband_mad/umad{number}/dev"] = ""
        return files

    def test_none_of_its_functions_is_proposed(self, tmp_path, files):
        host = Host(tmp_path, files)
        assert host.scan_lines() == []
        assert "device.nvswitch-bridge" in host.findings(*self.ADDRESSES)
        assert not host.withholds(*self.ADDRESSES)

    def test_the_whole_bridge_is_withheld_while_fabric_manager_has_one_function_open(self, tmp_path, files):
        host = Host(tmp_path, files | {"proc/9/fd/4": "->/dev/infiniband/umad2", "proc/9/comm": "nvlsm"})
        assert [host.withholds(address) for address in self.ADDRESSES] == [True] * 4
        assert "jetbridge bind" not in str(host.findings(*self.ADDRESSES))

    def test_a_network_card_of_the_same_model_is_proposed(self, tmp_path, files):
        host = Host(tmp_path, {name: text.replace("SW_MNG", "") for name, text in files.items()})
        assert proposed(host.scan_lines()) == list(self.ADDRESSES)


@pytest.mark.parametrize("count", [0, 32])
def test_a_card_under_the_vgpu_manager_gets_a_few_lines_that_lead_to_vgpus(tmp_path, count):
    files = nvidia_gpu(CARD, "2235", 2) | {"sys/module/nvidia_vgpu_vfio/refcnt": "0"}
    files[f"{DEVICES}/{CARD}/sriov_totalvfs"] = "32"
    for number in range(count):
        vf = f"0000:02:{(number + 4) // 8:02x}.{(number + 4) % 8}"
        files |= function(vf, "10de:2235", "030200", "nvidia", 100 + number)
        files |= {f"{DEVICES}/{vf}/physfn": f"->../{CARD}", f"{DEVICES}/{CARD}/virtfn{number}": f"->../{vf}"}
        files[f"{DEVICES}/{vf}/nvidia/creatable_vgpu_types"] = "ID : vGPU Name\n566 : NVIDIA A40-12Q\n"
    host = Host(tmp_path, files)
    for lines in (host.scan_lines(), host.init_lines()):
        assert proposed(lines) == []
        assert "#enabled_mdev_types = TYPE" in lines
        assert len([line for line in lines if "0000:" in line]) <= 3
    assert ("sriov-manage" in host.gpus[0].objection) == (count == 0)


def test_the_sound_device_of_an_arc_card_is_its_companion(tmp_path):
    sound = "0000:03:00.0"
    files = function(CARD, "8086:56a6", "030000", "i915", 2) | function(
        sound, "8086:4f92", "040300", "snd_hda_intel", 2
    )
    host = Host(tmp_path, files)
    assert proposed(host.scan_lines()) == proposed(host.init_lines()) == [CARD, sound]
    assert list(host.findings(CARD, sound)) == ["device.vendor-driver"]
    assert host.findings(CARD)["device.group-not-viable"]["fix"].startswith(f"Allow {sound}")
    reports = {each["address"]: each for each in host.hardware.reports}
    assert derive_wiring(reports, reports)[CARD].companions == (sound,)


@pytest.mark.parametrize(
    ("holder", "tags", "code"),
    [
        ("Xorg", {}, "device.in-use"),
        (None, {"managed": "no"}, "device.wrong-driver"),
        (None, {}, "device.vendor-driver"),
    ],
)
def test_the_advice_for_the_hosts_display_names_it_because_bind_would_leave_it(tmp_path, holder, tags, code):
    host = Host(tmp_path, nvidia_gpu(CARD, "2684", 2, holder) | {f"{DEVICES}/{CARD}/boot_vga": "1\n"})
    fix = host.findings(CARD, tags=tags)[code]["fix"]
    assert f"`jetbridge bind {CARD}`" in fix
    assert "the host can do without" in fix


class TestVendorDriver:
    def test_doctor_warns_of_an_offered_gpu_on_it(self, tmp_path):
        finding = Host(tmp_path, L40S).findings(CARD)["device.vendor-driver"]
        assert finding["severity"] == "warning"
        assert "`jetbridge bind`" in finding["fix"]

    @pytest.mark.parametrize(
        ("changes", "options"),
        [
            ({f"{DEVICES}/{CARD}/driver": "->vfio-pci"}, {}),
            ({f"{DEVICES}/{CARD}/driver": None}, {}),
            ({}, {"tags": {"managed": "yes"}}),
            ({}, {"pci_cleaner": "/bin/true"}),
            (nvidia_gpu(CARD, "20b2", 2), {"pci_fabric_manager_command": "fmpm"}),
            (function(CARD, "8086:1572", "020000", "i40e", 2), {}),
        ],
    )
    def test_it_is_silent_if_that_is_intended_or_not_so(self, tmp_path, changes, options):
        assert "device.vendor-driver" not in Host(tmp_path, L40S | changes).findings(CARD, **options)
