"""Jetbridge from its package on default Debian hosts, with AppArmor enforcing. Each class has a fresh machine."""

import base64
import json
import re

import pytest

from jetbridge.model.footprint import RELEASE_KEY
from jetbridge.virt.apparmor import GUEST_RULES, LOCAL_GUEST_RULES
from lab.small_linux import COMMAND_LINE, READY, small_linux
from lab.stock_host import GPU_IDS, reboot
from tests.guest.installed import Guest
from tests.stock.guests import BOOTED, IGNORES_POWER_BUTTON, act, boot_log, snapshot
from tests.stock.server import CONFIG, SECONDS, tutorial

pytestmark = pytest.mark.timeout(3 * SECONDS)

# Reports the GPU, a text from the image under the root disk, and a text that an earlier boot wrote to the disk.
USER_DATA = """/usr/bin/lspci -n
echo image: $(dd if=/dev/vda bs=512 count=1 | tr -d '\\0') earlier: $(dd if=/dev/vda bs=512 skip=1024 count=1 | tr -d '\\0')
echo written | dd of=/dev/vda bs=512 seek=1024 conv=fsync"""


def assert_has_gpu_and_data(log):
    assert GPU_IDS in log
    assert "image: base earlier: written" in log


def endorsement_certificate(server, state):
    """The part that follows the issuer's name. It has the public key, which differs for each new TPM."""
    return re.search(rb"(?s)swtpm-localca.{400}", base64.b64decode(server.host.run(f"base64 {state}")))[0]


class TestOneBoot:
    """The part that `make suite NAME=stock SHORT=1` runs."""

    def test_a_confined_guest_boots_with_the_gpu_pinned_cpus_and_huge_pages(self, server):
        server.shell("sysctl vm.nr_hugepages=32; systemctl try-restart libvirtd")
        server.follow("jetbridge init", "jetbridge doctor")
        server.shell(f"sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}")  # the emulated AMD-V is less reliable
        server.follow("systemctl", "export OS_")
        image = server.image(server.boot_sector_image, "qcow2")
        specs = {**server.gpu, "hw:cpu_policy": "dedicated", "hw:mem_page_size": "2MB"}
        guest = server.boot("vm", server.flavor("gpu", specs, ram=64), image)
        guest.log(BOOTED)
        server.assert_confined(guest)
        assert "<vcpupin " in guest.virsh("dumpxml")
        assert re.search(r"HugePages_Free:\s+0\n", server.host.read("/proc/meminfo"))
        assert server.host.driver("0000:00:02.0") == "vfio-pci"
        assert server.denials() == []


class TestGeneratedFlavor:
    def test_it_boots_confined_with_one_socket_and_direct_io(self, server):
        server.follow("jetbridge init", "jetbridge doctor")
        server.shell(f"sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}")
        server.follow("systemctl", "export OS_")
        (flavor,) = (each for each in server.compute("/flavors/detail")["flavors"] if each["name"].startswith("gpu."))
        guest = server.boot("vm", flavor["id"], server.image(server.boot_sector_image, "qcow2"))
        guest.log(BOOTED)
        server.assert_confined(guest)
        xml = guest.virsh("dumpxml")
        assert all(
            text in xml for text in ("<hostdev ", 'hardware version="5"', "sockets='1'", "cache='none' io='native'")
        )
        assert "without tuning" not in server.host.read("/var/lib/jetbridge/jetbridge.log")
        assert server.denials() == []


class TestHugePagesAfterAnUpgrade:
    """An earlier `init` added no AppArmor rule."""

    def test_the_fault_and_doctor_name_the_denial_and_their_fix_works(self, server):
        if "cpumap" in server.host.read(GUEST_RULES):
            pytest.skip("this release's own rules allow the CPU maps")
        server.shell("sysctl vm.nr_hugepages=32; systemctl try-restart libvirtd")
        server.follow("jetbridge init", "jetbridge doctor")
        server.shell(f": >{LOCAL_GUEST_RULES}; sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}")
        server.follow("systemctl", "export OS_")
        image = server.image(server.boot_sector_image, "qcow2")
        flavor = server.flavor("huge", {"hw:mem_page_size": "2MB"}, ram=64)
        with pytest.raises(AssertionError, match="read /sys/devices/system/node/node0/cpumap: add `"):
            server.boot("denied", flavor, image)
        (host,) = (each["host"] for each in server.compute("/os-services?binary=nova-compute")["services"])
        findings = server.request("GET", f"/jetbridge/v1/hosts/{host}/doctor").json()["findings"]
        assert any("node0/cpumap" in each["cause"] for each in findings)
        (fix,) = {each["fix"] for each in findings if each["code"] == "host.apparmor"}
        rule, file = re.fullmatch(r"add `(.+)` to (\S+)", fix).groups()
        server.shell(f"echo '{rule}' >>{file}")
        server.assert_confined(server.boot("vm", flavor, image))


class TestTutorial:
    @pytest.fixture(scope="class", autouse=True)
    @staticmethod
    def set_up(server):
        server.follow("jetbridge init", "jetbridge image")

    @pytest.fixture(autouse=True)
    def no_denial(self, server):
        yield
        assert server.denials() == []

    def test_the_packages_are_enough(self, server):
        assert "lacks" not in server.shell("jetbridge init --dry-run")
        assert "OpenSSH" in server.shell("ssh -V 2>&1")

    def test_the_commands_boot_a_guest(self, server):
        server.copy_in(server.boot_sector_image, "debian.qcow2")
        server.shell("export IMAGE=debian.qcow2")
        server.follow("jetbridge image", "jetbridge launch")
        (launch,) = (each.text for each in tutorial("machine") if each.text.startswith("jetbridge launch"))
        assert "Server vm runs." in server.shell(f"{launch} --until-running")  # a boot sector never becomes ready
        guest = Guest(server, server.compute("/servers?name=^vm$")["servers"][0]["id"])
        guest.log(BOOTED)
        server.assert_confined(guest)
        guest.delete()

    @pytest.fixture(scope="class")
    @staticmethod
    def linux(server):
        files, disk = small_linux(), server.host.folder / "ami"
        disk.write_bytes(b"base".ljust(1 << 20, b"\0"))
        parts = {"kernel_id": server.image(files.kernel, "aki"), "ramdisk_id": server.image(files.initrd, "ari")}
        options = f"{COMMAND_LINE} noxsave"  # with XSAVE under the emulated AMD-V, signal handlers crash
        image = server.image(disk, "ami", os_command_line=options, **parts, **IGNORES_POWER_BUTTON)
        return server.boot("linux", server.flavor("one", server.gpu, swap=16), image, USER_DATA)

    def test_linux_sees_the_gpu_and_its_image(self, server, linux):
        log = boot_log(linux)
        assert GPU_IDS in log
        assert "image: base earlier:" in log
        server.assert_confined(linux)

    def test_both_consoles_answer(self, server, linux):
        with linux.console("vnc", "novnc") as display:
            assert display.recv(300).startswith(b"RFB ")
        with linux.console("serial", "serial") as serial:
            serial.send(b"echo answer=$((6 * 7))\n")
            output = b""
            while b"answer=42" not in output:
                output += serial.recv(300)

    def test_a_running_guest_has_a_snapshot_taken(self, server, linux):
        download = server.request("GET", f"/image/v2/images/{snapshot(server, linux)}/file")
        assert b"written\n" in download.content

    def test_a_resize_keeps_the_gpu_and_the_data(self, server, linux):
        act(linux, "resize", {"flavorRef": server.flavor("two", server.gpu, disk=2)}, "VERIFY_RESIZE")
        server.assert_confined(act(linux, "confirmResize"))

    def test_a_shelve_keeps_the_data_and_the_unshelve_gets_the_gpu(self, server, linux):
        act(linux, "shelve", status="SHELVED_OFFLOADED")
        server.assert_confined(act(linux, "unshelve"))
        assert_has_gpu_and_data(boot_log(linux))

    def test_the_guest_returns_after_a_host_reboot_with_its_gpu_and_data(self, server, linux):
        assert server.denials() == []
        before = linux.log().count(READY)
        reboot(server.host)
        server.until(lambda: "running" in linux.virsh("domstate"))
        assert_has_gpu_and_data(boot_log(linux.wait("ACTIVE"), before))
        server.assert_confined(linux)
        linux.delete()

    def test_a_uefi_guest_keeps_its_tpm_through_a_shelve(self, server):
        properties = {"hw_firmware_type": "uefi", "hw_tpm_version": "2.0", **IGNORES_POWER_BUTTON}
        image = server.image(server.boot_sector_image, "qcow2", **properties)
        guest = server.boot("uefi", server.flavor("plain", {}), image)
        server.assert_confined(guest)
        state = f"/var/lib/libvirt/swtpm/{guest.id}/tpm2/tpm2-00.permall"
        certificate = endorsement_certificate(server, state)
        act(guest, "shelve", status="SHELVED_OFFLOADED")
        server.shell(f"test ! -e {state}")
        server.assert_confined(act(guest, "unshelve"))
        assert endorsement_certificate(server, state) == certificate
        guest.delete()


class TestOtherDisk:
    """The folders are not among those that Debian's AppArmor profiles name."""

    @pytest.fixture(scope="class")
    @staticmethod
    def guest(server):
        server.shell("jetbridge init --yes --state-dir '/data/gpu guests'")
        server.shell(
            rf"""printf '[jetbridge]\nimage_dir = /data/images\n' >>{CONFIG}
            install -d -o jetbridge -m 711 /data/images"""
        )
        server.follow("systemctl", "openstack flavor")
        image = server.image(server.boot_sector_image, "qcow2", **IGNORES_POWER_BUTTON)
        specs = server.gpu | {RELEASE_KEY: "false"}  # a released server would lose the disk that a test adds by hand
        return server.boot("vm", server.flavor("gpu", specs, ram=64, ephemeral=1), image)

    def test_state_and_images_are_on_the_second_disk(self, server, guest):
        guest.log(BOOTED)
        server.assert_confined(guest)
        assert "/data/gpu guests/instances/" in guest.virsh("dumpxml")
        assert "/data/images/" in guest.virsh("dumpxml")
        server.shell("test ! -e /var/lib/jetbridge")
        assert server.denials() == []

    def test_a_snapshot_boots_from_the_image_cache(self, server, guest):
        image = snapshot(server, guest)
        options = "endpoint_override = http://127.0.0.1:8774/image\nauth_type = http_basic\nusername = admin"
        server.shell(
            f"echo '[glance]\n{options}\npassword = {server.password}' >>{CONFIG}; systemctl restart jetbridge"
        )
        cached = server.boot("cached", server.flavor("plain", {}, ram=64), image)
        cached.log(BOOTED)
        assert "/instances/_base/" in cached.virsh("dumpxml")
        cached.delete()
        assert server.denials() == []

    def test_a_failed_start_and_doctor_name_a_denial_and_their_fix_works(self, server, guest):
        act(guest, "os-stop", status="SHUTOFF")
        server.shell(
            f"""qemu-img create -f qcow2 /data/dataset 1M; qemu-img create -f qcow2 -F qcow2 -b /data/dataset /data/own.qcow2
            virsh attach-disk {guest.id} /data/own.qcow2 vdz --subdriver qcow2 --config"""
        )
        act(guest, "os-start", status="SHUTOFF")
        request = server.compute(f"{guest.path}/os-instance-actions")["instanceActions"][0]["request_id"]
        events = server.compute(f"{guest.path}/os-instance-actions/{request}")["instanceAction"]["events"]
        cause = "AppArmor did not let the profile virt-aa-helper read /data/dataset"
        assert cause in str(events)

        (host,) = (each["host"] for each in server.compute("/os-services?binary=nova-compute")["services"])
        local = json.loads(server.shell("jetbridge doctor --json 2>/dev/null"))
        for result in (local, server.request("GET", f"/jetbridge/v1/hosts/{host}/doctor").json()):
            (fix,) = (each["fix"] for each in result["findings"] if each["cause"] == cause)
        rule, file, command = re.fullmatch(r"add `(.+)` to (\S+) and run `(.+)`", fix).groups()
        server.shell(f"echo '{rule}' >>{file}; {command}")
        server.assert_confined(act(guest, "os-start"))
