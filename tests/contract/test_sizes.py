"""The simulator refuses a disk that is too small for its data wherever a real host does, and a firmware that it lacks."""

import socket
import subprocess
from uuid import uuid4

import pytest
import xxhash

from jetbridge.errors import BuildAborted, HypervisorError
from jetbridge.model.space import GIB
from jetbridge.model.upload import Receipt, UploadedDisk
from jetbridge.virt.connection import DiskRequest
from jetbridge.virt.libvirt.connection import LibvirtConnection
from jetbridge.virt.simulated.disks import as_exported, image_size
from jetbridge.virt.storage import ImageFile
from tests.unit.virt.fleets import domain, open_simulated_host

GUEST = "instance-00000001"


@pytest.fixture(params=["simulated", "real"])
def connection(request, tmp_path):
    is_real = request.param == "real"
    opened = LibvirtConnection("test:///default", "h1", tmp_path / "state") if is_real else simulated(tmp_path)
    opened.folders.create(GUEST, str(uuid4()))
    opened.volumes.initialise()
    yield opened
    opened.close()


def simulated(folder, body="uefi: true"):
    return open_simulated_host(folder, body)[0]


@pytest.fixture
def image(tmp_path):
    """An image of a disk of 2 GiB."""
    path = tmp_path / "image"
    subprocess.run(["qemu-img", "create", "-q", "-f", "qcow2", path, "2G"], check=True)
    return ImageFile(path, "qcow2", path.stat().st_size)


def test_a_root_disk_must_hold_its_image(connection, image):
    with pytest.raises(HypervisorError, match="smaller than the image"):
        connection.create_root_disk(DiskRequest(GUEST, image.path, "qcow2", 1))
    assert connection.create_root_disk(DiskRequest(GUEST, image.path, "qcow2", 2)).exists()


def test_a_volume_must_hold_its_image(connection, image):
    volume = str(uuid4())
    with pytest.raises(HypervisorError, match=r"the image needs 2\.0 GiB"):
        connection.volumes.create(volume, 1, image)
    assert not connection.volumes.path(volume).exists()
    connection.volumes.create(volume, 2, image)
    assert connection.volumes.path(volume).exists()


def test_an_imported_disk_must_fit_its_flavor(connection, image):
    with pytest.raises(BuildAborted, match="has 2 GiB, but the flavor only 1 GiB"):
        connection.exports.restore(GUEST, "ephemeral", image, 1)
    connection.exports.restore(GUEST, "ephemeral", image, 2)


@pytest.mark.parametrize("role", ["root", "volume"])
def test_an_uploaded_disk_must_fit(connection, image, role):
    def upload(size_gb):
        disk = UploadedDisk(role, "qcow2", image.size, size_gb, str(uuid4()) if role == "volume" else None)
        port, secret = connection.uploads.relay(str(uuid4()), disk, 0, "127.0.0.1")
        with socket.create_connection(("127.0.0.1", port), 60) as host:
            content = image.path.read_bytes()
            host.sendall(secret.encode() + content + xxhash.xxh3_128_digest(content))
            return Receipt.model_validate_json(host.makefile().readline())

    refused = upload(1)
    assert (refused.is_invalid, refused.error) == (True, "it holds a disk of 2.0 GiB, but there are only 1 GiB for it")
    assert upload(2) == Receipt()


def test_the_export_of_a_simulated_disk_has_its_size(tmp_path, image):
    host = simulated(tmp_path)
    host.folders.create(GUEST, str(uuid4()))
    disk = host.create_root_disk(DiskRequest(GUEST, image.path, "qcow2", 5))
    (exported := tmp_path / "exported").write_bytes(as_exported(disk))
    assert image_size(exported) == 5 * GIB


def test_only_a_simulated_host_with_uefi_defines_a_uefi_guest(tmp_path):
    xml, without = domain(GUEST).replace("<os>", "<os firmware='efi'>"), simulated(tmp_path, "uefi: false")
    with pytest.raises(HypervisorError, match="Unable to find any firmware to satisfy 'efi'"):
        without.define_domain(xml)
    assert without.domains() == []
    (with_uefi := simulated(tmp_path)).define_domain(xml)
    assert [each.name for each in with_uefi.domains()] == [GUEST]
