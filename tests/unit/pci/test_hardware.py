"""Attributing errors to devices, pairing GPUs with NICs, PCI renumbering and the NVLink options."""

import ctypes
import json
import shlex
import shutil
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from jetbridge.errors import InvalidConfiguration
from jetbridge.pci.device import DeviceType, PciDevice
from jetbridge.pci.fit import fit, pick_devices
from jetbridge.pci.health import DeviceState, HealthRecord, next_record
from jetbridge.pci.nvlink import ListedPartition, managed_fabric, parse_groups, parse_module_ids
from jetbridge.pci.pool import pools_of
from jetbridge.pci.renumber import find_moves, new_address
from jetbridge.pci.request import PciRequest
from jetbridge.virt.fabric_manager import FabricManager
from tests.servers import fmpm

GPU = "0000:10:00.0"
QEMU_ERROR_PREFIX = f'qemu-system-x86_64: -device {{"driver":"vfio-pci","host":"{GPU}","bus":"pci.4"}}: '


def devices_on_switch(switch, product, count, **extra):
    parent = f"0000:{switch}{product}:00.0" if product == "b" else None
    kind = DeviceType.VF if parent else DeviceType.PCI
    return [
        PciDevice(
            1,
            f"0000:{switch}{product}:0{n + 1}.0",
            "10de",
            product,
            kind,
            parent_addr=parent,
            extra_info={"switch": switch, **extra},
        )
        for n in range(count)
    ]


def chosen_switches(devices, **counts):
    requests = [PciRequest(name, count, ({"product_id": name},), name) for name, count in counts.items()]
    picked = pick_devices(devices, fit(pools_of(devices), requests))
    return [Counter(device.extra_info["switch"] for device in picked[name]) for name in counts]


def test_vfs_are_spread_over_the_switches_of_the_gpus():
    devices = [
        each for switch in "123" for each in (*devices_on_switch(switch, "a", 1), *devices_on_switch(switch, "b", 4))
    ]
    gpus, vfs = chosen_switches(devices, a=2, b=2)
    assert gpus == vfs


def test_nvlink_counts_more_than_a_shared_switch():
    devices = [
        *devices_on_switch("1", "a", 2, fabric="pair"),
        *devices_on_switch("2", "a", 2),
        *devices_on_switch("2", "b", 1),
    ]
    assert chosen_switches(devices, a=2, b=1) == [{"1": 2}, {"2": 1}]


def test_a_vf_outside_the_slot_of_its_pf_is_not_taken_for_a_renumbering():
    vf = {"address": "0000:10:02.0", "parent_addr": GPU, "vendor_id": "15b3", "product_id": "101e", "serial": "A"}
    assert find_moves({vf["address"]: next_record(None, vf, DeviceState(), "h1")}, [], {vf["address"]: vf}) == {}


def test_cards_with_the_same_serial_are_not_followed():
    report = {"vendor_id": "10de", "product_id": "1eb8", "serial": "0000"}
    records = {GPU: HealthRecord("10de:1eb8", "0000")}
    assert find_moves(records, [], dict.fromkeys(("0000:20:00.0", "0000:21:00.0"), report)) == {}
    moves = find_moves(records, [], {"0000:20:00.0": report})
    assert new_address("0000:11:02.4", GPU, moves) == "0000:21:02.4"


@pytest.mark.parametrize(
    ("parse", "texts", "message"),
    [
        (parse_groups, ["{"], "nvlink_group"),
        (parse_groups, ['{"name": "a", "gpus": []}'], "a list of gpus"),
        (parse_groups, [f'{{"name": "a", "gpus": ["{GPU}"], "switch": []}}'], "list of switches"),
        (parse_groups, ['{"name": "a", "gpus": [3]}'], "3 is not a PCI address"),
        (parse_groups, [f'{{"name": "{name}", "gpus": ["{GPU}"]}}' for name in "ab"], f"{GPU} is listed twice"),
        (parse_module_ids, [GPU], "not ID=ADDRESS"),
        (parse_module_ids, [f"1={GPU}", f"2={GPU}"], "listed twice"),
    ],
)
def test_bad_nvlink_options_are_named(parse, texts, message):
    with pytest.raises(InvalidConfiguration, match=message):
        parse(texts)


@pytest.mark.skipif(shutil.which("cc") is None, reason="needs a C compiler")
def test_scan_prints_nvlink_options_from_nvml(tmp_path, capsys, monkeypatch):
    library, source = tmp_path / "libnvidia-ml.so.1", Path(__file__).parents[2] / "data/nvml.c"
    subprocess.run(["cc", "-shared", "-fPIC", f"-Wl,-soname,{library.name}", "-o", library, source], check=True)
    ctypes.CDLL(str(library))  # the binding now finds the library by its soname
    assert run(["scan", "--nvlink"]) == 0
    *groups, _, modules = (line.split(" = ")[1] for line in capsys.readouterr().out.splitlines() if " = " in line)
    assert [[gpu[5:7] for gpu in group.gpus] for group in parse_groups(groups)] == [["a1", "a3"], ["a2", "a4"]]
    assert parse_module_ids(modules.split(","))[1] == "0000:a4:00.0"

    monkeypatch.setenv("NVML_FIRST_GPU_IS_LOST", "1")
    assert run(["scan", "--nvlink", "--json"]) == 0
    out, error = capsys.readouterr()
    assert [group["gpus"] for group in json.loads(out)["nvlink_group"]] == [["0000:a2:00.0", "0000:a4:00.0"]]
    assert "GPU 0" in error


@pytest.mark.parametrize("new", [False, True], ids=["old", "new"])
def test_old_and_new_fabric_managers_are_understood_alike(tmp_path, new):
    (state := tmp_path / "fabric.json").write_text(json.dumps({"new": new, "errors": {"-a": [fmpm.NOT_CONFIGURED]}}))
    manager = FabricManager(shlex.join([sys.executable, "-IS", fmpm.__file__, str(state)]), "h1")
    assert [manager.activate("1"), manager.activate("1")] == [True, False]
    manager.deactivate("1")
    manager.deactivate("1")
    listed = manager.partitions()
    assert not any(each.active for each in listed)
    with pytest.raises(InvalidConfiguration, match="without an address"):
        managed_fabric(listed, {}, [GPU], ())


def test_only_partitions_that_others_activated_withhold_their_gpus():
    modules = {1: "0000:01:00.0", 2: "0000:02:00.0", 3: "0000:03:00.0"}
    listed = [ListedPartition(str(module), module < 3, {module: ""}) for module in modules]
    problems = managed_fabric(listed, modules, modules.values(), ours={"2"}).problems
    assert {gpu: problem.code for gpu, problem in problems.items()} == {"0000:01:00.0": "foreign_partition"}
