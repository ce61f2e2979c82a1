"""jetbridge image add and jetbridge flavor generate."""

import bz2
import gzip
import hashlib
import json
import lzma
import shutil
import subprocess
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest

from jetbridge.cli.main import run
from jetbridge.formats.qcow2 import is_truncated
from tests.system.support.cloud import T4, T4_ALIAS, fleet, gpu, host, running
from tests.unit.image.files import iso
from tests.unit.image.partitions import ESP, as_qcow2, gpt_disk

pytestmark = pytest.mark.all_in_one

A100, NIC = {"vendor_id": "10de", "product_id": "20b5"}, {"vendor_id": "8086", "product_id": "1521"}


@pytest.fixture(scope="module")
def cloud(tmp_path_factory):
    nic = {"address": "0000:e3:00.0", **NIC, "class": "0x020000", "driver": "vfio-pci"}
    aliases = [
        T4_ALIAS,
        {"name": "a100", **A100},
        {"name": "nic", **NIC},
        {"name": "absent", **T4, "product_id": "2235"},
    ]
    content = fleet(
        host("gpu1", [gpu(0x10), gpu(0x11), gpu(0x12), gpu(0x13, **A100), nic], disk_gb=400),
        pci={"device_spec": [T4, A100, NIC], "alias": aliases},
    )
    with running(tmp_path_factory.mktemp("cloud"), content) as cloud:
        yield cloud


@pytest.fixture
def jetbridge(cloud, capsys):
    def command(*words, code=0):
        result, output = run([*map(str, words), "--url", cloud.url]), capsys.readouterr()
        assert result == code, output
        return output.err if code else output.out

    return command


@pytest.fixture
def mirror(tmp_path, monkeypatch):
    """The URL of the test's folder."""
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def images(cloud):
    return cloud.client.get(f"{cloud.url}/image/v2/images").json()["images"]


def test_a_packed_uefi_image_is_downloaded_and_boots_with_uefi(cloud, jetbridge, mirror, tmp_path):
    (tmp_path / "os-1.0.raw.xz").write_bytes(packed := lzma.compress(gpt_disk(ESP) + bytes(1 << 20)))
    options = ("--public", "--checksum", hashlib.sha512(packed).hexdigest(), "--json")
    added = json.loads(jetbridge("image", "add", f"{mirror}/os-1.0.raw.xz?x=1", *options))
    shown = [added[key] for key in ("name", "disk_format", "hw_firmware_type", "visibility", "size")]
    assert shown == ["os-1.0", "raw", "uefi", "public", 2 << 20]
    server = cloud.wait(cloud.boot(cloud.flavor("plain", {}), imageRef=added["id"]), "ACTIVE")["id"]
    assert 'firmware="efi"' in jetbridge("xml", server).replace("'", '"')
    assert "exists already" in jetbridge("image", "add", tmp_path / "os-1.0.raw.xz", code=1)


def test_the_format_comes_from_the_content_and_the_firmware_can_be_given(jetbridge, tmp_path):
    (tmp_path / "disk").write_bytes(gpt_disk(ESP))
    file = as_qcow2(tmp_path / "disk").rename(tmp_path / "ubuntu.img")
    assert "added image ubuntu: qcow2, boots with BIOS" in jetbridge("image", "add", file, "--firmware", "bios")


def test_a_driver_cd_is_not_said_to_boot(jetbridge, tmp_path):
    (tmp_path / "drivers.iso").write_bytes(iso())
    assert "added image drivers: iso, not bootable" in jetbridge("image", "add", tmp_path / "drivers.iso")


def test_a_failure_leaves_no_image_and_no_download(cloud, jetbridge, mirror, tmp_path, monkeypatch):
    (scratch := tmp_path / "scratch").mkdir()
    monkeypatch.setenv("TMPDIR", str(scratch))
    (tmp_path / "disk").write_bytes(gpt_disk(ESP))
    (tmp_path / "cut.xz").write_bytes(lzma.compress(gpt_disk(ESP))[:-40])
    for name, packer in {"bad.gz": gzip, "bad.bz2": bz2}.items():
        (tmp_path / name).write_bytes(packer.compress(gpt_disk(ESP))[:-12] + bytes(4096))
    (tmp_path / "empty").touch()
    (tmp_path / "zeros").write_bytes(bytes(4096))
    before = images(cloud)
    for words, code, text in [
        ([f"{mirror}/missing"], 1, "answered 404"),
        ([f"{mirror}/"], 1, "is a web page"),
        ([f"{mirror}/", "--format", "raw"], 1, "is a web page"),
        ([tmp_path / "empty", "--format", "raw"], 1, "is empty"),
        ([tmp_path / "zeros"], 1, "has no boot sector"),
        ([f"{mirror}/disk", "--checksum", "0" * 64], 1, "nothing was uploaded"),
        ([f"{mirror}/cut.xz"], 1, "cannot unpack"),
        ([tmp_path / "bad.gz"], 1, "cannot unpack"),
        ([tmp_path / "bad.bz2"], 1, "cannot unpack"),
        ([tmp_path / "disk", "--format", "qcow2"], 1, "does not match its content"),
        ([tmp_path / "missing"], 3, "neither a file nor"),
    ]:
        assert text in jetbridge("image", "add", *words, code=code)
    assert (images(cloud), list(scratch.iterdir())) == (before, [])


@pytest.mark.parametrize(("kind", "command"), [("zip", "unzip"), ("gztar", "tar -xf")])
def test_an_archive_is_refused_with_the_command_that_unpacks_it(jetbridge, tmp_path, kind, command):
    (tmp_path / "disk").write_bytes(gpt_disk(ESP))
    archive = shutil.make_archive(tmp_path / "packed", kind, tmp_path, "disk")
    assert f"Unpack it with `{command}`" in jetbridge("image", "add", archive, code=1)


@pytest.mark.parametrize(
    "options", ["", "-c", "-c -o compression_type=zstd", "-o compat=0.10", "-o preallocation=metadata"]
)
def test_an_interrupted_qcow2_download_is_refused(jetbridge, tmp_path, options):
    (tmp_path / "disk").write_bytes(gpt_disk(ESP) + bytes(range(256)) * 4096 + bytes(1 << 20))
    file = tmp_path / "cut.qcow2"
    subprocess.run(["qemu-img", "convert", "-O", "qcow2", *options.split(), tmp_path / "disk", file], check=True)
    assert not is_truncated(file)
    whole = file.read_bytes()
    for size in (1000, 4 * 65536, 5 * 65536 + 512):  # before the L1 table, the L2 table and most data
        file.write_bytes(whole[:size])
        assert is_truncated(file)
    assert "is incomplete" in jetbridge("image", "add", file, code=1)


def test_the_service_detects_the_firmware_of_a_browsers_upload(cloud):
    url, new = f"{cloud.url}/image/v2/images", {"name": "uploaded", "disk_format": "raw", "container_format": "bare"}
    image = cloud.client.post(url, json=new).json()["id"]
    detect = partial(cloud.client.post, f"{cloud.url}/jetbridge/v1/images/{image}/detect-firmware")
    assert detect().status_code == 409
    cloud.client.put(f"{url}/{image}/file", content=gpt_disk(ESP), headers={"Content-Type": "application/octet-stream"})
    assert detect().json() == {"firmware": "uefi"}
    assert cloud.client.get(f"{url}/{image}").json()["hw_firmware_type"] == "uefi"


def test_only_a_present_gpu_without_a_flavor_gets_one(cloud, jetbridge):
    cloud.flavor("mine", {"pci_passthrough:alias": "GPU:2"})
    assert "gpu.a100" in jetbridge("flavor", "generate", "--dry-run")
    expected = {"name": "gpu.a100", "vcpus": 12, "ram": 51 * 1024, "disk": 80}
    assert json.loads(jetbridge("flavor", "generate", "--json")) == [
        {
            **expected,
            "extra_specs": {
                "pci_passthrough:alias": "a100:1",
                "jetbridge:release_on_stop": "true",
                "jetbridge:report_load": "true",
            },
        }
    ]
    assert json.loads(jetbridge("flavor", "generate", "--json")) == []
    (flavor,) = (each["id"] for each in cloud.client.get("/flavors").json()["flavors"] if each["name"] == "gpu.a100")
    assert cloud.owned_addresses(cloud.wait(cloud.boot(flavor), "ACTIVE")["id"]) == ["0000:13:00.0"]


def test_an_enabled_vgpu_class_without_a_flavor_gets_one(launch, capsys):
    types = {"nvidia-566": {"available": 4, "name": "NVIDIA A40-12Q"}, "nvidia-1": {"available": 8}}
    card = gpu(0x65, product_id="2235", driver="nvidia", mdev_types=types)
    cloud = launch(fleet(host("gpu1", [card], disk_gb=400), devices={"enabled_mdev_types": ["nvidia-566"]}))

    def generate():
        assert run(["flavor", "generate", "--json", "--url", cloud.url]) == 0
        return json.loads(capsys.readouterr().out)

    (created,) = cloud.until(generate, "the host has reported its card")
    assert (created["name"], created["disk"], created["extra_specs"]["resources:VGPU"]) == (
        "vgpu.nvidia-a40-12q",
        80,
        "1",
    )
    assert generate() == []
    (flavor,) = (
        each["id"] for each in cloud.client.get("/flavors").json()["flavors"] if each["name"] == created["name"]
    )
    for _ in range(4):
        cloud.wait(cloud.boot(flavor), "ACTIVE")
