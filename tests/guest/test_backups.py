"""Nightly backups of real disks, and their restore after the whole installation was deleted."""

import json

import pytest

from jetbridge.image.tiny import tiny_disk
from lab.cache import PROJECT
from lab.private_host import private_host
from tests.guest.installed import Guest, Machine
from tests.guest.joining import EMULATED, PREPARE, STATE, follow

pytestmark = pytest.mark.timeout(1800)

GUIDE = PROJECT / "docs/how-to/recover.md"
REPOSITORY = "/mnt/backup/jetbridge"
SET_UP = f"echo the-password >backup-password; jetbridge backups setup {REPOSITORY} --password-file backup-password --same-disk"
VOLUMES = "/volume/v3/volumes"


class Installation(Machine):
    """Two projects, whose disks and volumes the test marks with a byte at 700 MiB."""

    def set_up(self):
        self.shell(f"{PREPARE}; mkdir backup; mount --bind backup /mnt; jetbridge init --yes; {EMULATED}")
        self.shell("systemctl enable --now jetbridge; echo secret-pw | jetbridge user add ana --project vision")
        (disk := self.host.folder / "disk").write_bytes(tiny_disk().ljust(4 << 20, b"i"))
        self.image_id = self.image(disk, "raw", visibility="public", os_shutdown_timeout="0")
        self.flavor("with-scratch", {}, ram=64, ephemeral=1)
        self.flavor("plain", {}, ram=64)
        self.flavor("larger", {}, ram=64, disk=2)

    def as_ana(self, path, body):
        response = self.request("POST", path, json=body, auth=("ana", "secret-pw"))
        assert response.is_success, response.text
        return response.json()

    def server(self, name, flavor="plain"):
        body = {"name": name, "flavorRef": flavor, "imageRef": self.image_id, "networks": "auto"}
        return Guest(self, self.as_ana("/compute/v2.1/servers", {"server": body})["server"]["id"]).wait("ACTIVE")

    def volume(self, name, guest=None):
        volume = self.as_ana(VOLUMES, {"volume": {"size": 1, "name": name}})["volume"]["id"]
        self.until(lambda: self.show_volume(volume)["status"] == "available")
        if guest:
            self.compute(f"{guest.path}/os-volume_attachments", {"volumeAttachment": {"volumeId": volume}})
            self.until(lambda: self.show_volume(volume)["status"] == "in-use")
        return volume

    def show_volume(self, volume):
        return self.request("GET", f"{VOLUMES}/{volume}").json()["volume"]

    def disk(self, guest, name="root.qcow2"):
        return guest.virsh("domblklist").split(f"/{name}")[0].split()[-1] + f"/{name}"

    def mark(self, path, byte, verb="write", offset="700M"):
        shared = "--force-share -r" if verb == "read" else ""
        self.shell(f"qemu-io {shared} -f {path.rsplit('.')[-1]} -c '{verb} -P {byte} {offset} 3M' {path}")

    def night(self):
        return json.loads(self.shell("jetbridge backups run --retry-after 0 --json"))["results"]


def power(guest, action, status, argument=None):
    guest.act(action, argument)
    return guest.wait(status)


def file_of(volume):
    return f"{STATE}/volumes/{volume}.raw"


@pytest.fixture
def machine():
    """Each test deletes its installation, so it gets a host of its own."""
    with private_host() as host:
        machine = Installation(host)
        machine.set_up()
        yield machine
        print(host.run(f"tail -n 40 {STATE}/jetbridge.log /var/log/*.out", check=False))


def test_a_server_that_grew_and_gained_a_volume_after_the_night_returns_with_both(machine):
    guest = machine.server("vm")
    machine.shell(SET_UP)
    assert [each["error"] for each in machine.night()] == [None] * 2
    power(guest, "os-stop", "SHUTOFF")
    machine.request("PUT", f"/jetbridge/v1/servers/{guest.id}/root-disk", json={"size_gb": 5}).raise_for_status()
    volume = machine.volume("gained", guest)
    machine.mark(machine.disk(guest), 1, offset="4G")
    machine.mark(file_of(volume), 2)
    machine.shell("jetbridge backups run vm; jetbridge uninstall --purge --yes; rm -r /etc/jetbridge")
    follow(machine, "new-machine", guide=GUIDE)

    assert (guest.show()["flavor"]["disk"], machine.show_volume(volume)["status"]) == (5, "in-use")
    assert power(guest, "os-start", "ACTIVE").log("the guest is up")
    assert file_of(volume) in guest.virsh("domblklist")
    machine.mark(machine.disk(guest), 1, "read", offset="4G")
    machine.mark(file_of(volume), 2, "read")
    assert "agree" in machine.shell("jetbridge audit 2>&1")


def test_two_nights_are_enough_to_restore_everything_on_a_new_installation(machine):
    running, stopped, shelved = (
        machine.server("running", "with-scratch"),
        machine.server("stopped"),
        machine.server("shelved"),
    )
    volumes = [machine.volume("a", running), machine.volume("b", shelved), machine.volume("detached")]
    machine.shell(SET_UP)
    assert (
        machine.shell("stat -c '%U %a' /etc/jetbridge/backup-password /etc/jetbridge/backup.json") == "root 600\n" * 2
    )
    machine.shell("systemd-analyze verify /etc/systemd/system/jetbridge-backup.timer")
    assert [each["error"] for each in machine.night()] == [None] * 5

    guests = (running, stopped, shelved)
    for guest in guests:
        power(guest, "os-stop", "SHUTOFF")

    def files():
        return [*map(machine.disk, guests), machine.disk(running, "ephemeral.qcow2"), *map(file_of, volumes)]

    for byte, path in enumerate(files(), 1):
        machine.mark(path, byte)
    power(running, "os-start", "ACTIVE")
    power(shelved, "shelve", "SHELVED_OFFLOADED")
    power(stopped, "resize", "VERIFY_RESIZE", {"flavorRef": "larger"})
    assert [each["error"] for each in machine.night()] == [None] * 5
    before = [each.show() for each in guests], list(map(machine.show_volume, volumes))

    purged = machine.shell("jetbridge uninstall --purge --yes")
    assert "keep   /etc/jetbridge/backup-password" in purged
    assert (
        machine.shell(f"ls /etc/systemd/system | grep jetbridge || true; ls {STATE} || true; virsh list --all --name")
        == "\n"
    )
    machine.shell("rm -r /etc/jetbridge; hostname replacement")
    follow(machine, "new-machine", guide=GUIDE)

    assert [each.show()["status"] for each in guests] == ["SHUTOFF", "SHUTOFF", "SHELVED_OFFLOADED"]
    for guest, shown in zip(guests, before[0], strict=True):
        for field in ("name", "tenant_id", "user_id", "flavor", "os-extended-volumes:volumes_attached"):
            assert guest.show()[field] == shown[field]
    for volume, shown in zip(volumes, before[1], strict=True):
        for field in ("name", "status", "os-vol-tenant-attr:tenant_id"):
            assert machine.show_volume(volume)[field] == shown[field]
    for guest, action in zip(guests, ("os-start", "os-start", "unshelve"), strict=True):
        assert power(guest, action, "ACTIVE").log("the guest is up")
    for byte, path in enumerate(files(), 1):
        machine.mark(path, byte, "read")
    assert "agree" in machine.shell("jetbridge audit 2>&1")
    machine.server("from-the-restored-image")
