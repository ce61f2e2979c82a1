"""A volume of 2 TiB on a joined host is saved and restored, though neither machine has room for a copy of its data."""

import json

import pytest

from jetbridge.image.tiny import tiny_disk
from lab.private_host import private_host
from tests.guest.installed import Guest, until
from tests.guest.joining import STATE, emulate, join, new_controller, new_host, print_logs
from tests.stock.server import CONFIG

pytestmark = pytest.mark.timeout(2400)

SIZE_GB, END_MB, FREE_MB = 2048, 192, 300
LAST_MB = SIZE_GB * 1024 - END_MB
VOLUMES = "/volume/v3/volumes"


def use_small_disk(private):
    private.run(f"mkdir -p {STATE}; mount -t tmpfs -o size=2G,mode=711 tmpfs {STATE}")


def leave_free(machine, free_mb):
    free = f"$(df --output=avail -BM {STATE} | tail -n 1 | tr -d ' M')"
    machine.shell(f"rm -f {STATE}/filler; fallocate -l $(({free} - {free_mb}))M {STATE}/filler")


@pytest.fixture
def machines(host):
    use_small_disk(host)
    controller = new_controller(host)
    with private_host() as private:
        use_small_disk(private)
        gpu = new_host(controller, private, 1)
        join(controller, gpu, "gpu1")
        gpu.shell(rf"sed -i 's/^\[DEFAULT\]/&\ndisk_allocation_ratio = 5000/' {CONFIG}")
        emulate(gpu)
        yield controller, gpu
        print_logs(controller, gpu)


def test_a_sparse_volume_with_data_at_both_ends_is_saved_and_restored(machines):
    controller, gpu = machines

    def status(volume):
        return controller.request("GET", f"{VOLUMES}/{volume}").json()["volume"]["status"]

    def checksum(volume):
        file = f"{STATE}/volumes/{volume}.raw"
        ends = "; ".join(f"dd if={file} bs=1M skip={skip} count={END_MB} status=none" for skip in (0, LAST_MB))
        return gpu.shell(f"({ends}) | cksum; stat -c '%s %b' {file}")

    def temporary_files():
        return gpu.shell(f"find {STATE} -name '.staging-*' -o -name '.upload*'")

    (disk := controller.host.folder / "disk").write_bytes(tiny_disk())
    image = controller.image(disk, "raw", os_shutdown_timeout="0")
    guest = controller.boot("vm", controller.flavor("plain", {}, ram=64), image, networks="none")
    created = controller.request("POST", VOLUMES, json={"volume": {"size": SIZE_GB, "name": "data"}})
    volume = created.raise_for_status().json()["volume"]["id"]
    until(lambda: status(volume) == "available", 120)
    for offset in (0, LAST_MB):
        target = f"of={STATE}/volumes/{volume}.raw bs=1M seek={offset} count={END_MB}"
        gpu.shell(f"dd if=/dev/urandom {target} iflag=fullblock conv=notrunc status=none")
    controller.compute(f"{guest.path}/os-volume_attachments", {"volumeAttachment": {"volumeId": volume}})
    until(lambda: status(volume) == "in-use", 120)
    saved = checksum(volume)
    for machine in machines:
        leave_free(machine, FREE_MB)

    controller.shell("mkdir backup; mount --bind backup /mnt; echo the-password >backup-password")
    controller.shell("jetbridge backups setup /mnt/jetbridge --password-file backup-password --same-disk")
    night = json.loads(controller.shell("jetbridge backups run --retry-after 0 --json"))
    assert [each["error"] for each in night["results"]] == [None, None]
    assert gpu.shell(f"virsh domstate {guest.id}").strip() == "running"
    until(lambda: not temporary_files(), 60)

    guest.act("os-stop")
    guest.wait("SHUTOFF")
    gpu.shell(f"rm -r {STATE}/instances/instance-* {STATE}/volumes/{volume}.raw")
    assert "2 restored, 0 failed" in controller.shell("jetbridge backups restore --all --yes")
    guest.act("os-start")
    assert guest.wait("ACTIVE").log("the guest is up")
    assert (checksum(volume), temporary_files()) == (saved, "")

    guest.delete()
    until(lambda: status(volume) == "available", 120)
    controller.request("DELETE", f"{VOLUMES}/{volume}").raise_for_status()
    until(lambda: not gpu.shell(f"find {STATE}/volumes -name '*.raw'"), 120)
    copy = Guest(controller, json.loads(controller.shell("jetbridge backups restore vm --json"))["id"])
    assert copy.log("the guest is up")
    (attached,) = copy.show()["os-extended-volumes:volumes_attached"]
    assert (checksum(attached["id"]), temporary_files()) == (saved, "")
