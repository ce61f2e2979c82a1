"""A confined guest with a passed device is rescued and changed."""

import pytest

from lab.small_linux import COMMAND_LINE, small_linux
from lab.stock_host import GPU_IDS
from tests.guest.consoles import PROMPT, REPAIR
from tests.guest.hardware import REPORT, labelled_iso
from tests.stock.guests import IGNORES_POWER_BUTTON, act, boot_log
from tests.stock.server import CONFIG, SECONDS

pytestmark = pytest.mark.timeout(3 * SECONDS)

USER_DATA = """/usr/bin/lspci -n
echo "root holds: $(head -c 8 /dev/vda | tr -d '\\0')."; printf broken | dd of=/dev/vda conv=fsync"""


def linux_image(server):
    files, disk = small_linux(), server.host.folder / "ami"
    disk.write_bytes(bytes(1 << 20))
    parts = {"kernel_id": server.image(files.kernel, "aki"), "ramdisk_id": server.image(files.initrd, "ari")}
    return server.image(disk, "ami", os_command_line=f"{COMMAND_LINE} noxsave", **parts, **IGNORES_POWER_BUTTON)


def type_in(server, guest, command):
    """QEMU reads a terminal only while it is open."""
    server.host.run(f"(echo '{command}'; sleep 20) >$(virsh ttyconsole {guest.id})")


class TestRepairUnderAppArmor:
    @pytest.fixture(scope="class")
    @staticmethod
    def image(server):
        server.follow("jetbridge init", "jetbridge doctor")
        server.shell(f"sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}  # the emulated AMD-V is less reliable")
        server.follow("systemctl", "export OS_")
        return linux_image(server)

    @pytest.fixture(autouse=True)
    def no_denial(self, server):
        yield
        assert server.denials() == []

    def test_a_rescue_system_reads_its_own_image_and_the_one_under_the_servers_disk(self, server, image):
        guest = server.boot("broken", server.flavor("rescued", server.gpu), image, USER_DATA)
        boot_log(guest)
        guest.act("rescue", {"rescue_image_ref": linux_image(server)})
        server.until(lambda: "/rescue/" in guest.virsh("domblklist"))
        boot_log(guest)
        type_in(server, guest, PROMPT)
        guest.wait("RESCUE")
        server.assert_confined(guest)
        # The second half of the first MiB is only in the image.
        type_in(server, guest, f"{REPAIR}; echo image: $(dd if=/dev/sda bs=512k skip=1 count=1 | wc -c); lspci -n")
        log = guest.log(GPU_IDS)
        assert "found: broken" in log
        assert "image: 524288" in log
        log = boot_log(act(guest, "unrescue"))
        assert "root holds: repaired." in log
        assert GPU_IDS in log
        guest.delete()

    def test_a_confined_guest_gets_and_changes_cds_and_a_larger_disk(self, server, image):
        cds = {}
        for label in "ONE", "TWO":
            (file := server.host.folder / f"{label}.iso").write_bytes(labelled_iso(label))
            cds[label] = server.image(file, "iso")
        guest = server.boot("drives", server.flavor("drives", server.gpu), image, REPORT.decode())

        def change(method, part, body, report):
            response = server.request(method, f"/jetbridge/v1/servers/{guest.id}/{part}", json=body)
            assert response.is_success, response.text
            guest.log(report)

        boot_log(guest)
        change("POST", "cds", {"image": cds["ONE"]}, "gib=1 cd=ONE end")
        change("POST", "cds", {"image": cds["TWO"], "drive": 1}, "gib=1 cd=TWO end")
        change("PUT", "root-disk", {"size_gb": 2}, "gib=2 cd=TWO end")
        boot_log(act(guest, "reboot", {"type": "HARD"}))
        guest.log("gib=2 cd=TWO end")
        server.assert_confined(guest)
        change("POST", "cds", {"image": cds["ONE"], "drive": 1}, "gib=2 cd=ONE end")
        change("DELETE", "cds", None, "gib=2 cd= end")
        guest.delete()

    def test_a_card_gets_the_rom_file_that_the_configuration_names(self, server, image):
        rom = "/usr/share/vgabios/card.rom"
        server.shell(f"printf '\\125\\252' >card.rom; truncate -s 2K card.rom; install -D -m 644 card.rom {rom}")
        server.shell(f"""sed -i '/^device_spec/s|{{|{{"rom_file": "{rom}", |' {CONFIG}""")
        server.shell("systemctl stop jetbridge; systemctl start jetbridge")
        assert "device.rom" not in server.shell("jetbridge doctor || true")
        # QEMU does not start if it cannot read the file.
        guest = server.boot("with-rom", server.flavor("with-rom", server.gpu), image, USER_DATA)
        assert GPU_IDS in boot_log(guest)
        server.assert_confined(guest)
        assert f"<rom file='{rom}'/>" in guest.virsh("dumpxml")
        guest.delete()
