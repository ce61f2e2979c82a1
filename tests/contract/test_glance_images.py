"""A host's image cache with images that only Glance has: other disk formats, and data without a checksum."""

import json
import subprocess
import threading
import uuid
from dataclasses import replace
from http.server import HTTPServer, SimpleHTTPRequestHandler

import pytest

from jetbridge.errors import Invalid, ServiceUnavailable
from jetbridge.image.client import ImageClient
from jetbridge.image.files import ImageCache
from jetbridge.virt.image_conversion import convert_to_qcow2
from tests.connections import connected

DATA = b"disk" * 2**18


@pytest.fixture
def fetch(tmp_path):
    """Serve a file as Glance serves an image that was added by location, and fetch it."""
    responses = {}

    class Glance(SimpleHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            self.wfile.write(responses[self.path])

    def fetch(data, disk_format, min_free_mb=None, **fields):
        image = {"id": str(uuid.uuid4()), "status": "active", "created_at": "2024-04-03T00:00:00Z", "size": len(data)}
        image |= {"disk_format": disk_format, "checksum": None, "os_hash_algo": None, "os_hash_value": None, **fields}
        path = f"/v2/images/{image['id']}"
        responses.update({path: json.dumps(image).encode(), f"{path}/file": data})
        return replace(cache, min_free_mb=min_free_mb).fetch(None, image["id"])

    with HTTPServer(("127.0.0.1", 0), Glance) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        client = ImageClient(connected(glance={"endpoint_override": f"http://127.0.0.1:{server.server_port}"}))
        cache = ImageCache(tmp_path / "cache", 3600, client=client)
        yield fetch
        server.shutdown()
    assert not {".partial", ".converted"} & {path.suffix for path in cache.folder.iterdir()}


def qemu_img(folder, *arguments):
    subprocess.run(["qemu-img", *arguments], cwd=folder, check=True, capture_output=True)


@pytest.mark.parametrize("fields", [{}, {"size": None}, {"os_hash_algo": "sha512"}])
def test_an_image_without_a_checksum_is_cached(fetch, fields):
    assert fetch(DATA, "raw", **fields).path.read_bytes() == DATA


def test_a_short_download_without_a_checksum_is_refused(fetch):
    with pytest.raises(ServiceUnavailable, match=f"sent 512 of the {len(DATA)} bytes"):
        fetch(DATA[:512], "raw", size=len(DATA))


@pytest.mark.parametrize(
    ("disk_format", "written_as"),
    [
        ("vmdk", "vmdk"),
        ("vmdk", "vmdk -o subformat=streamOptimized"),
        ("vhd", "vpc"),
        ("vhdx", "vhdx"),
        ("vdi", "vdi"),
    ],
)
def test_other_formats_are_converted_to_qcow2(fetch, tmp_path, disk_format, written_as):
    (tmp_path / "raw").write_bytes(DATA)
    qemu_img(tmp_path, "convert", "-f", "raw", "-O", *written_as.split(), "raw", "image")
    file = fetch((tmp_path / "image").read_bytes(), disk_format)
    assert file.disk_format == "qcow2"
    qemu_img(tmp_path, "compare", "-f", "raw", "-F", "qcow2", "raw", file.path)


def test_a_download_leaves_the_reserve(fetch):
    with pytest.raises(ServiceUnavailable, match="min_free_disk_mb"):
        fetch(DATA, "raw", min_free_mb=2**30)


def test_a_conversion_checks_free_space_before_it_writes(tmp_path):
    (tmp_path / "raw").write_bytes(DATA)
    qemu_img(tmp_path, "convert", "-f", "raw", "-O", "vmdk", "-o", "subformat=streamOptimized", "raw", "image")
    target, checked_sizes = tmp_path / "converted", []
    convert_to_qcow2(tmp_path / "image", "vmdk", target, lambda size: checked_sizes.append((size, target.exists())))
    [(size, existed)] = checked_sizes
    assert (size >= target.stat().st_size > len(DATA), existed) == (True, False)


@pytest.mark.parametrize("options", ["subformat=monolithicFlat", "backing_file={parent},backing_fmt=vmdk"])
def test_a_vmdk_that_refers_to_another_file_is_refused(fetch, tmp_path, options):
    qemu_img(tmp_path, "create", "-f", "vmdk", "parent", "1M")
    qemu_img(tmp_path, "create", "-f", "vmdk", "-o", options.format(parent=tmp_path / "parent"), "image", "1M")
    with pytest.raises(Invalid, match="vmdk"):
        fetch((tmp_path / "image").read_bytes(), "vmdk")
