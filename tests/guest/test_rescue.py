"""A rescue on real libvirt, with a Linux that boots in seconds. ``test_repair.py`` has a cloud image."""

import base64
import io

import httpx
import pycdlib
import pytest

from jetbridge.config.settings import Settings
from jetbridge.formats import archive
from jetbridge.image import tiny
from jetbridge.service.allinone import AllInOne
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.guest.consoles import PROMPT, REPAIR, console, type_in
from tests.guest.two_hosts import upload
from tests.system.support.cloud import Cloud
from tests.system.support.moves import Guest, check_audit

pytestmark = pytest.mark.timeout(900)

USER_DATA = b"""echo "root holds: $(head -c 8 /dev/vda | tr -d '\\0')."; printf broken | dd of=/dev/vda conv=fsync"""


@pytest.fixture(scope="module")
def cloud(host):
    settings = Settings(virt_type="qemu", host="h1", connection_uri=host.uri)
    cloud = Cloud(host.folder, settings)
    cloud.service, cloud.deadline = AllInOne(settings, None, cloud.state, port=0), 300
    cloud.url = cloud.service.start()
    try:
        headers = {"OpenStack-API-Version": "compute 2.96"}
        cloud.client = httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=headers, timeout=cloud.deadline)
        cloud.wait_hosts_reported()
        yield cloud
    finally:
        cloud.stop()


def linux_image(cloud, kernel, **properties):
    parts = {
        "kernel_id": upload(cloud, "aki", kernel.read_bytes()),
        "ramdisk_id": upload(cloud, "ari", small_linux().initrd.read_bytes()),
    }
    return upload(cloud, "raw", bytes(1024**2), os_command_line=COMMAND_LINE, **parts, **properties)


def boot(cloud, image):
    user_data = base64.b64encode(USER_DATA).decode()
    guest = Guest(cloud, cloud.boot(cloud.flavor(image, {}, ram=256), imageRef=image, user_data=user_data))
    assert guest.wait_stable() == "ACTIVE"
    shows(guest, READY)
    return guest


def shows(guest, text):
    guest.cloud.until(lambda: text in console(guest), f"the console shows {text}", lambda: console(guest))
    return console(guest)


def rescue(host, guest):
    guest.cloud.act(guest.id, "rescue")
    guest.cloud.until(lambda: "rescue" in host.run(f"virsh domblklist {guest.id}"), "the rescue system runs")
    assert "root holds" not in shows(guest, READY)
    type_in(host, guest, PROMPT)
    assert (guest.wait_stable(), guest.message) == ("RESCUE", "")
    assert "disks: /dev/vda login" in console(guest)


@pytest.mark.ci
def test_the_rescue_system_gets_the_disk_after_it_has_booted_and_repairs_it(host, cloud):
    guest = boot(cloud, linux_image(cloud, small_linux().kernel))
    defined = host.run(f"virsh dumpxml --inactive {guest.id}")
    rescue(host, guest)
    type_in(host, guest, REPAIR)
    assert "found: broken" in shows(guest, "\ndone")
    check_audit(cloud)
    backup = cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{guest.id}/archive").raise_for_status().content
    disks = [(member.role, b"".join(data)) for member, data in archive.Reader([backup]).members()]
    assert [(role, b"repaired" in data) for role, data in disks] == [("root", True)]
    assert guest.do("unrescue") == "ACTIVE"
    assert "root holds: repaired." in shows(guest, READY)
    assert host.run(f"virsh dumpxml --inactive {guest.id}") == defined


def test_a_reboot_ends_the_rescue_and_the_firmware_state_is_untouched(host, cloud):
    guest = boot(cloud, linux_image(cloud, small_linux().efi_kernel, hw_firmware_type="uefi", hw_tpm_version="2.0"))
    guest.do("os-stop")
    folder = guest.disk.parent
    checksums = f"sha256sum {folder}/nvram.fd /var/lib/libvirt/swtpm/{guest.id}/tpm2/*.permall"
    before = host.run(checksums)
    rescue(host, guest)
    type_in(host, guest, "reboot -f")
    cloud.wait(guest.id, "SHUTOFF")
    cloud.until(lambda: not (folder / "rescue").exists(), "the rescue disk is deleted")
    assert host.run(checksums) == before


def test_an_iso_boots_before_the_servers_disk_which_keeps_its_bus(host, cloud):
    guest = boot(cloud, linux_image(cloud, small_linux().kernel))
    root, iso, content = guest.disk, pycdlib.PyCdlib(), io.BytesIO()
    iso.new()
    iso.add_fp(io.BytesIO(tiny.boot_sector()), 512, "/BOOT.;1")
    iso.add_eltorito("/BOOT.;1", boot_load_size=1)
    iso.write_fp(content)
    assert guest.do("rescue", {"rescue_image_ref": upload(cloud, "iso", content.getvalue())}) == "RESCUE"
    shows(guest, tiny.MESSAGE.decode().strip())
    assert ["vda", str(root)] in map(str.split, host.run(f"virsh domblklist {guest.id}").splitlines())
