"""An earlier release from pip, with its units and a running guest: the upgrade with pip, then the switch to the package."""

import json
import re
import shutil
import subprocess
import sys
import tarfile

import pytest

from jetbridge.formats.archive import FIRMWARE_FILES
from jetbridge.sentences.remedies import HELPER_FIX
from jetbridge.virt.apparmor import PROFILE_WRITER_FILE
from lab.cache import PROJECT, run
from lab.stock_host import RELEASES, install
from scripts.deb import RECOMMENDED, host_packages
from tests.guest.installed import build_wheel
from tests.stock.server import CONFIG, SECONDS, build_package
from tests.system.support.transcript import commands_of, matches

pytestmark = pytest.mark.timeout(3 * SECONDS)

RELEASE = "023306c"
GUIDE = PROJECT / "docs/how-to/install.md"
DROP_IN = "/run/systemd/system/jetbridge-helper.service.d"


@pytest.fixture(scope="module", params=RELEASES)
def installed(request, tmp_path_factory):
    """The earlier release, and the dependencies of both versions, because the machine reaches no package index."""
    folder = tmp_path_factory.mktemp(request.param)
    archive, source = folder / "earlier.tar", folder / "earlier"
    if subprocess.run(["git", "archive", "-o", archive, RELEASE], cwd=PROJECT, check=False).returncode:
        pytest.skip(f"this clone lacks the commit {RELEASE}")
    with tarfile.open(archive) as tar:
        tar.extractall(source)
    run([sys.executable, "-m", "pip", "wheel", "--no-deps", "--no-index", "--no-build-isolation", "-w", source, source])
    build_package(folder, wheel := build_wheel(folder))
    for each in (wheel, *source.glob("*.whl")):
        shutil.copy(each, folder / "dist")
    lines = [command.text.replace("'.[", f"'dist/{wheel.name}[") for command in commands_of(GUIDE, "console install")]
    lines += ["/opt/jetbridge/bin/pip install dist/jetbridge-0.1*.whl", "rm dist/jetbridge-0.1*.whl"]
    lines += [f"apt satisfy --no-install-recommends 'netbase, {', '.join([*host_packages(), *RECOMMENDED])}'"]
    install(request.param, "pip", [], "\n".join(lines), folder)
    yield folder
    shutil.rmtree(folder)


def process_of(server, unit):
    return int(server.shell(f"systemctl show --property MainPID --value {unit}"))


class TestUpgrade:
    @pytest.fixture(scope="class")
    @staticmethod
    def guest(server):
        """That release could start no guest under AppArmor without a rule for its images."""
        server.shell(
            f"""export PIP_NO_INDEX=1
            echo '/var/lib/jetbridge/images/* r,' >>/etc/apparmor.d/local/{PROFILE_WRITER_FILE}
            apparmor_parser --replace /etc/apparmor.d/{PROFILE_WRITER_FILE}
            mkdir /opt/earlier; cp -a /opt/jetbridge/lib/*/site-packages/jetbridge /opt/earlier
            jetbridge init --yes
            sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}
            systemctl enable --now jetbridge
            export OS_CLIENT_CONFIG_FILE=/etc/jetbridge/clouds.yaml OS_CLOUD=jetbridge"""
        )
        image = server.image(server.boot_sector_image, "qcow2", hw_tpm_version="2.0")
        return server.boot("vm", server.flavor("plain", {}, ram=64), image)

    def test_the_guide_leaves_no_old_process_and_the_guest_is_exported_with_its_tpm(self, server, guest):
        assert server.shell("jetbridge version").strip() == "jetbridge 0.1.0"
        helper, domain = process_of(server, "jetbridge-helper"), guest.virsh("domid")
        upgrade = re.search(r"^    (.*pip install --upgrade .*)", GUIDE.read_text(), re.MULTILINE)[1]
        for command in commands_of(GUIDE, "console machine"):
            if command.text.startswith("jetbridge backup"):
                server.shell(upgrade.replace("'.[", "$(echo dist/jetbridge-*.whl)'["))
            print(output := server.shell(command.text))
            assert not command.output or matches(command.output, output), f"$ {command.text}\n{output}"
        server.shell(f"test ! -e /proc/{helper}")
        assert guest.virsh("domid") == domain

        print(server.shell("jetbridge export vm vm.tar"))
        assert FIRMWARE_FILES["tpm"] in server.shell("tar tf vm.tar")
        assert server.denials() == []

    def test_a_helper_of_the_earlier_release_is_named_and_db_upgrade_restarts_it(self, server, guest):
        server.shell(
            f"""mkdir {DROP_IN}; printf '[Service]\\nEnvironment=PYTHONPATH=/opt/earlier\\n' >{DROP_IN}/earlier.conf
            systemctl daemon-reload; systemctl restart jetbridge-helper
            rm -r {DROP_IN}; systemctl daemon-reload"""
        )

        def problems():
            return str(server.request("GET", "/jetbridge/v1/status").json()["helper_problems"])

        server.until(lambda: "an earlier version" in problems())
        findings = json.loads(server.shell("jetbridge doctor --json 2>/dev/null || true"))["findings"]
        assert [each["fix"] for each in findings if each["code"] == "host.helper"] == [HELPER_FIX]
        assert "restarted" in server.shell("jetbridge db upgrade --state-dir /var/lib/jetbridge 2>&1")
        server.until(lambda: problems() == "{}")

    def test_the_package_takes_the_installation_over(self, server, guest):
        domain = guest.virsh("domid")
        print(output := server.shell("apt install ./dist/jetbridge_*.deb 2>&1; rm -r /opt/jetbridge; hash -r"))
        assert "The units now run the package" in output
        for unit in ("jetbridge", "jetbridge-helper"):
            assert "/usr/lib/jetbridge/" in server.host.read(f"/proc/{process_of(server, unit)}/cmdline")
        assert guest.virsh("domid") == domain
        assert "agree" in server.shell("jetbridge audit")

    def test_the_current_unit_stops_the_helper_with_the_service(self, server, guest):
        server.shell(
            """jetbridge files jetbridge-helper.service >/etc/systemd/system/jetbridge-helper.service
            systemctl daemon-reload; systemctl stop jetbridge"""
        )
        server.until(lambda: process_of(server, "jetbridge-helper") == 0)
