"""Helpers for tests of joined hosts.

They run the commands of docs/how-to/add-a-host.md on hosts isolated in Linux namespaces (``lab.private_host``), and boot
a Linux guest that records each boot ID on its disk.
"""

import re

from lab.cache import PROJECT, run
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.guest.installed import Machine, until
from tests.stock.server import CONFIG
from tests.system.support.transcript import commands_of, matches

GUIDE = PROJECT / "docs/how-to/add-a-host.md"
STATE = "/var/lib/jetbridge"
PREPARE = "mkdir -p /run/systemd/system"  # commands then call systemctl
EMULATED = f"sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' {CONFIG}"
# Each boot appends its random ID to a file on the disk, and serves that file.
USER_DATA = """modprobe -a crc32c_generic ext4
mount -t ext4 /dev/vda /mnt || { mke2fs /dev/vda 8192 && mount -t ext4 /dev/vda /mnt; }
cat /proc/sys/kernel/random/boot_id >>/mnt/boots; mkdir /www; cp /mnt/boots /www; umount /mnt
httpd -h /www; echo boots: $(cat /www/boots) address: $(ip -4 -o address show eth0 | grep -o '[0-9.]*/')"""


def follow(machine, kind, part=slice(None), guide=GUIDE, **words):
    """Run the commands in the guide's ``console KIND`` code blocks, check their output, and return the last output.

    ``part`` selects some of the commands. ``words`` maps placeholders in the guide to their values.
    """
    for command in commands_of(guide, f"console {kind}")[part]:
        text, expected = command.text, command.output
        for old, new in words.items():
            text, expected = text.replace(old, new), tuple(line.replace(old, new) for line in expected)
        output = machine.shell(text)
        assert matches(expected, output), f"$ {text}\n{output}"
    return output.strip()


def new_controller(host):
    host.run("virsh net-destroy default; hostname ctl; echo 127.0.0.1 ctl >>/etc/hosts")
    host.stop_libvirtd()
    host.run("groupdel -f libvirt")
    controller = Machine(host)
    controller.shell(PREPARE)
    follow(controller, "new-controller")
    return controller


def new_host(controller, private, number):
    """Install Jetbridge on the isolated host ``private``. Its only network link is a veth pair to the controller."""
    host, port = Machine(private, controller.wheel), f"cable{number}"
    cable = ["ip", "link", "add", port, "type", "veth", "peer", "eth0", "netns", private.network_namespace]
    run(["nsenter", f"--net={controller.host.network_namespace}", *cable])
    controller.shell(f"ip address add 10.8.{number}.1/24 dev {port}; ip link set {port} up")
    host.shell(f"ip address add 10.8.{number}.2/24 dev eth0; ip link set eth0 up")
    host.shell(PREPARE)
    return host


def join(controller, host, name):
    follow(host, "new-host", TOKEN=follow(controller, "controller", slice(1), gpu2=name), gpu2=name)
    follow(controller, "controller", slice(1, None), gpu2=name)


def link_state(host):
    return host.shell(f"cat {STATE}/link-*.txt")


def emulate(host):
    """Switch the host to QEMU emulation without PCI devices, so that it uses neither KVM nor real GPUs."""
    host.shell(f"{EMULATED}; systemctl restart jetbridge-compute")
    until(lambda: link_state(host).startswith("connected"), 180)


def print_logs(*machines):
    for machine in machines:
        print(machine.host.run(f"tail -n 15 {STATE}/[jc]*.log /var/log/*.out", check=False))


def boot_linux(api, **fields):
    linux, disk = small_linux(), api.host.folder / "disk"
    disk.write_bytes(bytes(1 << 20))
    parts = {"kernel_id": api.image(linux.kernel, "aki"), "ramdisk_id": api.image(linux.initrd, "ari")}
    image = api.image(disk, "raw", os_command_line=COMMAND_LINE, **parts)
    api.image(disk, "raw")  # no server uses this one
    guest = api.boot("vm", api.flavor("linux", {}), image, USER_DATA, **fields)
    guest.boots = []
    return next_boot(guest)


def next_boot(guest):
    """Wait for a new boot. Check that the disk kept all earlier boot IDs, and that the guest's IP matches the API."""

    def booted():
        found = re.findall(rf"boots: ([^\n]*) address: ([\d.]*).*?{READY}", guest.log(), re.DOTALL)
        return found and found[-1][0].split() != guest.boots and found[-1]

    boots, address = until(booted)
    assert (boots.split()[:-1], address) == (guest.boots, guest.address)
    guest.boots = boots.split()
    return guest


def host_of(guest):
    return guest.show()["OS-EXT-SRV-ATTR:host"]


def act(guest, action, argument=None, status="ACTIVE"):
    guest.act(action, argument)
    return guest.wait(status)


def assert_reachable(controller, guest):
    page = controller.shell(rf"printf 'GET /boots HTTP/1.0\r\n\r\n' | jetbridge forward --stdio {guest.id} 80")
    assert page.endswith("".join(f"{boot}\n" for boot in guest.boots))
    with guest.console("vnc", "novnc") as display:
        assert display.recv(300).startswith(b"RFB ")
    with guest.console("serial", "serial") as serial:
        serial.send(b"echo answer=$((6 * 7))\n")
        output = b""
        while b"answer=42" not in output:
            output += serial.recv(300)
