"""docs/how-to/recover.md, the control plane: one command restores its file, and adopts a real guest that is newer."""

import pytest

from jetbridge.image.tiny import tiny_disk
from lab.cache import PROJECT
from tests.guest.installed import Guest, Machine
from tests.guest.joining import EMULATED, PREPARE, STATE, follow

pytestmark = pytest.mark.timeout(900)

GUIDE = PROJECT / "docs/how-to/recover.md"


def test_the_service_is_stopped_restored_and_started_while_an_unchanged_guest_keeps_running(host):
    machine = Machine(host)
    machine.shell(f"{PREPARE}; jetbridge init --yes; {EMULATED}; systemctl enable --now jetbridge")
    (disk := host.folder / "disk").write_bytes(tiny_disk())
    image = machine.image(disk, "raw", os_shutdown_timeout="0")
    machine.flavor("plain", {}, ram=64)

    def boot(name):
        body = {"name": name, "flavorRef": "plain", "imageRef": image, "networks": "none"}
        return Guest(machine, machine.compute("/servers", {"server": body})["server"]["id"]).wait("ACTIVE")

    unchanged = boot("vm")
    machine.shell(f"jetbridge backup monday.tar.gz --state-dir {STATE}")
    newer, domain_id = boot("train"), unchanged.virsh("domid")

    failure = machine.shell(
        "head -c -2000 monday.tar.gz >cut.tar.gz; jetbridge backups restore --all cut.tar.gz -y 2>&1 || true"
    )
    assert "Nothing was restored" in failure
    assert newer.show()["status"] == "ACTIVE"

    follow(machine, "restored-database", guide=GUIDE)
    assert newer.show()["status"] == "ACTIVE"
    assert unchanged.virsh("domid") == domain_id
    assert "agree" in machine.shell("jetbridge audit 2>&1")
