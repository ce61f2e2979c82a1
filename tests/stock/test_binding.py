"""`jetbridge bind` on a used machine, with the real GRUB and initramfs-tools. A class shares one machine, in order."""

import json
import shutil
from dataclasses import replace

import pytest

from jetbridge.virt.host_boot.script import SCRIPT
from lab.cache import LAB
from lab.stock_host import GPU_IDS, RELEASES, reboot
from tests.stock.server import SECONDS, install_tutorial, tutorial
from tests.stock.used_machine import CARD, DISPLAY, DRIVER, LIST_INITRAMFS, TWO_CARDS, UsedMachine, set_up_commands
from tests.system.support.transcript import matches

pytestmark = pytest.mark.timeout(3 * SECONDS)

VTD_OFF = replace(TWO_CARDS, has_iommu=False)
DRIVE_IN_THE_SLOT = replace(TWO_CARDS, displays=("ati-vga,addr=2",), data_disk_slot=0x10)
FREE_USB, KEYBOARDS_USB, NVIDIA_CARD = "0000:00:11.0", "0000:00:12.0", "0000:00:13.0"
WITH_NEIGHBOURS = replace(
    TWO_CARDS,
    displays=(*TWO_CARDS.displays, "bochs-display,addr=13"),
    other_devices=("qemu-xhci,addr=11", "qemu-xhci,addr=12,id=used", "usb-kbd,bus=used.0"),
)
GUIDES_FILE, GUIDES_LINE = "/etc/modprobe.d/vfio.conf", f"options vfio-pci ids={GPU_IDS}"
NVIDIA_BLOCK = "/run/modprobe.d/jetbridge-vfio.conf"
LOAD_NVIDIA = "udevadm control --stop-exec-queue; modprobe nvidia || true; udevadm control --start-exec-queue"
"""udev waits, because a load that overlaps the failing one shares its error, and then the loop does not start."""
BROKEN_HOOK = "/etc/initramfs-tools/hooks/broken"


@pytest.fixture(scope="module", params=RELEASES)
def installed(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp(request.param)
    shutil.copytree(LAB / "stock/neighbours", folder / "dist/neighbours")
    install_tutorial(request.param, folder, "used", ["grub-pc"], set_up_commands("used"))
    yield folder
    shutil.rmtree(folder)


@pytest.fixture(scope="class")
def server(request, installed, tmp_path_factory):
    folder = tmp_path_factory.mktemp("host")
    machine = UsedMachine(installed, folder, request.cls.first_board)
    with machine.running:
        yield machine
    shutil.rmtree(folder)


class TestUsedMachine:
    first_board = VTD_OFF

    def test_the_tutorial_binds_one_of_two_equal_cards(self, server):
        assert server.drivers() == (DRIVER, DRIVER)
        assert DRIVER in server.shell(LIST_INITRAMFS)
        *commands, last = tutorial("used")
        for command in commands:
            print(output := server.shell(f"{command.text} 2>>errors"))
            assert not command.output or matches(command.output, output)
        assert "Enable VT-d" in server.shell("cat errors")
        assert server.drivers() == (DRIVER, DRIVER)
        assert last.text == "reboot"
        server.restart_with(TWO_CARDS)
        assert "intel_iommu=on" in server.host.read("/proc/cmdline")
        assert server.drivers() == (DRIVER, "vfio-pci")

    def test_a_guest_gets_the_card_which_stays_on_vfio_pci_afterwards(self, server):
        server.boot_with_the_card().delete()
        assert server.drivers() == (DRIVER, "vfio-pci")
        server.shell("systemctl disable --now jetbridge")  # the later boots are faster without it

    def test_the_binding_survives_a_kernel_package(self, server):
        """The package's own scripts build a new initramfs and menu. Unpacking it would take too long here."""
        server.shell("rm /boot/initrd.img-* /boot/grub/grub.cfg; touch /boot/grub/grub.cfg")
        server.shell("DEBIAN_FRONTEND=noninteractive dpkg-reconfigure linux-image-$(uname -r)")
        reboot(server.host)
        assert server.drivers() == (DRIVER, "vfio-pci")

    def test_the_host_keeps_a_drive_at_the_cards_address(self, server):
        server.restart_with(DRIVE_IN_THE_SLOT)
        assert server.host.driver(CARD) == "virtio-pci"
        assert "/dev/vdb" in server.shell("findmnt /data")
        assert f"{CARD} stays with the host" in server.shell("dmesg")

    def test_the_undo_restores_the_host(self, server):
        print(server.shell("jetbridge bind --undo --yes"))
        assert server.traces() == []
        server.restart_with(TWO_CARDS)
        assert server.drivers() == (DRIVER, DRIVER)

    def test_a_failed_rebuild_leaves_no_boot_script(self, server):
        server.shell(f"""echo '[ "$1" = prereqs ]' >{BROKEN_HOOK}; chmod +x {BROKEN_HOOK}""")
        output = server.shell(f"jetbridge bind --yes 2>&1 || true; rm {BROKEN_HOOK}")
        assert "`update-initramfs -u -k all` ended with status 1" in output
        server.shell(f"test ! -e /{SCRIPT}")

    def test_a_purge_of_the_package_undoes_the_binding(self, server):
        server.shell(f"jetbridge bind {CARD} --yes")
        assert "scripts/init-top/jetbridge-vfio" in server.traces()
        print(server.shell("apt purge jetbridge 2>&1"))
        assert server.traces() == []


class TestNeighbours:
    """A guide's line, built-in drivers and udev rules of Ubuntu's form. lab/stock/neighbours/install has the stand-ins."""

    first_board = WITH_NEIGHBOURS

    def failed_loads(self, server):
        return server.shell("dmesg").count("nvidia: no card was probed")

    def test_bind_changes_nothing_while_a_dormant_line_names_the_display(self, server):
        server.host.put(GUIDES_FILE, f"{GUIDES_LINE}\n")
        output = server.shell("jetbridge bind --yes 2>&1 || echo status $?")
        assert f"{GUIDES_FILE}:1: `{GUIDES_LINE}` can take {DISPLAY}" in " ".join(output.split())
        assert "status 1" in output
        assert server.traces() == []
        assert server.shell(f"cat {GUIDES_FILE}").strip() == GUIDES_LINE

    def test_without_the_line_the_host_keeps_its_card_and_the_other_is_freed(self, server):
        print(server.shell(f"rm {GUIDES_FILE}; dist/neighbours/install; jetbridge bind --yes 2>&1"))
        server.restart_with(WITH_NEIGHBOURS)
        assert f"{DRIVER}/{CARD}" in server.host.read("/run/held-before-the-script")
        assert server.drivers() == (DRIVER, "vfio-pci")

    def test_a_usb_controller_is_freed_unless_it_has_a_device(self, server):
        assert f"xhci_hcd/{FREE_USB}" in server.host.read("/run/held-before-the-script")
        assert server.host.driver(FREE_USB) == "vfio-pci"
        assert server.host.driver(KEYBOARDS_USB) == "xhci_hcd"
        assert f"{KEYBOARDS_USB} stays with the host: a USB device" in server.shell("dmesg")

    def test_udev_loads_the_vendors_module_in_a_loop_only_without_the_block(self, server):
        assert server.host.driver(NVIDIA_CARD) == "vfio-pci"
        server.shell(f"{LOAD_NVIDIA}; udevadm settle")
        assert self.failed_loads(server) == 0

        server.shell(f"mv {NVIDIA_BLOCK} block; {LOAD_NVIDIA}; sleep 5")
        assert self.failed_loads(server) >= 20

        server.shell(f"mv block {NVIDIA_BLOCK}; udevadm settle")
        loads = self.failed_loads(server)
        server.shell(f"{LOAD_NVIDIA}; udevadm settle")
        assert self.failed_loads(server) == loads

    def test_doctor_names_a_line_that_is_added_later(self, server):
        server.host.put(GUIDES_FILE, f"{GUIDES_LINE}\n")
        findings = json.loads(server.shell("jetbridge doctor --json 2>errors || true"))["findings"]
        about_the_boot = [(each["code"], each["location"]) for each in findings if each["code"].startswith("boot.")]
        assert about_the_boot == [("boot.display", f"gpubox {GUIDES_FILE}:1")]

    def test_a_boot_without_the_binding_loads_the_vendors_driver_and_not_vfio_pci(self, server):
        server.shell("sed -i 's/ quiet/& jetbridge.bind=off/' /boot/grub/grub.cfg")
        server.restart_with(WITH_NEIGHBOURS)
        assert "jetbridge.bind=off" in server.host.read("/proc/cmdline")
        assert server.drivers() == (DRIVER, DRIVER)
        assert server.host.driver(NVIDIA_CARD) == "nvidia"
        modules = server.host.read("/proc/modules")
        assert "nvidia_modeset" in modules
        assert "vfio_pci" not in modules
