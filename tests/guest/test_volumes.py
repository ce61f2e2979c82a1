"""Volumes on real libvirt, as a Linux guest sees them."""

import re
from contextlib import closing
from dataclasses import replace

import pytest

from jetbridge.model.volume import IO_LIMITS, RBD, VolumeConnection
from jetbridge.virt.guest import GuestOptions, build_domain, parse_domain
from jetbridge.virt.guest.volumes import GuestVolume, hot_plug_xml
from jetbridge.virt.libvirt.connection import LibvirtConnection
from tests.guest.consoles import console, wait_for_output
from tests.guest.storage_cloud import (
    boot,
    cloud,  # noqa: F401
    image,  # noqa: F401
)
from tests.system.support.moves import check_audit, remove
from tests.system.support.volumes import Volume, new
from tests.unit.virt.guests import SERVER, translate

# ruff: noqa: F811 - the fixtures are imported

pytestmark = pytest.mark.timeout(1800)

# Prints serial=sectors=text for each SCSI disk whenever that changes. An empty disk gets a text, and a qcow2 header that
# QEMU must treat as plain data.
REPORT_DISKS = rb"""
text() { dd if=/dev/$1 bs=512 skip=1 count=1 iflag=direct 2>/dev/null | tr -d '\0\n'; }
report() {
    for disk in $(ls /sys/block | grep ^sd); do
        serial=$(tail -c 36 /sys/block/$disk/device/vpd_pg80)
        if [ -z "$(text $disk)" ]; then
            printf 'QFI\373\0\0\0\3' | dd of=/dev/$disk conv=fsync 2>/dev/null
            echo $(cat /proc/sys/kernel/random/uuid) | dd of=/dev/$disk bs=512 seek=1 conv=fsync 2>/dev/null
        fi
        echo $serial=$(cat /sys/block/$disk/size)=$(text $disk)
    done
}
while :; do now="disks: $(echo $(report)) end"; [ "$now" = "$last" ] || echo "$now"; last=$now; sleep 1; done &
"""
SECTORS = 1024**3 // 512


def wait_for_volumes(guest, sizes):
    """Wait until the guest sees exactly these volumes with these sizes in GiB, and return the text on each."""

    def report():
        lines = re.findall(r"disks: ([^\n]*)end", console(guest))
        disks = re.findall(r"(\S{36})=(\d+)=(\S{36})", lines[-1]) if lines else []
        found = {serial: int(sectors) / SECTORS for serial, sectors, _ in disks}
        return found == sizes and {serial: text for serial, _, text in disks}

    return guest.cloud.until(report, f"the guest sees {sizes}", lambda: console(guest), back_off=True)


def test_hot_plugged_volumes_keep_their_data_through_every_operation(cloud, image):
    guest, volumes = boot(cloud, "first", image, REPORT_DISKS), [Volume.create(cloud) for _ in range(10)]
    for volume in volumes:
        assert (response := volume.attach(guest)).status_code == 200, response.text
    sizes = {volume.id: 1 for volume in volumes}
    texts = wait_for_volumes(guest, sizes)
    assert len(set(texts.values())) == len(volumes)

    grown, moved = volumes[:2]
    extend = {"os-extend": {"new_size": 2}}
    cloud.client.post(f"{grown.url}/action", json=extend, headers={"OpenStack-API-Version": "volume 3.42"})
    sizes[grown.id] = 2
    assert moved.detach(guest).status_code == 202
    del sizes[moved.id]
    moved_text = texts.pop(moved.id)
    assert wait_for_volumes(guest, sizes) == texts
    check_audit(cloud)

    guest.do("rebuild", {"imageRef": image})
    assert wait_for_volumes(guest, sizes) == texts
    guest.resize({}, ram=320)
    assert wait_for_volumes(guest, sizes) == texts
    for action in ("confirmResize", "shelve", "unshelve"):
        guest.do(action)
    assert wait_for_volumes(guest, sizes) == texts

    guest.do("os-stop")
    assert (grown.detach(guest).status_code, moved.attach(guest).status_code) == (202, 200)
    grown_text = texts.pop(grown.id)
    guest.do("os-start")
    texts[moved.id] = moved_text
    assert wait_for_volumes(guest, dict.fromkeys(texts, 1)) == texts
    check_audit(cloud)
    remove(guest)

    second = boot(cloud, "second", image, REPORT_DISKS, block_device_mapping_v2=[grown.mapping()])
    assert wait_for_volumes(second, {grown.id: 2}) == {grown.id: grown_text}
    remove(second)


def test_a_guest_without_a_scsi_controller_gets_one_with_its_first_volume(cloud, image):
    guest = boot(cloud, "bare", image)
    assert "virtio-scsi" not in guest.xml
    for name in "abc":
        assert (response := Volume.create(cloud).attach(guest)).status_code == 200, response.text
        wait_for_output(guest, f"[sd{name}] {SECTORS} 512-byte logical blocks")
    check_audit(cloud)
    assert guest.do("reboot", {"type": "HARD"}) == "ACTIVE"
    assert guest.message == ""
    remove(guest)


def test_a_guest_boots_from_a_volume_that_is_deleted_with_it(cloud, image):
    script = b"echo root: $(head -c 6 /dev/vda) $(cat /sys/block/vda/serial)"
    mapping = new("image", uuid=image, boot_index=0, delete_on_termination=True)
    guest = boot(cloud, "rooted", "", script, block_device_mapping_v2=[mapping])
    (root,) = Volume.of(guest)
    for action in ("shelve", "unshelve"):
        guest.do(action)
    wait_for_output(guest, f"root: system {root.id[:20]}")
    remove(guest)
    root.wait("gone")


@pytest.mark.parametrize("model", ["virtio-scsi", "lsilogic"])
def test_libvirt_accepts_rbd_disks_in_a_definition_and_added_to_it(host, model):
    def volume(slot):
        uuid = f"00000000-0000-4000-8000-{slot or 0:012}"
        monitors = (("192.0.2.1", "6789"), ("2001:db8::1", "6789"))
        connection = VolumeConnection(RBD, uuid, f"volumes/{uuid}", monitors, "cinder", SERVER.uuid)
        limits = tuple((name, 100) for name in IO_LIMITS if not name.startswith("total"))
        return GuestVolume(replace(connection, limits=limits, logical_block_size=4096, physical_block_size=4096), slot)

    options = {"image_properties": {"hw_scsi_model": model}, "options": GuestOptions(virt_type="qemu")}
    guest = translate(volumes=[volume(None), volume(1)], **options).guest
    with closing(LibvirtConnection(host.uri, "h1", host.folder)) as libvirt:
        libvirt.define_domain(build_domain(replace(guest, disks=[each for each in guest.disks if each.serial])))
        for xml in hot_plug_xml(libvirt.domain_xml(guest.name), volume(63)):
            libvirt.attach_device(guest.name, xml)
        stored = parse_domain(libvirt.domain_xml(guest.name))
        libvirt.undefine_domain(guest.name)
    assert [(len(each.hosts), each.auth.username, each.format) for each in stored.disks] == [(2, "cinder", "raw")] * 3
    assert {(each.limits.write_iops_sec_max, each.logical_block_size) for each in stored.disks} == {(100, 4096)}
    assert [each.model for each in stored.controllers if each.kind == "scsi"] == list(
        dict.fromkeys((model, "virtio-scsi"))
    )
