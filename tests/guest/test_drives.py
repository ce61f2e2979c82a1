"""CDs and growing root disks on real libvirt, as a Linux guest sees them."""

import random
from contextlib import closing
from dataclasses import replace

import pytest

from jetbridge.errors import NotSupported
from jetbridge.model.block_device import SLOTS
from jetbridge.model.volume import LOCAL, VolumeConnection
from jetbridge.virt.guest import GuestOptions, build_domain
from jetbridge.virt.guest.cds import GuestCds, media_of, with_media
from jetbridge.virt.guest.regenerate import keep_layout
from jetbridge.virt.guest.volumes import GuestVolume
from jetbridge.virt.libvirt.connection import LibvirtConnection
from lab.installer import installer_cds
from tests.guest.consoles import wait_for_output
from tests.guest.hardware import REPORT, labelled_iso
from tests.guest.storage_cloud import boot, cloud, image  # noqa: F401
from tests.guest.two_hosts import upload
from tests.system.support.drives import WINDOWS, audit, cd_mapping, delete_image, eject, grow, insert
from tests.system.support.moves import Guest, remove
from tests.system.support.volumes import Volume, new
from tests.unit.extra_specs.samples import guest_of
from tests.unit.virt.guests import FILES, FOLDER

# ruff: noqa: F811 - the fixtures are imported
pytestmark = pytest.mark.timeout(1800)


@pytest.mark.ci
def test_a_running_guest_sees_its_disk_grow_and_its_cd_change(cloud, image):
    guest = boot(cloud, "linux", image, REPORT)
    first, second = (upload(cloud, "iso", labelled_iso(label)) for label in ("ONE", "TWO"))

    def check(response, report):
        assert response.is_success, response.text
        wait_for_output(guest, f"{report} end")

    wait_for_output(guest, "gib=1 cd= end")
    check(grow(guest, 3), "gib=3 cd=")
    check(insert(guest, first), "gib=3 cd=ONE")
    check(insert(guest, second, drive=1), "gib=3 cd=TWO")
    check(grow(guest, 4), "gib=4 cd=TWO")
    check(eject(guest), "gib=4 cd=")
    assert (audit(cloud), list(guest.disk.parent.glob("cd-*"))) == ([], [])
    check(insert(guest, first), "gib=4 cd=ONE")
    guest.do("reboot", {"type": "HARD"})
    wait_for_output(guest, "gib=4 cd=ONE end")
    check(insert(guest, second, drive=1), "gib=4 cd=TWO")  # this drive was there at the start
    check(eject(guest), "gib=4 cd=")
    assert audit(cloud) == []
    remove(guest)


def test_linux_installs_from_two_cds_onto_a_volume_with_the_hardware_for_windows(cloud):
    """Secure Boot is left out, because the boot loader is not signed."""
    cds, properties = installer_cds(), WINDOWS | {"os_secure_boot": "disabled", "os_shutdown_timeout": "1"}
    first, second = (
        upload(cloud, "iso", cds.boot.read_bytes(), **properties),
        upload(cloud, "iso", cds.packages.read_bytes()),
    )
    mappings = [new("image", uuid=first, boot_index=0), cd_mapping(second)]
    size = cloud.flavor("desktop", {}, ram=512, vcpus=2)
    guest = Guest(cloud, cloud.boot(size, imageRef="", block_device_mapping_v2=mappings))
    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
    wait_for_output(guest, "installer: cds=2 disks=1 cpus=2 tpm=tpm0 end")
    eject(guest).raise_for_status()
    assert [delete_image(cloud, each).status_code for each in (first, second)] == [204, 204]
    guest.do("os-stop")
    Volume.create(cloud).attach(guest).raise_for_status()
    guest.do("os-start")
    wait_for_output(guest, "system: cds=0 disks=2 cpus=2 tpm=tpm0 end")
    assert audit(cloud) == []
    remove(guest)


def test_libvirt_accepts_drives_on_every_bus_and_adding_one_moves_no_other(host):
    rng, defined, paths = random.Random(62), 0, (FOLDER / "cdrom.iso", None)
    choices = {
        "hw_disk_bus": ["virtio", "sata", "scsi", "ide"],
        "hw_cdrom_bus": ["", "", "scsi", "ide", "usb"],
        "hw_machine_type": ["q35", "pc"],
        "hw_scsi_model": ["", "lsilogic"],
        "os_type": ["", "windows"],
    }
    slots = (SLOTS["scsi"][0], SLOTS["sata"][0], SLOTS["sata"][-1])
    volumes = [GuestVolume(VolumeConnection(LOCAL, f"v{slot}"), slot, FOLDER / f"v{slot}") for slot in slots]
    with closing(LibvirtConnection(host.uri, "gpubox", host.folder)) as libvirt:
        while defined < 25:
            written = {key: value for key, values in choices.items() if (value := rng.choice(values))}
            if defined == 0:
                written = WINDOWS
            names = rng.sample(["config_drive", "swap_disk", "ephemeral_disk"], rng.randrange(4))
            file_names = {"config_drive": "config-drive.iso"}
            files = replace(FILES, **{name: FOLDER / file_names.get(name, name) for name in names})
            parts = {"files": files, "volumes": volumes, "options": GuestOptions(virt_type="qemu", secure_boot=True)}
            installer = rng.random() < 0.5
            try:
                before, after = (
                    guest_of(written, cds=GuestCds(paths[:count], installer), **parts) for count in (installer, 2)
                )
            except NotSupported:
                continue
            defined += 1
            assert set(before.disks) <= set(after.disks), written
            libvirt.define_domain(build_domain(before))
            libvirt.define_domain(keep_layout(build_domain(after), libvirt.domain_xml(after.name)))
            libvirt.define_domain(with_media(libvirt.domain_xml(after.name), paths[::-1]))
            assert media_of(libvirt.domain_xml(after.name)) == {0: None, 1: paths[0]}, written
            libvirt.undefine_domain(after.name, nvram=True)
