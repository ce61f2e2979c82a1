"""docs/how-to/add-a-host.md on three machines, from the installed wheel: a controller, and two hosts with real libvirt.

Each host has one cable to the controller, and no route to the other host.
"""

import json
import re

import pytest
import yaml

from lab.cache import LabError
from lab.private_host import private_host
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.guest.hardware import NV_DEFINE, NV_READ, NV_WRITE, TPM_FUNCTION
from tests.guest.installed import until
from tests.guest.joining import (
    STATE,
    USER_DATA,
    act,
    assert_reachable,
    boot_linux,
    emulate,
    host_of,
    join,
    link_state,
    new_controller,
    new_host,
    next_boot,
    print_logs,
)
from tests.stock.server import CONFIG

pytestmark = pytest.mark.timeout(2400)

# Each boot prints what the previous one stored on the root disk, on the volume and in the TPM, and stores its own ID.
STORE_BOOT_ID = f"""modprobe -a crc32c_generic ext4 tpm_tis{TPM_FUNCTION}
boot=$(cut -c-8 /proc/sys/kernel/random/boot_id)
swap() {{
    mount -t ext4 $1 /mnt || {{ mke2fs $1 8192 >&2 && mount -t ext4 $1 /mnt; }}
    cat /mnt/boot 2>/dev/null; echo $boot >/mnt/boot; umount /mnt
}}
tpm '{NV_DEFINE}' >/dev/null
found="disk=$(swap /dev/vda) volume=$(swap /dev/sda) tpm=$(tpm '{NV_READ}' | dd bs=1 skip=16 count=8 2>/dev/null)"
tpm '{NV_WRITE}'$boot'\\000\\000' >/dev/null
echo "boot=$boot $found."
"""


@pytest.fixture(scope="module")
def controller(host):
    return new_controller(host)


@pytest.fixture(scope="module")
def hosts(controller):
    with private_host() as first, private_host() as second:
        hosts = {"gpu1": new_host(controller, first, 1), "gpu2": new_host(controller, second, 2)}
        for name, host in hosts.items():
            join(controller, host, name)
            emulate(host)
        yield hosts


@pytest.fixture(autouse=True)
def logs(controller, hosts):
    yield
    print_logs(controller, *hosts.values())


@pytest.fixture(scope="module")
def guest(controller, hosts):
    return boot_linux(controller, host="gpu1")


def test_the_hosts_cannot_reach_each_other_or_the_api(hosts):
    for address, error in (("10.8.2.2/22", "Network is unreachable"), ("10.8.1.1/8774", "Connection refused")):
        with pytest.raises(LabError, match=error):
            hosts["gpu1"].shell(f"exec 3<>/dev/tcp/{address}")


@pytest.mark.ci
def test_the_tunnel_and_both_consoles_reach_the_guest(controller, guest):
    assert_reachable(controller, guest)


def test_a_host_holds_its_own_credential_and_its_guests_images_and_nothing_else(controller, hosts, guest):
    clouds = yaml.safe_load(controller.shell("cat /etc/jetbridge/clouds.yaml"))
    secrets = {name: json.loads(host.shell(f"cat {STATE}/credential-*"))["secret"] for name, host in hosts.items()}
    search = (
        "grep -rlF --exclude-dir=_base -e '{}' /etc/jetbridge /etc/systemd/system/jetbridge* /var/lib /var/log || true"
    )
    for name, host in hosts.items():
        assert host.shell("ls /etc/jetbridge") == "jetbridge.conf\n"
        options = re.findall(r"(?m)^\w+", host.shell(f"cat {CONFIG}"))
        assert options == ["resume_guests_state_on_host_boot", "virt_type"]
        files = host.shell(f"find {STATE} -maxdepth 1 -type f -size +0 ! -name '*lock' -printf '%f\n' | sort")
        assert re.fullmatch(rf"compute.log\ncredential-{name}.json\nhost-name.\w+\nlink-{name}.txt\n", files)
        assert host.shell(f"stat -c '%U %a' {STATE}/credential-*") == "jetbridge 600\n"
        assert host.shell("stat -c '%U %a' /var/lib/jetbridge-network/wireguard.key") == "root 600\n"
        for secret in (*secrets.values(), clouds["clouds"]["jetbridge"]["auth"]["password"], "PRIVATE KEY"):
            own = [f"{STATE}/credential-{name}.json"] if secret == secrets[name] else []
            assert host.shell(search.format(secret)).split() == own
        images = host.shell(f"find {STATE}/images {STATE}/instances/_base -type f ! -name '*.lock' 2>/dev/null || true")
        assert len(images.split()) == (3 if name == "gpu1" else 0)
        assert "jetbridge" not in host.shell("ss -Hltnp")
        assert controller.shell(search.format(secrets[name])) == ""


@pytest.mark.ci
def test_the_guest_moves_with_its_data_and_back(controller, hosts, guest):
    before = guest.boots
    assert host_of(next_boot(act(guest, "migrate", status="VERIFY_RESIZE"))) == "gpu2"
    assert_reachable(controller, guest)
    assert f"{guest.address}/16" in hosts["gpu2"].shell(f"virsh domifaddr --source lease {guest.id}").split()
    act(guest, "confirmResize")
    assert hosts["gpu1"].shell(f"virsh -q list --all; find {STATE} -name '*.qcow2'") == ""
    assert guest.address not in hosts["gpu1"].shell("virsh net-dumpxml jetbridge-routed")

    act(guest, "shelve", status="SHELVED_OFFLOADED")
    assert host_of(next_boot(act(guest, "unshelve", {"host": "gpu1"}))) == "gpu1"
    assert guest.boots[:-2] == before


def test_a_snapshot_of_the_running_guest_boots_on_the_other_host(controller, guest):
    image = guest.act("createImage", {"name": "snapshot"})["image_id"]
    guest.wait("ACTIVE")
    copy = controller.boot("copy", "linux", image, USER_DATA, host="gpu2")
    copy.boots = guest.boots
    next_boot(copy).delete()


@pytest.mark.ci
def test_an_export_of_the_running_guest_has_its_data(controller, guest):
    controller.shell(f"jetbridge export {guest.id} vm.tar; tar xf vm.tar root.qcow2; qemu-img convert root.qcow2 raw")
    assert controller.shell("debugfs -R 'cat boots' raw").split() == guest.boots


def test_a_guest_reads_a_share_and_writes_a_volume_of_its_host(controller, hosts, guest):
    host = hosts["gpu2"]
    host.shell(
        f"mkdir set; echo sample >set/file; printf '[share_set]\\npath = %s\\nprojects = *\\n' $PWD/set >>{CONFIG}"
    )
    emulate(host)
    script = """modprobe virtiofs; mount -t virtiofs set /mnt; echo share: $(cat /mnt/file)
    until [ -e /dev/sda ]; do sleep 1; done; dd if=/mnt/file of=/dev/sda conv=fsync"""
    other = controller.boot("other", "linux", guest.show()["image"]["id"], script, {"share": ["set"]}, host="gpu2")
    other.log("share: sample")
    volume = controller.shell(
        f"openstack volume create data --size 1 --hint local_to_instance={other.id} -f value -c id"
    )
    until(lambda: controller.shell("openstack volume show data -f value -c status") == "available\n", 120)
    controller.shell("openstack server add volume other data")
    other.log(READY)
    assert host.shell(f"head -c 7 {STATE}/volumes/{volume.strip()}.raw") == "sample\n"
    other.delete()


def test_a_guest_stops_on_one_host_and_starts_on_the_other_with_its_disk_volume_and_tpm(controller, hosts):
    def stored(server):
        return re.findall(r"boot=(\w+) disk=(\w*) volume=(\w*) tpm=(\w*)\.", server.log(READY))[-1]

    flavor = controller.flavor("turns", {"hw:tpm_version": "2.0", "jetbridge:release_on_stop": "true"})
    volume = {"source_type": "blank", "destination_type": "volume", "volume_size": 1, "delete_on_termination": True}
    linux, disk = small_linux(), controller.host.folder / "empty"
    disk.write_bytes(bytes(1 << 20))
    parts = {
        "kernel_id": controller.image(linux.efi_kernel, "aki"),
        "ramdisk_id": controller.image(linux.initrd, "ari"),
    }
    image = controller.image(disk, "raw", os_command_line=COMMAND_LINE, hw_firmware_type="uefi", **parts)
    server = controller.boot("turns", flavor, image, STORE_BOOT_ID, host="gpu1", block_device_mapping_v2=[volume])
    first_boot, *found = stored(server)
    assert found == ["", "", ""]
    act(server, "os-stop", status="SHUTOFF")

    controller.shell("openstack compute service set --disable gpu1 nova-compute")
    controller.shell("jetbridge start turns")
    controller.shell("openstack compute service set --enable gpu1 nova-compute")
    second_boot, *found = stored(server.wait("ACTIVE"))
    assert (host_of(server), found) == ("gpu2", [first_boot] * 3)
    assert second_boot != first_boot
    [attached] = server.show()["os-extended-volumes:volumes_attached"]
    left = f"virsh -q list --all --uuid; find {STATE} /var/lib/libvirt/swtpm; grep -rsh . {STATE}/instances/*/owner || true"
    until(lambda: not re.search(f"{server.id}|{attached['id']}", hosts["gpu1"].shell(left)), 120)
    assert "agree" in controller.shell("jetbridge audit 2>&1")
    server.delete()


def test_doctor_gives_the_same_checks_on_the_host_and_through_the_link(controller, hosts):
    here = json.loads(hosts["gpu1"].shell("jetbridge doctor --json || true"))
    there = json.loads(controller.shell("jetbridge doctor --host gpu1 --json || true"))
    assert here["checks"].pop("Link") == "connected to 10.8.1.1:8773"
    assert (here["host"], here["checks"].keys()) == (there["host"], there["checks"].keys())
    assert {each["code"] for each in there["findings"]} >= {each["code"] for each in here["findings"]}
    with pytest.raises(LabError, match="--host NAME"):
        controller.shell("jetbridge doctor")


def test_the_guest_runs_on_while_the_controller_is_down(controller, hosts, guest):
    host, address = hosts[host_of(guest)], guest.address
    controller.shell("kill -9 $(cat /run/jetbridge.pid); systemctl stop jetbridge")
    until(lambda: link_state(host).startswith("no link"), 120)
    assert "link.down" in host.shell("jetbridge doctor --json || true")
    host.shell("systemctl restart jetbridge-compute")
    assert host.shell(f"busybox wget -qO- http://{address}/boots").split() == guest.boots
    controller.shell("systemctl start jetbridge")
    until(lambda: all(link_state(each).startswith("connected") for each in hosts.values()), 180)
    assert_reachable(controller, guest.wait("ACTIVE"))
    next_boot(act(guest, "reboot", {"type": "HARD"}))
    assert "agree" in controller.shell("jetbridge audit 2>&1")


def test_uninstall_keeps_the_guest_and_a_new_token_brings_the_host_back(controller, hosts, guest):
    host = hosts[name := host_of(guest)]
    assert "keep   guest vm" in host.shell("jetbridge uninstall")
    left = host.shell("pgrep -u jetbridge || true; find /etc/systemd/system -name 'jetbridge*' -printf '%f '")
    assert set(left.split()) == {"jetbridge-network.service", "jetbridge-rules.service"}
    with pytest.raises(LabError, match="has joined a controller"):
        host.shell("jetbridge init --yes")
    join(controller, host, name)
    assert_reachable(controller, guest)


def test_a_purge_leaves_nothing_on_the_hosts_or_the_controller(controller, hosts, guest):
    for machine in (*hosts.values(), controller):
        print(machine.shell("jetbridge uninstall --purge --yes"))
        assert machine.shell("find /etc /var/lib -maxdepth 1 -name 'jetbridge*'; getent passwd jetbridge || true") == ""
    assert [host.shell("virsh -q list --all") for host in hosts.values()] == ["", ""]
