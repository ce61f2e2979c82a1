"""A member repairs a cloud image's boot and replaces a lost key, from a laptop, on a real libvirt host."""

import shlex

import pytest

from lab.cache import LabError
from tests.guest.installed import Guest
from tests.guest.team_machine import ann, machine, service_log  # noqa: F401

pytestmark = pytest.mark.timeout(2400)

USER_DATA = "#!/bin/sh\necho ran >>/var/first-boot\n"
GRUB = "boot/grub/grub.cfg"
FINISHED = "finished at"


def ssh(laptop, key, command):
    """A changed host key would fail this, except in a rescue system."""
    options = f"-i {key} -o IdentityAgent=none -o StrictHostKeyChecking=accept-new"
    return laptop.run(f"jetbridge ssh vm -- {options} -o LogLevel=error {shlex.quote(command)}")


@pytest.fixture(scope="module")
def vm(machine, ann):  # noqa: F811
    uuid = ann.run(
        f"""for key in first rescuer second third; do ssh-keygen -q -t ed25519 -N '' -f $key; done
        for key in first third; do openstack keypair create --public-key $key.pub $key >/dev/null; done
        printf %s {shlex.quote(USER_DATA)} >user-data
        openstack server create vm --flavor lab --image debian --key-name first --network default \
            --user-data user-data --wait -f value -c id"""
    )
    guest = Guest(machine, uuid.strip())
    guest.log(FINISHED)
    return guest


def test_a_broken_boot_is_repaired_from_the_same_image(ann, vm):  # noqa: F811
    ssh(ann, "first", f"sudo sed -i s/root=LABEL=root/root=broken\\ rootdelay=1/ /{GRUB}; sync")
    ann.run("openstack server reboot --hard --wait vm")
    vm.log("(initramfs)")
    ann.run("echo secret | jetbridge rescue vm --key-file rescuer.pub --set-password")
    vm.log(FINISHED)
    disk = "/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_root-part2"
    facts = ssh(ann, "rescuer", f"findmnt -no SOURCE /; sudo blkid -s UUID -o value /dev/vda2 {disk}; ls /var")
    root, own_uuid, servers_uuid, *files = facts.split()
    assert root == "/dev/vda2"
    assert own_uuid == servers_uuid
    assert "first-boot" not in files
    assert ssh(ann, "rescuer", "echo secret | su debian -c whoami 2>/dev/null") == "debian\n"
    ssh(ann, "rescuer", f"sudo mount {disk} /mnt && sudo sed -i s/root=broken/root=LABEL=root/ /mnt/{GRUB}")
    ann.run("openstack server unrescue vm")
    vm.wait("ACTIVE").log(FINISHED)
    assert ssh(ann, "first", "cat /var/first-boot") == "ran\n"


def test_a_lost_key_and_the_password_are_replaced(ann, vm):  # noqa: F811
    ann.run("openstack server set --password other vm")
    assert "has applied" in ann.run("jetbridge rekey vm --key-file second.pub --replace --reboot")
    vm.log(FINISHED)
    assert ssh(ann, "second", "cat /var/first-boot; echo other | su debian -c whoami 2>/dev/null") == "ran\ndebian\n"
    with pytest.raises(LabError, match="Permission denied"):
        ssh(ann, "first", "true")


def test_a_rebuild_from_a_snapshot_has_its_new_key(machine, ann, vm):  # noqa: F811
    ann.run(
        """jetbridge ssh vm -- -i second sync; openstack server image create --wait --name copy vm
        openstack server rebuild --image copy --key-name third --wait vm"""
    )
    vm.log(FINISHED)
    assert ssh(ann, "third", "cat /var/first-boot") == "ran\n"
    path = f"/jetbridge/v1/servers/{vm.id}"
    machine.until(lambda: machine.request("GET", path).json()["server"]["login"]["state"] == "applied", 60)
