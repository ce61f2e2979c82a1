"""systemd's timer runs a night, in which a confined guest's disks stream to the repository."""

import calendar
import json
from datetime import UTC, datetime

import pytest

from jetbridge.image import tiny
from tests.guest.installed import Guest
from tests.stock.server import CONFIG, SECONDS

pytestmark = pytest.mark.timeout(3 * SECONDS)

VOLUMES = "/volume/v3/volumes"


def start_of_summer_time():
    """Return next year's last Sunday in March, on which Berlin has no 02:00."""
    year = datetime.now(UTC).year + 1
    return f"{year}-03-{max(week[calendar.SUNDAY] for week in calendar.monthcalendar(year, 3))}"


def service_property(server, name):
    return server.shell(f"systemctl show --value --property {name} jetbridge-backup.service").strip()


class TestNightlyBackup:
    @pytest.fixture(scope="class")
    @staticmethod
    def guest(server):
        """A running server with a GPU, and a volume on the second disk, which Debian's AppArmor profiles do not name."""
        server.shell(f"timedatectl set-timezone Europe/Berlin; date --set '{start_of_summer_time()} 00:10'")
        server.follow("jetbridge init", "jetbridge doctor")
        server.shell(
            rf"""sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}  # the emulated AMD-V is less reliable
            printf '[jetbridge]\nvolume_dir = /data/volumes\n' >>{CONFIG}
            install -d -o jetbridge -m 711 /data/volumes"""
        )
        server.follow("systemctl", "export OS_")
        guest = server.boot(
            "vm", server.flavor("gpu", server.gpu, ram=64), server.image(server.boot_sector_image, "qcow2")
        )
        volume = server.request("POST", VOLUMES, json={"volume": {"size": 1}}).json()["volume"]["id"]

        def wait_for(status):
            server.until(lambda: server.request("GET", f"{VOLUMES}/{volume}").json()["volume"]["status"] == status)

        wait_for("available")
        server.compute(f"{guest.path}/os-volume_attachments", {"volumeAttachment": {"volumeId": volume}})
        wait_for("in-use")
        server.shell(f"echo trained | dd of=/data/volumes/{volume}.raw bs=1M seek=700 conv=notrunc,fsync status=none")
        return guest

    def test_the_timer_saves_a_running_server_in_the_night_that_has_no_two_o_clock(self, server, guest):
        domain = guest.virsh("domid")
        server.shell("echo the-password >password")
        output = server.shell("jetbridge backups setup /data/backup --password-file password --same-disk")
        assert "A backup runs every night at 02:00" in output
        assert server.shell("stat -c '%U %a' /etc/jetbridge/backup-credential") == "root 600\n"
        server.shell("mv /etc/jetbridge/clouds.yaml .")  # the night must not need the admin's password
        server.shell(f"date --set '{start_of_summer_time()} 01:59:40'")
        server.until(lambda: service_property(server, "ExecMainExitTimestampMonotonic") != "0")
        server.shell("mv clouds.yaml /etc/jetbridge")
        print(log := server.shell("journalctl --unit jetbridge-backup"))
        assert "2 saved, 0 failed" in log
        assert service_property(server, "Result") == "success"
        assert f"{start_of_summer_time()} 03:0" in service_property(server, "ExecMainStartTimestamp")
        assert server.request("GET", "/jetbridge/v1/status").json()["backups"]["saved"] == 2
        assert "Backup" in guest.virsh("domjobinfo --completed")
        assert "cannot stream the disks" not in server.shell("cat /var/lib/jetbridge/jetbridge.log")
        assert guest.virsh("domid") == domain
        assert guest.virsh("domstate").strip() == "running"
        server.assert_confined(guest)

    def test_the_job_leaves_nothing_and_the_next_one_streams_too(self, server, guest):
        assert "1 saved, 0 failed" in server.shell("jetbridge backups run vm 2>&1")
        assert "cannot stream the disks" not in server.shell("cat /var/lib/jetbridge/jetbridge.log")
        name = guest.virsh("domname").strip()
        assert ".staging-" not in server.shell(f"ls -l /proc/$(cat /run/libvirt/qemu/{name}.pid)/fd")
        assert server.shell("find /data/volumes /var/lib/jetbridge/instances -name '.staging-*'") == ""

    def test_that_backup_is_restored(self, server, guest):
        server.flavor("plain", {}, ram=64)
        restored = json.loads(server.shell("jetbridge backups restore vm --flavor plain --json 2>/dev/null"))
        copy = Guest(server, restored["id"]).wait("ACTIVE")
        copy.log(tiny.MESSAGE.decode().strip())
        (volume,) = copy.show()["os-extended-volumes:volumes_attached"]
        assert (
            server.shell(f"dd if=/data/volumes/{volume['id']}.raw bs=8 skip={700 << 17} count=1 status=none")
            == "trained\n"
        )

    def test_apparmor_has_denied_only_the_reopening_of_scratch_files(self, server, guest):
        assert [line for line in server.denials() if not ("/.staging-" in line and 'denied_mask="r"' in line)] == []
        assert "host.apparmor" not in server.shell("jetbridge doctor --json 2>/dev/null || true")
