"""The Debian package on a default host without a compiler: installation, self-test, upgrade and removal."""

import json
import re
import shutil

import pytest

from jetbridge.db.migrations.head import HEAD
from jetbridge.install.boot_rules import UNIT as BOOT_RULES
from jetbridge.virt.awake import UNIT as AWAKE
from jetbridge.virt.routed.names import UNIT as RESPONDER
from lab.small_linux import COMMAND_LINE, small_linux
from lab.stock_host import GPU_IDS, RELEASES
from tests.guest.installed import build_wheel
from tests.stock.guests import BOOTED
from tests.stock.server import CONFIG, SECONDS, build_package, install_tutorial, tutorial

pytestmark = pytest.mark.timeout(3 * SECONDS)

MIGRATION = f"""
import sqlalchemy as sa
from alembic import op

revision, down_revision = "9999", "{HEAD}"


def upgrade():
    op.create_table("later", sa.Column("id", sa.Integer, primary_key=True))
"""


def make_newer(source):
    """Turn a copy of the source into a later release, with a migration and a changed unit."""

    def replace(name, old, new):
        (source / name).write_text((source / name).read_text().replace(old, new))

    replace("pyproject.toml", "0.2+unknown", "0.3")
    replace("jetbridge/db/migrations/head.py", f'"{HEAD}"', '"9999"')
    replace("jetbridge/install/systemd/jetbridge.service", "RestartSec=5", "RestartSec=6")
    (source / "jetbridge/db/migrations/versions/9999_later.py").write_text(MIGRATION)


@pytest.fixture(scope="module", params=RELEASES)
def installed(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp(request.param)
    (newer := folder / "dist/newer").mkdir(parents=True)
    build_package(folder, build_wheel(tmp_path_factory.mktemp("newer"), make_newer)).rename(newer / "jetbridge.deb")
    install_tutorial(request.param, folder)
    yield folder
    shutil.rmtree(folder)


def processes(server):
    return set(server.shell("pgrep -f '^/usr/lib/jetbridge/bin/[p]ython' || true").split())


class TestPackage:
    def test_four_commands_come_before_the_first_openstack_one_and_none_needs_a_compiler(self, server):
        commands = [each.text for each in tutorial("install", "machine")]
        assert [text.startswith("openstack") for text in commands[:5]] == [False] * 4 + [True]
        assert server.shell("command -v cc gcc || true") == ""
        server.follow("jetbridge init", "jetbridge doctor")
        server.shell(f"sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}")  # the emulated AMD-V is less reliable
        server.follow("systemctl", "jetbridge image")
        assert "lacks" not in server.shell("jetbridge init --dry-run 2>&1")

    def test_the_self_test_finds_the_gpu_in_a_linux_guest(self, server):
        files, disk = small_linux(), server.host.folder / "ami"
        disk.write_bytes(bytes(1 << 20))
        parts = {"kernel_id": server.image(files.kernel, "aki"), "ramdisk_id": server.image(files.initrd, "ari")}
        server.image(disk, "ami", os_command_line=COMMAND_LINE, **parts)
        print(output := server.shell("jetbridge self-test ami --ram 256 --json 2>/dev/null || true"))
        report = json.loads(output)
        assert (report["passed"], [(each["ids"], each["seen"]) for each in report["devices"]]) == (
            True,
            [(GPU_IDS, True)],
        )
        assert report["host"]["System"].startswith("Debian")
        assert not re.search(f"gpubox|{re.escape(server.password)}", output)
        assert server.compute("/servers")["servers"] == []
        assert server.denials() == []

    @pytest.fixture(scope="class")
    @staticmethod
    def guest(server):
        image = server.image(server.boot_sector_image, "qcow2")
        guest = server.boot("vm", server.flavor("gpu", server.gpu, ram=64), image)
        guest.log(BOOTED)
        return guest

    def test_an_upgrade_migrates_and_restarts_every_process_under_a_running_guest(self, server, guest):
        domain, before = guest.virsh("domid"), processes(server)
        print(output := server.shell("apt install ./dist/newer/jetbridge.deb 2>&1"))
        assert "migrated the database" in output
        assert len(processes(server) - before) == len(processes(server)) == len(before)
        assert (guest.virsh("domid"), guest.show()["status"]) == (domain, "ACTIVE")
        assert server.request("GET", "/jetbridge/v1/status").json()["version"] == "0.3"
        assert "RestartUSec=6s" in server.shell("systemctl show jetbridge")
        assert "jetbridge.sqlite3" in server.shell("tar tf /var/backups/jetbridge/before-upgrade-*")

    def test_a_purge_uninstalls_and_keeps_the_guest_and_the_data(self, server, guest):
        domain = guest.virsh("domid")
        print(server.shell("apt purge jetbridge 2>&1"))
        # The guest's rules stay until the next boot, and they send its DNS queries to the responder.
        assert processes(server) == {server.shell(f"systemctl show -P MainPID {RESPONDER}").strip()}
        left = server.shell("systemctl list-unit-files; ls /usr/lib /usr/bin")
        assert re.findall(r"jetbridge\S*", left) == [AWAKE, RESPONDER, BOOT_RULES]
        assert "bridge jetbridge" in server.shell(f"nft flush ruleset; systemctl restart {BOOT_RULES}; nft list tables")
        server.shell(f"test -s {CONFIG} -a -s /var/lib/jetbridge/jetbridge.sqlite3 -a ! -L /usr/bin/openstack")
        assert guest.virsh("domid") == domain
        guest.virsh("destroy")
        guest.virsh("start")
        assert server.host.driver("0000:00:02.0") == "vfio-pci"
