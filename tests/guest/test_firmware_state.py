"""What a real guest writes to its TPM and its UEFI variables survives a host rename, a move, a shelve and a restore."""

import base64
import re
from contextlib import ExitStack
from dataclasses import replace

import httpx
import pytest

from jetbridge.config.settings import Settings
from jetbridge.service.agents import local_agent
from jetbridge.service.allinone import AllInOne
from jetbridge.service.backup import write_backup
from jetbridge.service.helper.actions import Machine
from jetbridge.service.helper.server import serving
from jetbridge.service.restore import restore_backup
from jetbridge.virt.firmware import LibvirtFirmware
from jetbridge.virt.helper import SOCKET_VARIABLE
from jetbridge.virt.libvirt.files import LocalHostFiles
from lab.private_host import private_host
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.connections import connected
from tests.guest.hardware import NV_DEFINE, NV_READ, NV_WRITE, TPM_FUNCTION
from tests.guest.two_hosts import upload
from tests.servers.ports import free_port
from tests.system.support.cloud import Cloud
from tests.system.support.guest_state import audit_text
from tests.system.support.moves import Guest, post

# Each boot prints what the previous one stored, and stores its own ID.
# efivarfs makes unknown variables immutable, except under the GUID of Linux's crash records.
USER_DATA = f"""
modprobe -a efivarfs tpm_tis; mount -t efivarfs none /sys/firmware/efi/efivars
variable=/sys/firmware/efi/efivars/Boots-cfc8fc79-be2e-4ddc-97f0-9f98bfe298a0
boot=$(cut -c-8 /proc/sys/kernel/random/boot_id)
{TPM_FUNCTION}
tpm '{NV_DEFINE}' >/dev/null
found="tpm=$(tpm '{NV_READ}' | dd bs=1 skip=16 count=8 2>/dev/null) uefi=$(tail -c +5 $variable)"
tpm '{NV_WRITE}'$boot'\\000\\000' >/dev/null
printf '\\007\\000\\000\\000%s' $boot >/value; dd if=/value of=$variable conv=notrunc
echo "boot=$boot $found."
""".encode()


class TwoHosts:
    """Each agent reaches its libvirt's TPM state through the privileged helper, as under the shipped units."""

    def __init__(self, stack, monkeypatch):
        self.hosts, self.monkeypatch = [stack.enter_context(private_host()) for _ in range(2)], monkeypatch
        self.cloud, self.port, self.settings = Cloud(self.hosts[0].folder), free_port(), []
        self.cloud.deadline = 900
        glance = f"http://127.0.0.1:{self.port}/image"
        for host in self.hosts:
            instances, libvirt = (
                host.folder / "state/instances",
                LibvirtFirmware.system(host.folder / "var/lib/libvirt"),
            )
            stack.enter_context(
                serving(host.folder / "helper", Machine(Settings, LocalHostFiles(), instances, libvirt))
            )
            settings = Settings(virt_type="qemu", service_down_time=900, connection_uri=host.uri)
            self.settings.append(connected(settings, glance={"endpoint_override": glance}))
        stack.callback(self.cloud.stop)

    def start(self, system_name):
        cloud, (first, second) = self.cloud, self.hosts
        cloud.stop()
        self.monkeypatch.setattr("socket.gethostname", lambda: system_name)
        self.monkeypatch.setenv(SOCKET_VARIABLE, str(first.folder / "helper"))
        cloud.service = AllInOne(self.settings[0], None, cloud.state, port=self.port)
        cloud.url = cloud.service.start()
        self.monkeypatch.setenv(SOCKET_VARIABLE, str(second.folder / "helper"))
        (state := second.folder / "state").mkdir(exist_ok=True)
        agents = cloud.service.agents
        agents.start([local_agent(agents._resources, replace(self.settings[1], host="h2"), state)])
        headers = {"OpenStack-API-Version": "compute 2.96"}
        cloud.client = httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=headers, timeout=cloud.deadline)
        cloud.wait_hosts_reported()


@pytest.fixture
def pair(monkeypatch):
    with ExitStack() as stack:
        yield TwoHosts(stack, monkeypatch)


def next_boot(guest, previous):
    """Wait for a new boot, check that it found the previous one's ID in both places, and return its own."""

    def console():
        return post(guest.cloud, f"/compute/v2.1/servers/{guest.id}/action", {"os-getConsoleOutput": {}})["output"]

    def booted():
        found = re.findall(rf"boot=(\w+) tpm=(\w*) uefi=(\w*)\..*?{READY}", console(), re.DOTALL)
        return found and found[-1][0] != previous and found[-1]

    boot, *stored = guest.cloud.until(booted, "the guest has booted", console, back_off=True)
    assert stored == [previous, previous], console()
    return boot


@pytest.mark.timeout(3000)
def test_tpm_and_uefi_variables_survive_a_host_rename_a_move_a_shelve_and_a_restore(pair):
    pair.start("node7")
    cloud, linux, (first, second) = pair.cloud, small_linux(), pair.hosts
    files = {"kernel_id": upload(cloud, "aki", linux.efi_kernel.read_bytes())}
    files["ramdisk_id"] = upload(cloud, "ari", linux.initrd.read_bytes())
    image = upload(cloud, "raw", bytes(1024**2), os_command_line=COMMAND_LINE, hw_firmware_type="uefi", **files)
    flavor = cloud.flavor("tpm", {"hw:tpm_version": "2.0"})
    guest = Guest(
        cloud, cloud.boot(flavor, imageRef=image, user_data=base64.b64encode(USER_DATA).decode(), host="node7")
    )
    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
    boot = next_boot(guest, "")

    pair.start("node7.example.org")
    assert (guest.host, first.run(f"virsh domstate {guest.id}").strip(), audit_text(cloud)) == ("node7", "running", "")

    first.run(f"truncate -s 1M data.img; virsh attach-disk {guest.id} $PWD/data.img vdb --config")
    assert "data.img, added by hand" in audit_text(cloud)
    assert (guest.attempt("migrate"), guest.host) == ("VERIFY_RESIZE", "h2"), guest.message
    assert "data.img" in guest.message
    boot = next_boot(guest, boot)
    guest.do("confirmResize")

    assert guest.do("shelve") == "SHELVED_OFFLOADED"
    assert [host.run("find /var/lib/libvirt/swtpm state/instances -name 'tpm*'") for host in (first, second)] == [
        "",
        "",
    ]
    assert guest.do("unshelve", {"host": "node7"}) == "ACTIVE"
    boot = next_boot(guest, boot)

    # The manual's move to a new machine. Nothing but the two archives is left of the old one.
    guest.do("os-stop")
    archive = first.folder / "last.tar.gz"
    write_backup(archive, cloud.state, {}, cloud.state / "images", print, 300)
    cloud.stop()
    first.run(
        f"tar --sparse -C state -cf instances.tar instances; virsh undefine --nvram {guest.id};"
        f" [ ! -e /var/lib/libvirt/swtpm/{guest.id} ]; find state -mindepth 1 -delete"
    )
    restore_backup(archive, cloud.state, print)
    first.run("tar -C state -xf instances.tar")
    pair.start("spare")
    assert (guest.do("os-start"), guest.host) == ("ACTIVE", "node7")
    next_boot(guest, boot)
    assert audit_text(cloud) == ""


@pytest.mark.timeout(900)
def test_changes_made_with_virsh_are_kept_or_named_before_and_when_they_are_dropped(pair):
    pair.start("node7")
    cloud, host = pair.cloud, pair.hosts[0]
    image = upload(cloud, "raw", bytes(1024**2), os_shutdown_timeout="0")
    guest = Guest(cloud, cloud.boot(cloud.flavor("plain", {}), imageRef=image, host="node7"))
    assert (guest.wait_stable(), audit_text(cloud)) == ("ACTIVE", "")

    host.run(f"truncate -s 1M live.img; virsh attach-disk {guest.id} $PWD/live.img vdb")
    assert "dropped when the guest stops" in audit_text(cloud)
    guest.do("os-stop")
    assert "live.img" in guest.message

    host.run(f"virsh snapshot-create-as {guest.id} monday; virsh attach-disk {guest.id} $PWD/live.img vdb --config")
    guest.do("reboot", {"type": "HARD"})
    assert guest.message == ""
    assert "libvirt snapshot monday" in audit_text(cloud)
    guest.do("rebuild", {"imageRef": image})
    assert "libvirt snapshot monday" in guest.message
    assert "monday" not in audit_text(cloud)
    assert "live.img" in host.run(f"virsh domblklist {guest.id}")
