"""The load reporter and the idle limit, with real guests, as the service user and on default settings.

A private host has no PCI device, so the servers compete for its one dedicated CPU. tests/stock hands over a device.
"""

import pytest

from lab.cloud_image import cloud_image
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.guest.commands import CLOUD_INIT_DONE, follow
from tests.guest.installed import Guest, Machine, until
from tests.guest.reporting import RADEON, gpu_load, idle_actions, load_of

pytestmark = pytest.mark.timeout(3600)

PINNED = {"hw:cpu_policy": "dedicated", "jetbridge:wait": "2h"}
SHORT_LIMIT = {"jetbridge:idle_limit": "1m", "jetbridge:idle_warning": "1m"}
PORT = "/dev/vport*"
MISBEHAVIOUR = {
    "silence": "",
    "garbage": f"(while sleep 20; do (head -c 100 /dev/urandom; echo; echo gpu 0 0 0) >$(echo {PORT}); done) &",
    "flood": f"(while :; do yes gpu 0 0 0 | dd of=$(echo {PORT}) bs=32k count=100 iflag=fullblock; sleep 50; done) &",
}


@pytest.fixture(scope="module")
def machine(host):
    machine = Machine(host)
    follow(machine, "jetbridge init", "systemctl")
    host.run(
        """sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' /etc/jetbridge/jetbridge.conf
        printf '[compute]\\ncpu_dedicated_set = 1\\ncpu_shared_set = 0\\n' >>/etc/jetbridge/jetbridge.conf"""
    )
    follow(machine, "systemctl", "jetbridge image")
    yield machine
    print(host.run("tail -n 30 /var/lib/jetbridge/jetbridge.log"))


@pytest.fixture(scope="module")
def ami(machine):
    linux, disk = small_linux(), machine.host.folder / "ami"
    disk.write_bytes(bytes(1 << 20))
    parts = {"kernel_id": machine.image(linux.kernel, "aki"), "ramdisk_id": machine.image(linux.initrd, "ari")}
    return machine.image(disk, "ami", os_command_line=COMMAND_LINE, **parts)


@pytest.fixture(scope="module")
def misbehaving(machine, ami):
    """Guests that would be released without a waiting request, if they counted as idle."""
    flavor = machine.flavor("strict", SHORT_LIMIT | {"jetbridge:idle_release": "always"})
    guests = {
        name: machine.boot(name, flavor, ami, f"modprobe virtio_console; sleep 2\n{script}")
        for name, script in MISBEHAVIOUR.items()
    }
    for guest in guests.values():
        guest.log(READY)
    return guests


@pytest.mark.usefixtures("misbehaving")  # they run meanwhile
def test_a_cloud_init_guest_goes_idle_is_warned_and_makes_way_with_its_files_intact(machine, ami):
    public_key = machine.shell("ssh-keygen -q -t ed25519 -N '' -f key; cat key.pub")
    machine.compute("/os-keypairs", {"keypair": {"name": "key", "public_key": public_key}})
    flavor = machine.flavor("limited", PINNED | SHORT_LIMIT, ram=1024, disk=5)
    user_data = "#!/bin/sh\n" + RADEON.format(percent=90)
    holder = machine.boot("holder", flavor, machine.image(cloud_image(), "qcow2"), user_data, key_name="key")
    holder.log(CLOUD_INIT_DONE)
    assert machine.ssh(holder.address, "systemctl is-active jetbridge-load-reporter") == "active\n"
    body = {"name": "next", "flavorRef": machine.flavor("pinned", PINNED), "imageRef": ami, "networks": "auto"}
    waiting = Guest(machine, machine.compute("/servers", {"server": body})["server"]["id"])
    until(lambda: gpu_load(holder) == 90, pause=5)
    assert (idle_actions(holder), waiting.show()["status"]) == ([], "BUILD")
    assert all(load_of(holder)["load"][name] is not None for name in ("cpu", "disk", "network"))

    # Close the card. Under slow emulation, sampling an open one takes more CPU time than an idle server may use.
    machine.ssh(holder.address, "echo results >results; sudo pkill -xf 'sleep 86400'")
    until(lambda: load_of(holder)["idle"]["release_at"], pause=5)
    assert holder.show()["status"] == "ACTIVE"
    assert "Server holder is idle" in machine.shell("jetbridge servers 2>&1")
    until(lambda: waiting.show()["status"] == "ACTIVE", pause=5)
    assert idle_actions(holder)[-2:] == ["idle_warning", "release"]
    assert "Power down" in holder.log()

    waiting.delete()
    holder.act("os-start")
    holder.wait("ACTIVE").log(CLOUD_INIT_DONE)
    assert (
        machine.ssh(holder.address, "cat results; systemctl is-active jetbridge-load-reporter") == "results\nactive\n"
    )
    holder.delete()


def test_garbage_silence_and_a_flood_release_nobody_and_fill_no_disk(machine, misbehaving):
    def measured_seconds(guest):
        return sum(each["seconds"] for each in load_of(guest)["history"])

    def report_sizes(guest):
        folder = guest.virsh("dumpxml").partition("/console.load")[0].rpartition("'")[2]
        return [int(size) for size in machine.host.run(f"stat -c %s {folder}/console.load*").split()]

    for guest in misbehaving.values():
        until(lambda guest=guest: measured_seconds(guest) > 300, pause=10)
        assert (guest.show()["status"], idle_actions(guest)) == ("ACTIVE", [])
        assert {each["gpu"] for each in load_of(guest)["history"]} == {None}
    assert report_sizes(misbehaving["silence"]) == [0]
    assert sum(report_sizes(misbehaving["garbage"])) > 1000
    assert 6 << 20 <= sum(report_sizes(misbehaving["flood"])) <= 8 << 20
    assert " ERROR " not in machine.host.run("cat /var/lib/jetbridge/jetbridge.log")
