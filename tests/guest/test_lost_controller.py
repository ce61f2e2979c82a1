"""docs/how-to/recover.md, a lost controller without a backup: a controller, and two hosts with real libvirt."""

import json

import pytest

from lab.cache import PROJECT
from lab.private_host import private_host
from lab.small_linux import READY
from tests.guest.installed import until
from tests.guest.joining import STATE, boot_linux, emulate, follow, host_of, join, new_controller, new_host, print_logs

pytestmark = pytest.mark.timeout(2400)

GUIDE = PROJECT / "docs/how-to/recover.md"


@pytest.fixture
def machines(host):
    controller = new_controller(host)
    with private_host() as first, private_host() as second:
        hosts = {"gpu1": new_host(controller, first, 1), "gpu2": new_host(controller, second, 2)}
        for name, each in hosts.items():
            join(controller, each, name)
            emulate(each)
        yield controller, hosts
        print_logs(controller, *hosts.values())


def type_in(guest, command):
    """Run a command in the guest's serial console, and return what it printed."""
    with guest.console("serial", "serial") as serial:
        serial.send(f"{command}; echo end=$((6 * 7))\n".encode())
        output = b""
        while b"end=42" not in output:
            output += serial.recv(300)
    return output.decode()


def test_a_guest_runs_with_its_data_after_the_controllers_state_is_deleted(machines):
    controller, hosts = machines
    guest = boot_linux(controller, host="gpu2")
    controller.shell("openstack volume create data --size 1 && openstack server add volume vm data")
    type_in(guest, "until [ -e /dev/sda ]; do sleep 1; done; echo results | dd of=/dev/sda conv=fsync")
    volume, before = json.loads(controller.shell("openstack volume show data -f json")), guest.show()

    controller.shell(f"systemctl stop jetbridge; rm -r {STATE} /etc/jetbridge")
    vars(controller).pop("_client")
    assert hosts["gpu2"].shell(f"virsh domstate {guest.id}").strip() == "running"
    follow(controller, "new-controller")
    for name, each in hosts.items():
        join(controller, each, name)
    follow(controller, "rebuilt-controller", guide=GUIDE)

    assert "agree" in controller.shell("jetbridge audit 2>&1")
    after, recovered = guest.show(), json.loads(controller.shell("openstack volume show data -f json"))
    assert (host_of(guest), recovered["id"], recovered["status"]) == ("gpu2", volume["id"], "in-use")
    for field in ("name", "status", "tenant_id", "flavor", "os-extended-volumes:volumes_attached"):
        assert after[field] == before[field]
    until(lambda: READY in guest.log())
    read = "modprobe -a crc32c_generic ext4; mount -t ext4 /dev/vda /mnt; cat /mnt/boots; head -c 8 /dev/sda"
    assert {*guest.boots, "results"} <= set(type_in(guest, f"until [ -e /dev/sda ]; do sleep 1; done; {read}").split())
