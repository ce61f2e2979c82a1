"""A cloud on real libvirt for tests of volumes and drives."""

import base64

import httpx
import pytest

from jetbridge.config.settings import Settings
from jetbridge.service.allinone import AllInOne
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.guest.consoles import wait_for_output
from tests.guest.two_hosts import upload
from tests.system.support.cloud import Cloud
from tests.system.support.moves import Guest


@pytest.fixture(scope="module")
def cloud(host):
    cloud = Cloud(host.folder)
    cloud.deadline = 300
    settings = Settings(virt_type="qemu", service_down_time=600, host="h1", connection_uri=host.uri)
    cloud.service = AllInOne(settings, None, cloud.state, port=0)
    cloud.url = cloud.service.start()
    try:
        headers = {"OpenStack-API-Version": "compute 2.96"}
        cloud.client = httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=headers, timeout=cloud.deadline)
        cloud.wait_hosts_reported()
        yield cloud
    finally:
        cloud.stop()


@pytest.fixture(scope="module")
def image(cloud):
    linux = small_linux()
    kernel, ramdisk = upload(cloud, "aki", linux.kernel.read_bytes()), upload(cloud, "ari", linux.initrd.read_bytes())
    options = f"{COMMAND_LINE} loglevel=6"
    return upload(
        cloud, "raw", b"system".ljust(1024**2, b"\0"), kernel_id=kernel, ramdisk_id=ramdisk, os_command_line=options
    )


def boot(cloud, name, image, script=b"", **fields):
    user_data = {"user_data": base64.b64encode(script).decode()} if script else {}
    guest = Guest(cloud, cloud.boot(cloud.flavor(name, {}, ram=256), imageRef=image, **user_data, **fields))
    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
    wait_for_output(guest, READY)
    return guest
