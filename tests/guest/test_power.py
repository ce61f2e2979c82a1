"""Power actions on real guests that are slow, asleep, paused, saved or crashed."""

import base64
import re

import httpx
import pytest

from jetbridge.config.settings import Settings
from jetbridge.service.allinone import AllInOne
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.guest.consoles import console, type_in
from tests.guest.two_hosts import upload
from tests.system.support.cloud import Cloud
from tests.system.support.moves import Guest

pytestmark = pytest.mark.timeout(900)

# The guest ignores its power button for 15 seconds. A clean shutdown writes the boot's ID to the disk.
USER_DATA = b"""
killall acpid
boot=$(cut -c-8 /proc/sys/kernel/random/boot_id)
printf '#!/bin/sh\\nprintf %s | dd of=/dev/vda conv=fsync; poweroff -f\\n' $boot >/etc/acpi/PWRF/00000080
(sleep 15; acpid) &
echo "boot=$boot clean=$(head -c 8 /dev/vda | tr -d '\\0') sleep=$(cat /sys/power/mem_sleep)."
"""


@pytest.fixture(scope="module")
def guest(host):
    settings = Settings(virt_type="qemu", host="h1", connection_uri=host.uri)
    cloud = Cloud(host.folder, settings)
    cloud.service, cloud.deadline = AllInOne(settings, None, cloud.state, port=0), 300
    cloud.url = cloud.service.start()
    try:
        headers = {"OpenStack-API-Version": "compute 2.96"}
        cloud.client = httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=headers, timeout=cloud.deadline)
        cloud.wait_hosts_reported()
        linux = small_linux()
        kernel, ramdisk = (
            upload(cloud, "aki", linux.kernel.read_bytes()),
            upload(cloud, "ari", linux.initrd.read_bytes()),
        )
        image = upload(cloud, "raw", bytes(1024**2), kernel_id=kernel, ramdisk_id=ramdisk, os_command_line=COMMAND_LINE)
        user_data = base64.b64encode(USER_DATA).decode()
        guest = Guest(cloud, cloud.boot(cloud.flavor("small", {}, ram=256), imageRef=image, user_data=user_data))
        assert guest.wait_stable() == "ACTIVE"
        yield guest
    finally:
        cloud.stop()


def booted(guest):
    """Wait for Linux. Return its boot ID, that of the last boot that ended cleanly, and its sleep states."""
    pattern = rf"(?s)boot=(\w+) clean=(\w*) sleep=(.*?)\..*{READY}"
    return guest.cloud.until(lambda: re.search(pattern, console(guest)), "the guest has booted").groups()


def state(host, guest):
    return host.run(f"virsh domstate --reason {guest.id}").strip()


def test_a_guest_that_ignores_the_power_button_for_15_seconds_reboots_and_stops_cleanly(host, guest):
    first, _, _ = booted(guest)
    host.run(f"virsh desc {guest.id} --config 'edited by hand'")
    assert (guest.do("reboot", {"type": "SOFT"}), guest.message) == ("ACTIVE", "")
    second, clean, _ = booted(guest)
    assert (clean, second != first) == (first, True)
    assert (guest.do("os-stop"), state(host, guest)) == ("SHUTOFF", "shut off (shutdown)")
    assert guest.do("os-start") == "ACTIVE"
    assert booted(guest)[1] == second
    assert "edited by hand" in guest.xml


def test_a_new_guest_can_only_suspend_to_idle_and_a_soft_reboot_wakes_it(host, guest):
    before, _, sleep_states = booted(guest)
    assert sleep_states == "[s2idle]"
    type_in(host, guest, "dmesg -n 8; echo mem >/sys/power/state")
    guest.cloud.until(lambda: "Suspending console" in console(guest), "the guest sleeps", lambda: console(guest))
    assert (guest.do("reboot", {"type": "SOFT"}), guest.message) == ("ACTIVE", "")
    assert booted(guest)[1] == before


def test_a_guest_that_virsh_paused_can_be_unpaused(host, guest):
    host.run(f"virsh suspend {guest.id}")
    guest.cloud.wait(guest.id, "PAUSED")
    assert (guest.do("unpause"), state(host, guest)) == ("ACTIVE", "running (unpaused)")


def test_a_hard_reboot_does_not_continue_a_saved_guest(host, guest):
    before, _, _ = booted(guest)
    host.run(f"virsh managedsave {guest.id}")
    guest.cloud.wait(guest.id, "SHUTOFF")
    assert guest.do("reboot", {"type": "HARD"}) == "ACTIVE"
    assert booted(guest)[0] != before


def test_an_older_guest_keeps_its_hardware_and_is_woken_from_sleep(host, guest):
    guest.do("jetbridge:upgradeHardware", {"version": 1})
    assert guest.do("reboot", {"type": "HARD"}) == "ACTIVE"
    assert "deep" in booted(guest)[2]
    type_in(host, guest, "echo mem >/sys/power/state")
    guest.cloud.wait(guest.id, "PAUSED")
    assert state(host, guest).startswith("pmsuspended")
    assert guest.do("unpause") == "ACTIVE"
    assert state(host, guest).startswith("running")


def test_a_crashed_guest_that_libvirt_keeps_can_be_started(host, guest):
    edit = "s/<on_crash>destroy/<on_crash>preserve/"
    host.run(f"virsh dumpxml --inactive {guest.id} | sed '{edit}; s,</devices>,<panic model=\"isa\"/>&,' >crash.xml")
    host.run(f"virsh define crash.xml; virsh destroy {guest.id}")
    guest.cloud.wait(guest.id, "SHUTOFF")
    assert guest.do("os-start") == "ACTIVE"
    host.run(f"virsh qemu-monitor-command {guest.id} --hmp 'o 0x505 1'")  # what a kernel writes when it panics
    guest.cloud.wait(guest.id, "SHUTOFF")
    assert state(host, guest) == "crashed (panicked)"
    assert (guest.do("os-start"), state(host, guest)) == ("ACTIVE", "running (booted)")
