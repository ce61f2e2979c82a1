"""Real guests report the state of their GPUs, and a new key, to a service with default settings. They also resolve names.

A private host has no PCI device. QEMU's emulated ATI card stands in for a GPU, and uio_pci_generic for its driver.
"""

from pathlib import Path

import pytest

from jetbridge.model.guests import xid
from jetbridge.model.guests.load import REPORT_KEY
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.guest.pci_routes import route_to
from jetbridge.virt.guest.spec import GuestAddress
from jetbridge.virt.in_guest.load_reporter import BOOT_PART, REPORTER, UNIT
from lab.cloud_image import snapshot_image
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.guest.commands import CLOUD_INIT_DONE, follow
from tests.guest.installed import Machine, until
from tests.guest.reporting import gpu_load

pytestmark = pytest.mark.timeout(3600)

QEMU = """#!/bin/sh
case "$*" in *guest=instance-*) set -- "$@" -device ati-vga,romfile=,bus=pcie.0,addr=0x10 ;; esac
exec /opt/qemu/bin/qemu-system-x86_64 "$@"
"""
REPORT_SECONDS = 300
ADDRESS = "0000:00:10.0"
UNASSIGNABLE = "pci=resource_alignment=36@pci:1002:5046"
"""Makes Linux give up the card's 32-bit BARs, and fail to find a new place for them."""
RELEASED_REPORTER = (Path(__file__).parents[1] / "data/released-reporter.sh").read_text()


@pytest.fixture(scope="module")
def machine(host):
    (host.folder / "qemu").write_text(QEMU)
    machine = Machine(host)
    host.run(
        """mkdir -p /opt/qemu/bin; cp /usr/bin/qemu-system-x86_64 /opt/qemu/bin; ln -s /usr/share /usr/lib /opt/qemu
        chmod 755 qemu; mount --bind qemu /usr/bin/qemu-system-x86_64"""
    )
    follow(machine, "jetbridge init", "systemctl")
    host.run("sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' /etc/jetbridge/jetbridge.conf")
    follow(machine, "systemctl", "jetbridge image")
    machine.flavor("reporting", {REPORT_KEY: "true"}, ram=512, disk=5)
    yield machine
    print(host.run("tail -n 30 /var/lib/jetbridge/jetbridge.log"))


@pytest.fixture(scope="module")
def vm(machine):
    public_key = machine.shell("ssh-keygen -q -t ed25519 -N '' -f key; cat key.pub")
    machine.compute("/os-keypairs", {"keypair": {"name": "key", "public_key": public_key}})
    image = machine.image(snapshot_image(machine.host.folder, "peer"), "qcow2")
    return machine.boot("vm", "reporting", image, key_name="key")


def boot_small_linux(machine, name, script, arguments=""):
    linux, disk = small_linux(), machine.host.folder / "ami"
    disk.write_bytes(bytes(1 << 20))
    parts = {"kernel_id": machine.image(linux.kernel, "aki"), "ramdisk_id": machine.image(linux.initrd, "ari")}
    image = machine.image(disk, "ami", os_command_line=f"{COMMAND_LINE} {arguments}", **parts)
    guest = machine.boot(name, "reporting", image, f"modprobe virtio_console; mkdir /run\n{script}")
    guest.log(READY)
    return guest


def gpu_state(guest):
    return guest.machine.request("GET", f"/jetbridge/v1{guest.path}").json()["server"]["gpu_state"] or {}


@pytest.mark.usefixtures("vm")  # it boots meanwhile
def test_the_reporter_of_an_earlier_release_still_gives_the_load(machine):
    script = f"""printf '#!/bin/sh\\necho 70\\n' >/bin/nvidia-smi; chmod +x /bin/nvidia-smi
cat >/tmp/reporter <<'END'\n{RELEASED_REPORTER}END\nsetsid sh /tmp/reporter &\n"""
    guest = boot_small_linux(machine, "old", script)
    assert until(lambda: gpu_load(guest), REPORT_SECONDS, pause=5) == 70
    guest.delete()


def test_a_guest_with_an_unassigned_bar_is_unusable(machine):
    guest = boot_small_linux(machine, "narrow", f"dmesg | grep {ADDRESS}\n({BOOT_PART})\n", UNASSIGNABLE)
    assert "failed to assign" in guest.log()
    state = until(lambda: gpu_state(guest), REPORT_SECONDS, pause=5)
    assert state["state"] == "unusable"
    assert [(each["guest_address"], each["code"]) for each in state["gpus"]] == [(ADDRESS, "unmapped")]
    assert "could not map the GPU's memory" in machine.shell("jetbridge explain narrow")
    guest.delete()


def test_an_xid_in_the_kernels_log_reaches_the_owner_once_although_it_floods(machine):
    """A virtio device stands in for the card, because libvirt has given it a place below a root port."""
    script = f"""({BOOT_PART})
    card=$(ls /sys/bus/pci/devices | tail -n 1)
    while :; do
        echo "NVRM: Xid (PCI:${{card%.0}}): 48, pid=812, name=python3, An uncorrectable double bit error" >/dev/kmsg
        sleep 0.2
    done &
    """
    guest = boot_small_linux(machine, "failing", script, "loglevel=1")

    def told():
        notices = machine.request("GET", "/jetbridge/v1/notices").json()["notices"]
        return [each["sentence"]["text"] for each in notices if each["kind"] == "gpu_error"]

    assert "Xid 48, an uncorrectable memory error. The card is at fault" in until(told, REPORT_SECONDS, pause=5)[0]
    [error] = xid.reported(guest.log().encode())
    domain = parse_domain(machine.request("GET", f"/jetbridge/v1{guest.path}/xml").json()["xml"])
    ports = [each for each in domain.controllers if each.model == "pcie-root-port"]
    assert error.route in [route_to(domain, GuestAddress(each.index)) for each in ports]
    guest.act("os-stop")
    guest.wait("SHUTOFF")
    assert (guest.log().count(xid.PREFIX), len(told())) == (2, 1)
    guest.delete()


def test_a_cloud_init_guest_knows_itself_and_its_project_by_name(machine, vm):
    peer = boot_small_linux(machine, "peer", "")
    vm.log(CLOUD_INIT_DONE)
    own, other = vm.address, peer.address

    def resolved(name):
        return machine.ssh(own, f"getent hosts {name} || true").split()[:2]

    assert "search.jetbridge.internal" in machine.ssh(own, "cat /etc/resolv.conf")
    assert machine.ssh(own, "cat /etc/hosts") == "127.0.0.1 localhost\n"
    assert resolved("$(hostname)") == [own, "vm.jetbridge.internal"]
    assert resolved("peer") == [other, "peer.jetbridge.internal"]

    # The network's unit restores both processes without the service.
    machine.shell("systemctl stop jetbridge jetbridge-helper")
    machine.shell("kill -9 $(ss -Hlnup src 10.213.0.0/16 | grep -oP 'pid=\\K[0-9]+')")
    until(lambda: resolved("gpubox")[:1] == ["10.213.0.1"], 120)
    assert resolved(other) == [other, "peer.jetbridge.internal"]
    machine.shell("systemctl start jetbridge")
    peer.delete()


def test_a_cloud_init_guest_goes_from_no_driver_to_ready(machine, vm):
    vm.log(CLOUD_INIT_DONE)
    assert until(lambda: gpu_state(vm), REPORT_SECONDS, pause=5)["state"] == "no_driver"
    assert "Install amdgpu" in machine.shell("jetbridge servers 2>&1")

    # The advice for a guest whose reporter is old or has stopped.
    (machine.host.folder / "reporter").write_text(REPORTER)
    machine.shell(f"ssh -i key -o StrictHostKeyChecking=accept-new debian@{vm.address} 'cat >reporter' <reporter")
    unit = machine.ssh(vm.address, f"sudo sh reporter install; systemctl show -p ExecStart -p ActiveState {UNIT}")
    assert f"path=/usr/local/sbin/{UNIT}" in unit
    assert "ActiveState=active" in unit

    bind = "sudo modprobe uio_pci_generic; echo 1002 5046 | sudo tee /sys/bus/pci/drivers/uio_pci_generic/new_id"
    machine.ssh(vm.address, bind)
    until(lambda: gpu_state(vm)["state"] == "ready", REPORT_SECONDS, pause=5)
    assert f"at {ADDRESS} in the guest: ready" in machine.shell("jetbridge explain vm")


def test_a_key_is_replaced_in_the_file_that_the_guests_sshd_reads(machine, vm):
    vm.log(CLOUD_INIT_DONE)
    machine.ssh(
        vm.address,
        """sudo install -D -m 644 .ssh/authorized_keys /etc/ssh/logins/debian
        echo 'AuthorizedKeysFile /etc/ssh/logins/%u' | sudo tee /etc/ssh/sshd_config.d/logins.conf; sync""",
    )
    said = machine.shell(
        """mv key lost; rm key.pub; ssh-keygen -q -t ed25519 -N '' -f key
        jetbridge rekey vm --key-file key.pub --replace --reboot"""
    )
    assert "accepts the new key for debian." in said
    vm.log(CLOUD_INIT_DONE)
    assert machine.ssh(vm.address, f"systemctl is-active {UNIT}") == "active\n"
    assert "Permission denied" in machine.shell(f"ssh -i lost debian@{vm.address} true 2>&1 || true")
