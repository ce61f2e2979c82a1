"""A file written by a Linux guest survives every move, on two libvirt daemons that share neither disks nor images."""

import base64
import re
from dataclasses import replace

import httpx
import pytest

from jetbridge.config.settings import Settings
from jetbridge.service.agents import local_agent
from jetbridge.service.allinone import AllInOne
from lab.private_host import private_host
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.servers.ports import free_port
from tests.servers.ssh import ssh_command
from tests.system.cloud import Cloud
from tests.system.moves import Guest, post
from tests.system.volumes import Volume

# Each boot appends its random ID to a file, then prints the file and the disk's size.
USER_DATA = b"""
modprobe -a crc32c_generic ext4
mount -t ext4 /dev/vda /mnt || { mke2fs /dev/vda 8192 && mount -t ext4 /dev/vda /mnt; }
cat /proc/sys/kernel/random/boot_id >>/mnt/boots
echo boots: $(cat /mnt/boots) sectors: $(cat /sys/block/vda/size)
umount /mnt
"""


@pytest.fixture
def hosts(host):
    with private_host() as second:
        yield {"h1": host, "h2": second}


@pytest.fixture
def cloud(hosts, tmp_path):
    port = free_port()
    common = Settings(
        virt_type="qemu", service_down_time=600, glance_endpoint_override=f"http://127.0.0.1:{port}/image"
    )

    def settings(name, other):
        return replace(
            common,
            host=name,
            connection_uri=hosts[name].uri,
            migration_rsync_root=str(hosts[name].folder / "state/instances"),
            migration_ssh_command=ssh_command(tmp_path / name, hosts[other].folder / "state/instances"),
        )

    cloud = Cloud(hosts["h1"].folder)
    cloud.deadline = 300
    cloud.service = AllInOne(settings("h1", "h2"), None, cloud.state, port=port)
    cloud.url = cloud.service.start()
    try:
        (state := hosts["h2"].folder / "state").mkdir()
        agents = cloud.service.agents
        agents.start([local_agent(agents._resources, settings("h2", "h1"), state)])
        headers = {"OpenStack-API-Version": "compute 2.96"}
        cloud.client = httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=headers, timeout=cloud.deadline)
        cloud.wait_hosts_reported()
        yield cloud
    finally:
        cloud.stop()


def upload(cloud, disk_format, data, **properties):
    image = post(cloud, "/image/v2/images", {"disk_format": disk_format, "container_format": "bare", **properties})[
        "id"
    ]
    headers = {"Content-Type": "application/octet-stream"}
    cloud.client.put(f"{cloud.url}/image/v2/images/{image}/file", content=data, headers=headers).raise_for_status()
    return image


def next_boot(guest, earlier, size_gb=1):
    """Wait for a new boot, check that its file lists exactly the earlier boots, and return the new list."""

    def console():
        return post(guest.cloud, f"/compute/v2.1/servers/{guest.id}/action", {"os-getConsoleOutput": {}})["output"]

    def booted():
        found = re.findall(rf"boots: ([^\n]*) sectors: (\d+).*?{READY}", console(), re.DOTALL)
        return found and found[-1][0].split() != earlier and found[-1]

    boots, sectors = guest.cloud.until(booted, "the guest has booted", console)
    assert (boots.split()[:-1], int(sectors) * 512) == (earlier, size_gb * 1024**3)
    return boots.split()


def boot_linux(cloud, script, **fields):
    linux = small_linux()
    kernel, ramdisk = upload(cloud, "aki", linux.kernel.read_bytes()), upload(cloud, "ari", linux.initrd.read_bytes())
    image = upload(cloud, "raw", bytes(1024**2), kernel_id=kernel, ramdisk_id=ramdisk, os_command_line=COMMAND_LINE)
    flavor, user_data = cloud.flavor(f"for-{image}", {}, ram=256), base64.b64encode(script).decode()
    return Guest(cloud, cloud.boot(flavor, imageRef=image, user_data=user_data, host="h1", **fields)), image


@pytest.mark.timeout(1800)
def test_a_volume_follows_its_server_and_a_revert_keeps_what_the_guest_wrote_to_it(cloud, hosts):
    volume, script = (
        Volume.create(cloud),
        b"until [ -e /dev/sda ]; do sleep 1; done" + USER_DATA.replace(b"vda", b"sda"),
    )
    guest, _ = boot_linux(cloud, script, block_device_mapping_v2=[volume.mapping()])

    def files():
        found = {name: host.folder.glob(f"state/volumes/{volume.id}.*") for name, host in hosts.items()}
        return {name: sorted(file.suffix for file in each) for name, each in found.items()}

    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
    boots = next_boot(guest, [])
    assert (guest.do("migrate"), files()) == ("VERIFY_RESIZE", {"h1": [".copy", ".json"], "h2": [".json", ".raw"]})
    boots = next_boot(guest, boots)
    assert (guest.do("revertResize"), files()) == ("ACTIVE", {"h1": [".json", ".raw"], "h2": []})
    next_boot(guest, boots)
    assert (hosts["h1"].folder / f"state/volumes/{volume.id}.raw").stat().st_blocks * 512 < 16 * 1024**2
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)


@pytest.mark.timeout(1800)
def test_a_file_survives_migration_resize_revert_shelving_and_a_live_snapshot(cloud, hosts):
    guest, image = boot_linux(cloud, USER_DATA)

    def leftovers(name):
        return hosts[name].run("virsh -q list --all --uuid; find state/instances -name '*.qcow2'").split()

    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
    boots = next_boot(guest, [])

    assert (guest.do("migrate"), guest.host) == ("VERIFY_RESIZE", "h2")
    boots = next_boot(guest, boots)
    assert guest.do("confirmResize") == "ACTIVE"
    assert leftovers("h1") == []
    assert f"backing file: {hosts['h2'].folder}/state/instances/_base/{image}" in hosts["h2"].run(
        f"qemu-img info -U {guest.disk}"
    )

    guest.do("createImage", {"name": "live"})
    in_snapshot = boots

    guest.resize({}, ram=256, disk=2)
    next_boot(guest, boots, size_gb=2)
    assert guest.do("revertResize") == "ACTIVE"
    boots = next_boot(guest, boots)

    assert guest.do("shelve") == "SHELVED_OFFLOADED"
    assert leftovers("h1") == leftovers("h2") == []
    assert guest.do("unshelve", {"host": "h1"}) == "ACTIVE"
    next_boot(guest, boots)

    [(snapshot,)] = cloud.sql("SELECT id FROM images WHERE name = 'live'")
    assert guest.do("rebuild", {"imageRef": snapshot}) == "ACTIVE"
    next_boot(guest, in_snapshot)
