"""docs/tutorials/gpu-machine.md and daily use, from the installed wheel, as the service user, on a real libvirtd."""

import re
import shlex

import pycdlib
import pytest
import yaml
from lxml import etree
from playwright.sync_api import expect, sync_playwright

from jetbridge.image import tiny
from lab.cloud_image import cloud_image
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.console.steps import submit_password
from tests.guest.commands import CLOUD_INIT_DONE, follow
from tests.guest.installed import Guest, Machine, until

pytestmark = pytest.mark.timeout(2400)

JOB = "nohup sh -c 'python3 train.py; sudo poweroff' >train.log 2>&1 &"
WELCOME = "#cloud-config\nwrite_files: [{path: /etc/motd, content: Welcome}]\n"
COUNT_BOOTS = "modprobe -a crc32c_generic ext4; mount /dev/vdb /mnt; echo >>/mnt/boots; echo boots: $(wc -l </mnt/boots); umount /mnt; ip -4 a"
CANVAS_IS_NOT_BLANK = (
    "c => c.getContext('2d').getImageData(0, 0, c.width, c.height).data.some((v, at) => at % 4 < 3 && v)"
)
FIXED_IP_NETWORKS = [{"uuid": "default", "fixed_ip": "10.213.0.50"}]


@pytest.fixture(scope="module")
def machine(host):
    machine = Machine(host)
    assert re.fullmatch(r"\S+ dev virbr0 .*\n", host.run("ip route"))
    follow(machine, "jetbridge init", "systemctl")
    host.run("sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' /etc/jetbridge/jetbridge.conf")
    follow(machine, "systemctl", "jetbridge image")
    return machine


@pytest.fixture(autouse=True)
def service_log(machine):
    yield
    print(machine.host.run("tail -n 15 /var/lib/jetbridge/jetbridge.log /var/log/*.out"))


def assert_configured(machine, guest, name):
    assert "DataSourceConfigDrive" in guest.log(CLOUD_INIT_DONE)
    output = machine.ssh(guest.address, "hostname; cat /etc/motd; df -h --output=size /")
    assert output.split() == [name, "Welcome", "Size", "4.9G"]


def guest_named(machine, name):
    return Guest(machine, machine.compute(f"/servers?name=^{name}$")["servers"][0]["id"])


@pytest.fixture(scope="module")
def debian(machine):
    machine.shell(f"ln -s {cloud_image()} debian.qcow2; export IMAGE=debian.qcow2")
    follow(machine, "jetbridge image", "jetbridge launch")


class TestDebian:
    @pytest.fixture(scope="class")
    @staticmethod
    def vm(machine, debian):
        specs = {"hw:maxphysaddr_mode": "emulate", "hw:maxphysaddr_bits": "42"}
        flavor = machine.flavor("lab", specs, ram=1024, disk=5, ephemeral=2, swap=256)
        (machine.host.folder / "user-data.yaml").write_text(WELCOME)
        follow(machine, "jetbridge launch", "jetbridge ssh", f"--flavor {flavor} --user-data user-data.yaml")
        follow(machine, "jetbridge ssh")
        machine.shell("cp .ssh/id_ed25519 key; cp .ssh/id_ed25519.pub key.pub")
        guest = guest_named(machine, "vm")
        yield guest
        guest.delete()

    def test_the_cloud_kernel_reads_the_config_drive(self, machine, vm):
        assert_configured(machine, vm, "vm")
        assert "cloud" in machine.ssh(vm.address, "uname -r")

    def test_the_api_shows_the_leased_address(self, host, vm):
        assert f"{vm.address}/16" in vm.virsh("domifaddr --source lease").split()

    def test_ephemeral_and_swap_disks_are_in_use(self, machine, vm):
        disks = machine.ssh(vm.address, "lsblk -dnro SIZE,LABEL,MOUNTPOINT /dev/vdb /dev/vdc")
        assert disks.splitlines() == ["2G ephemeral0 /mnt", "256M swap [SWAP]"]

    def test_the_cpu_has_the_flavors_address_width(self, machine, vm):
        assert "42 bits physical" in machine.ssh(vm.address, "cat /proc/cpuinfo")

    def test_an_image_in_use_cannot_be_deleted(self, machine, vm):
        assert machine.request("DELETE", f"/image/v2/images/{vm.show()['image']['id']}").status_code == 409

    def test_login_works_after_libvirtd_restarts(self, machine, host, vm):
        host.stop_libvirtd()
        host.start_libvirtd()
        assert machine.ssh(vm.address, "hostname") == "vm\n"

    def test_stop_shuts_the_guest_down_cleanly(self, vm):
        vm.act("os-stop")
        assert "Power down" in vm.wait("SHUTOFF").log()
        assert vm.virsh("domstate --reason").strip() == "shut off (shutdown)"


def test_a_program_outlives_its_login_and_its_poweroff_releases_the_server(machine, debian):
    machine.shell("jetbridge launch train --flavor small --image debian")
    guest = guest_named(machine, "train")
    script = "import time; time.sleep(20); print('trained'); raise SystemExit(1)"
    machine.shell(f"echo {shlex.quote(script)} | jetbridge ssh train -- 'cat >train.py'")

    machine.shell(f"jetbridge ssh train -- {shlex.quote(JOB)}")

    until(lambda: "stopped (released)" in machine.shell("jetbridge servers | grep train"), pause=5)
    assert "shut down from inside" in machine.shell("jetbridge list 2>&1")
    machine.shell("jetbridge start train")
    assert machine.shell("jetbridge ssh train -- cat train.log") == "trained\n"
    guest.delete()


@pytest.mark.parametrize(("kernel", "firmware"), [("cloud", "uefi"), ("generic", "bios"), ("generic", "uefi")])
def test_login_with_other_kernels_and_firmware(machine, kernel, firmware):
    name = f"{kernel}-{firmware}"
    public_key = machine.shell("[ -e key ] || ssh-keygen -q -t ed25519 -N '' -f key; rm -f known_hosts; cat key.pub")
    machine.compute("/os-keypairs", {"keypair": {"name": name, "public_key": public_key}})
    image = machine.image(cloud_image(kernel, firmware), "qcow2", hw_firmware_type=firmware, hw_tpm_version="2.0")
    guest = machine.boot(name, "small", image, WELCOME, key_name=name)
    assert_configured(machine, guest, name)
    assert machine.ssh(guest.address, "cat /sys/class/tpm/tpm0/tpm_version_major") == "2\n"
    guest.delete()


@pytest.fixture(scope="module")
def ami(machine):
    linux, disk = small_linux(), machine.host.folder / "ami"
    disk.write_bytes(bytes(1 << 20))
    parts = {"kernel_id": machine.image(linux.kernel, "aki"), "ramdisk_id": machine.image(linux.initrd, "ari")}
    return machine.image(disk, "ami", os_command_line=COMMAND_LINE, **parts)


@pytest.fixture(scope="module")
def guest(machine, ami):
    flavor = machine.flavor("scratch", {"trait:HW_CPU_X86_SSE2": "required"}, ephemeral=1)
    guest = machine.boot("guest", flavor, ami, COUNT_BOOTS)
    guest.log(READY)
    return guest


def test_only_the_helper_runs_as_root(host):
    processes = host.run("ps -eo user:12,args | grep '[/]opt/jetbridge'").splitlines()
    users = {(line.split()[0], " helper " in line) for line in processes}
    assert users == {("root", True), ("jetbridge", False), ("nobody", False)}
    (unprivileged,) = (line for line in processes if line.startswith("nobody"))
    assert "jetbridge.virt.routed.responder" in unprivileged


def test_a_second_init_changes_nothing(machine):
    checksums = "sha256sum /etc/jetbridge/* /etc/systemd/system/jetbridge*"
    before = machine.shell(checksums)
    assert "Nothing to do" in machine.shell("jetbridge init --yes")
    assert machine.shell(checksums) == before


def test_a_fixed_ip_reaches_the_guest_and_is_free_after_a_delete(machine, ami):
    for name in ("first", "second"):
        guest = machine.boot(name, "small", ami, "ip -4 a", networks=FIXED_IP_NETWORKS)
        assert guest.address == "10.213.0.50"
        assert "inet 10.213.0.50/16" in guest.log(READY)
        guest.delete()
    assert "10.213.0.50" not in machine.host.run("virsh net-dumpxml jetbridge-routed")


def test_the_serial_console_runs_a_command(machine, guest):
    assert "answer=42" in machine.shell("(echo 'echo answer=$((6 * 7))'; sleep 10) | jetbridge console guest")


def test_novnc_connects_in_a_browser(machine, guest):
    url = machine.shell("openstack console url show guest -f value -c url").strip()
    password = yaml.safe_load(machine.shell("cat /etc/jetbridge/clouds.yaml"))["clouds"]["jetbridge"]["auth"][
        "password"
    ]

    def visit():
        with sync_playwright() as playwright:
            page = playwright.chromium.launch(executable_path="/usr/bin/chromium").new_page()
            page.goto(url, timeout=120_000)
            expect(page.locator("#status")).to_contain_text("Connected to QEMU", timeout=120_000)

            page.set_default_timeout(120_000)
            page.goto(f"http://127.0.0.1:8774/ui/#/servers/{guest.id}/console?kind=vnc")
            submit_password(page, "admin", password)
            expect(page.locator(".heading .badge")).to_have_text("Connected", timeout=120_000)
            canvas = page.frame_locator("iframe").locator("canvas")
            until(lambda: canvas.evaluate(CANVAS_IS_NOT_BLANK), 120)

    machine.inside(visit)


def test_a_console_log_that_root_owns_is_readable(host, guest):
    log = etree.fromstring(guest.virsh("dumpxml")).find("devices/serial/log").get("file")
    host.run(f"umask 077; echo rotated by virtlogd > {log}.0")
    assert guest.log().startswith("rotated by virtlogd")


def test_a_hard_reboot_regenerates_the_xml_and_keeps_addresses(host, guest):
    def addresses():
        found = etree.fromstring(guest.virsh("dumpxml --inactive")).findall("devices/*/address[@type='pci']")
        return {(address.getparent().tag, *address.values()) for address in found}

    older = etree.fromstring(guest.virsh("dumpxml --inactive"))
    etree.strip_elements(older, "graphics", "video", "input")
    older.find("devices/interface/address").attrib.update({"bus": "0x00", "slot": "0x01"})
    (host.folder / "older.xml").write_bytes(etree.tostring(older))
    host.run("virsh define older.xml")
    before = addresses()
    guest.act("reboot", {"type": "HARD"})
    assert f"inet {guest.address}/16" in guest.wait("ACTIVE").log(READY)
    assert before < addresses()
    assert "<graphics" in guest.virsh("dumpxml")


def test_a_start_without_libvirtd_fails_promptly_and_the_address_is_stable(machine, host, guest):
    address = guest.address
    guest.act("os-stop")
    guest.wait("SHUTOFF")
    host.stop_libvirtd()
    guest.act("os-start")
    guest.wait("SHUTOFF", seconds=30)
    host.start_libvirtd()
    request = machine.compute(f"{guest.path}/os-instance-actions")["instanceActions"][0]["request_id"]
    assert "libvirt" in str(machine.compute(f"{guest.path}/os-instance-actions/{request}"))
    guest.act("os-start")
    assert f"inet {address}/16" in guest.wait("ACTIVE").log(READY)


def test_an_iso_image_boots_on_a_network_that_was_just_started(machine, host):
    (host.folder / "boot").write_bytes(tiny.boot_sector())
    iso = pycdlib.PyCdlib()
    iso.new()
    iso.add_file(str(host.folder / "boot"), "/BOOT.;1")
    iso.add_eltorito("/BOOT.;1", boot_load_size=1)
    iso.write(str(host.folder / "live.iso"))
    image = machine.image(host.folder / "live.iso", "iso", os_shutdown_timeout="1")
    host.run("echo '<network><name>late</name></network>' | virsh net-create /dev/stdin")
    until(lambda: '"late"' in machine.request("GET", "/network/v2.0/networks").text, 15)
    guest = machine.boot("live", "small", image, networks=[{"uuid": "late"}])
    until(lambda: tiny.MESSAGE.decode() in guest.log(), 120)
    guest.act("os-stop")  # this guest ignores the power button
    guest.wait("SHUTOFF", seconds=40)
    guest.delete()


def test_a_guest_runs_again_after_a_power_cut_with_its_data_and_address(machine, guest):
    boots, address = int(re.search(r"boots: (\d+)", guest.log(READY))[1]), guest.address
    machine.power_cycle()
    log = guest.wait("ACTIVE").log(READY)
    assert f"boots: {boots + 1}" in log
    assert f"inet {address}/16" in log
