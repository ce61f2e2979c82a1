"""What the host tells a guest about its GPUs, and what the server shows of the guest's CUDA check."""

import json
import re
import shlex
import sys

import pytest

from jetbridge.cli.main import run
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from jetbridge.model.guests.load import REPORT_KEY
from tests.servers import fmpm
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import KINDS, delete_all, every_kind, post, prepare
from tests.system.support.recipes import boot, codes, drive_files, reports, script_of, view

CHECKED = "boot=done compute=cuda-13.2-sm75 gpu-driver=done"
H100, H100_PCIE, B200 = "2330", "2331", "2901"
SWITCH = {"product_id": "22a3", "class": "0x068000"}


def setting(guest, name):
    return shlex.split(re.search(f"(?m)^{name}=(.*)$", script_of(guest))[1])[0]


@pytest.fixture(scope="module")
def shared_cloud(tmp_path_factory):
    options = {
        "nvidia_branch": 595,
        "nvidia_mirror": "http://mirror.invalid/cuda/",
        "proxy": "http://proxy.invalid:3128",
    }
    settings = apply_overrides(Settings(), {"recipes": options}, "the test")
    with running(tmp_path_factory.mktemp("cuda"), every_kind(), settings) as cloud:
        cloud.wait_hosts_reported()
        prepare(cloud)
        yield cloud


@pytest.fixture
def cloud(shared_cloud):
    yield shared_cloud
    delete_all(shared_cloud)


@pytest.mark.parametrize("kind", ["pci", "vgpu", "accelerator"])
def test_each_kind_of_gpu_shows_its_cuda_until_the_next_start(cloud, kind):
    guest = boot(cloud, "gpu-driver", KINDS[kind])
    assert setting(guest, "has_vgpu") == ("yes" if kind == "vgpu" else "")
    assert setting(guest, "nvlink") == ""
    reports(guest, CHECKED)
    assert view(guest)["cuda_version"] == "13.2"
    assert view(guest)["pytorch_install"].endswith("install torch")
    guest.do("reboot", {"type": "HARD"})
    assert view(guest)["cuda_version"] is None


def test_a_checked_guests_console_is_read_only_when_it_has_grown(cloud):
    def readings_in_a_pass():
        before = len(journal.read_text())
        cloud.update_resources(guest.host)
        return journal.read_text()[before:].count('"console_log"')

    guest = boot(cloud, "gpu-driver", KINDS["pci"])
    journal = cloud.hypervisor(guest.host).journal_path
    reports(guest, CHECKED)
    cloud.update_resources(guest.host)
    assert readings_in_a_pass() == 0
    with guest.disk.with_name("console.log").open("a") as console:
        console.write("a kernel's message\r\n")
    assert readings_in_a_pass() >= 1
    assert readings_in_a_pass() == 0


def test_the_guest_gets_the_sites_branch_mirror_and_proxy(cloud):
    guest = boot(cloud, "gpu-driver")
    assert setting(guest, "site_branch") == "595"
    assert setting(guest, "nvidia_repository") == "http://mirror.invalid/cuda"
    assert setting(guest, "proxy") == "http://proxy.invalid:3128"


@pytest.mark.parametrize(
    ("name", "value", "advice"),
    [
        ("nvidia_branch", "550", "from 580"),
        ("nvidia_mirror", "mirror.example.org/cuda", "an http or https address"),
        ("nvidia_mirror", "http://mirror/cuda main", "an http or https address"),
        ("proxy", "http://ann:secret@proxy:3128", "every guest could read a password"),
        ("proxy", "socks5://proxy:1080", "http://proxy.example.org:3128"),
    ],
)
def test_an_option_that_a_guest_cannot_use_is_refused(name, value, advice):
    with pytest.raises(InvalidConfiguration, match=advice):
        apply_overrides(Settings(), {"recipes": {name: value}}, "the test")


def test_another_driver_is_named_until_the_owner_gets_the_new_one(cloud, capsys):
    def printed(*command):
        assert run([*command, "--url", cloud.url]) == 0
        return " ".join("".join(capsys.readouterr()).split())

    guest = boot(cloud, "gpu-driver", KINDS["pci"], name="train")
    reports(guest, "boot=done compute=cuda-12.4-sm75 driver=vendor-key gpu-driver=done")
    assert codes(guest) == ["ready", "done"]
    assert "(CUDA 12.4)" in printed("list")
    assert "`jetbridge ssh train -- sudo sh /run/jetbridge-recipes new-driver`" in printed("list")
    assert "/whl/cu126" in printed("explain", "train")
    reports(guest, CHECKED)
    assert view(guest)["cuda_version"] == "13.2"
    assert view(guest)["guest_warnings"] == []
    reports(guest, "boot=done gpu-driver=driver-mismatch")  # after a reboot in the guest
    assert codes(guest) == ["failed", "driver-mismatch"]
    assert view(guest)["cuda_version"] is None


def test_an_earlier_guest_gets_todays_reporter_from_the_drive(cloud):
    guest = boot(cloud, "gpu-driver", {REPORT_KEY: "true"})
    assert b"condition=mismatch" in drive_files(guest)["jetbridge/login.sh"]


def board(product, count, switches=0):
    gpus = [gpu(bus, product_id=product) for bus in range(1, count + 1)]
    return [*gpus, *(gpu(0x20 + number, **SWITCH) for number in range(switches))]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("devices", "way", "nvlink"),
    [
        (board(H100, 8, 4), "alias", "off"),
        (board(H100, 8, 4), "placement", "off"),
        (board(H100, 8, 4), "profile", "off"),
        (board(H100, 8, 4), "partition", "partition"),
        (board(H100, 8, 4), "whole", "switches"),
        (board(H100, 8, 4), "one of the whole", "off"),
        (board(H100, 8), "alias", "off"),
        (board(B200, 2), "alias", "off"),
        (board(H100, 4), "alias", ""),
        (board(H100_PCIE, 2, 4), "alias", ""),
    ],
)
def test_nvlink_is_off_only_for_a_switched_gpu_without_its_fabric(tmp_path, devices, way, nvlink):
    card = {"vendor_id": "10de", "product_id": devices[0]["product_id"]}
    addresses = [each["address"] for each in devices]
    pci = {"device_spec": [card], "alias": [{"name": "g", **card}]}
    options, specs = {"pci": pci}, {"pci_passthrough:alias": "g:8" if way == "whole" else "g:1"}
    if way == "placement":
        pci["report_in_placement"], options["filter_scheduler"] = True, {"pci_in_placement": True}
    elif way == "profile":
        pci["device_spec"], options["accelerator"] = [], {"device_spec": [{**card, "type": "GPU"}]}
        specs = {"accel:device_profile": "gpu"}
    elif way == "partition":
        (state := tmp_path / "fabric.json").write_text("{}")
        pci["fabric_manager_command"] = shlex.join([sys.executable, "-IS", fmpm.__file__, str(state)])
        pci["nvlink_module_ids"] = [f"{number}={each}" for number, each in enumerate(addresses[:8], start=1)]
    elif "whole" in way:
        pci["device_spec"] = [{"vendor_id": "10de"}]
        pci["nvlink_group"] = [json.dumps({"name": "board", "gpus": addresses[:8], "switches": addresses[8:]})]
    with running(tmp_path, fleet(host("h1", devices), **options)) as cloud:
        post(cloud, "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
        guest = boot(cloud, "gpu-driver", specs)
        assert setting(guest, "nvlink") == nvlink
        guest.do("reboot", {"type": "HARD"})
        assert setting(guest, "nvlink") == nvlink
