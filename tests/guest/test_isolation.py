"""Shares, the anti-spoofing filter, tunnels and bridged guests on a real libvirtd, as the service user."""

import json
import re

import pytest

from lab.cache import LabError
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.guest.installed import Guest, Machine
from tests.guest.isolation import LIBVIRT_NETWORK, NEIGHBOUR, USER_DATA, Isolation, attempts, declare_shares
from tests.stock.server import CONFIG

pytestmark = pytest.mark.timeout(2400)

LAN = """ip link add lan type bridge; ip address add 10.9.0.2/22 dev lan; ip link set lan up
ip netns add router; ip link add uplink type veth peer name eth0 netns router; ip link set uplink master lan up
ip -n router address add 10.9.0.1/22 dev eth0; ip -n router link set eth0 address 52:54:00:00:09:01 up
ip netns exec router dnsmasq -C /dev/null --port=0 --no-ping --dhcp-range=10.9.3.200,10.9.3.200 -l /run/lan.leases -x /run/lan.pid"""


@pytest.fixture(scope="module")
def folder(host):
    return f"{host.folder}/shares"


@pytest.fixture(scope="module")
def machine(host, folder):
    machine = Machine(host)
    machine.shell(f"jetbridge init --yes; {LAN}")
    machine.shell(f"sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' {CONFIG}")
    declare_shares(machine, folder)
    machine.shell("systemctl enable --now jetbridge")
    machine.shell("export OS_CLIENT_CONFIG_FILE=/etc/jetbridge/clouds.yaml OS_CLOUD=jetbridge")
    return machine


@pytest.fixture(autouse=True)
def service_log(machine):
    yield
    print(
        machine.host.run(
            "tail -n 15 /var/lib/jetbridge/jetbridge.log /var/log/*.out /var/log/libvirt/qemu/*fsd.log", check=False
        )
    )


@pytest.fixture(scope="module")
def image(machine, host):
    files, disk = small_linux(), host.folder / "ami"
    disk.write_bytes(bytes(1 << 20))
    parts = {"kernel_id": machine.image(files.kernel, "aki"), "ramdisk_id": machine.image(files.initrd, "ari")}
    machine.flavor("tiny", {})
    return machine.image(disk, "ami", os_command_line=COMMAND_LINE, **parts)


@pytest.fixture(scope="module")
def guest(machine, image):
    return machine.boot("vm", "tiny", image, USER_DATA, hints={"share": ["set", "results"]}, networks=LIBVIRT_NETWORK)


@pytest.fixture(scope="module")
def tried(guest):
    return attempts(guest.log(READY))


def tunnel_error(machine, guest, port=80):
    with pytest.raises(LabError) as error:
        machine.shell(f"jetbridge forward --stdio {guest.id} {port}")
    return str(error.value)


def network_request(machine, method, path, body=None):
    response = machine.request(method, f"/network/v2.0{path}", json=body)
    assert response.is_success, response.text
    return response.json()


class TestIsolation(Isolation):
    def test_a_tunnel_to_a_closed_port_reports_the_port(self, machine, guest, tried):
        assert f"Nothing listens on port 81 at {guest.address}" in tunnel_error(machine, guest, 81)

    def test_no_tunnel_leads_to_another_machine_at_the_guests_address(self, machine, guest, tried):
        machine.shell(f"ip neigh replace {guest.address} lladdr 52:54:00:00:00:99 dev virbr0")
        try:
            assert "Another machine than the server's port" in tunnel_error(machine, guest)
        finally:
            machine.shell(f"ip neigh del {guest.address} dev virbr0")

    def test_libvirts_filter_returns_after_a_flush(self, machine, guest, tried):
        machine.shell("nft flush ruleset")
        machine.until(lambda: guest.address in machine.shell("ebtables -t nat -L"), 60)

    def test_a_port_cannot_have_the_mac_of_another_systems_guest(self, machine, image):
        nic = "<interface type='network'><mac address='52:54:00:00:00:42'/><source network='default'/></interface>"
        xml = f"<domain type='qemu'><name>other</name><memory>65536</memory><os><type>hvm</type></os><devices>{nic}</devices></domain>"
        machine.shell(f'echo "{xml}" >other.xml; virsh define other.xml')
        port = network_request(
            machine, "POST", "/ports", {"port": {"network_id": "libvirt-default", "mac_address": "52:54:00:00:00:42"}}
        )
        body = {"name": "copy", "flavorRef": "tiny", "imageRef": image, "networks": [{"port": port["port"]["id"]}]}
        failed = Guest(machine, machine.compute("/servers", {"server": body})["server"]["id"]).wait("ERROR")
        assert "has the MAC address 52:54:00:00:00:42" in failed.show()["fault"]["message"]

    def test_a_missing_folder_is_named_by_doctor_and_refuses_the_start(self, machine, guest, folder, tried):
        guest.act("os-stop")
        guest.wait("SHUTOFF")
        machine.shell(f"mv {folder}/results {folder}/away")
        try:
            findings = json.loads(machine.shell("jetbridge doctor --json || true"))["findings"]
            (cause,) = (each["cause"] for each in findings if each["code"] == "host.share")
            assert f"share results at {folder}/results" in cause
            guest.act("os-start")
            guest.wait("SHUTOFF")
            request = machine.compute(f"{guest.path}/os-instance-actions")["instanceActions"][0]["request_id"]
            assert "share results is unusable" in str(machine.compute(f"{guest.path}/os-instance-actions/{request}"))
        finally:
            machine.shell(f"mv {folder}/away {folder}/results")

    def test_an_admin_can_disable_port_security_for_one_port(self, machine, guest):
        (port,) = network_request(machine, "GET", f"/ports?device_id={guest.id}")["ports"]
        machine.shell(f"openstack port set --disable-port-security {port['id']}")
        guest.act("reboot", {"type": "HARD"})
        assert attempts(guest.wait("ACTIVE").log(READY))["other-address"]
        assert port["mac_address"] in machine.shell(f"ip neigh show {NEIGHBOUR}")
        assert guest.virsh("dumpxml").count("<filesystem") == 2

    def test_the_commands_that_adopt_prints_move_the_server_to_the_routed_network(self, machine, guest):
        find_port, *commands = re.findall(r"(?m)^  (openstack .*)", machine.shell("jetbridge network adopt"))
        port, mac = machine.shell(f"{find_port.replace('SERVER', 'vm')} -f value").split()
        for command in commands:
            machine.shell(command.replace("SERVER", "vm").replace("ID", port).replace("MAC", mac))
        assert guest.wait("ACTIVE").address.startswith("10.213.")
        assert mac in guest.virsh("domiflist")
        assert machine.until(lambda: machine.shell(f"busybox wget -qO- http://{guest.address}/ || true")) == "page\n"
        guest.delete()


class TestBridge:
    @pytest.fixture(scope="class")
    @staticmethod
    def bridged(machine, image):
        guest = machine.boot(
            "bridged", "tiny", image, "echo page >/tmp/index.html; httpd -h /tmp", networks=[{"uuid": "lan"}]
        )
        guest.log(READY)
        return guest

    def test_the_address_is_shown_although_the_host_has_no_arp_entry(self, machine, bridged):
        addresses = machine.until(
            lambda: [each["addr"] for each in bridged.show()["addresses"].get("lan", ()) if each.get("addr")], 300
        )
        assert addresses == ["10.9.3.200"]
        assert machine.shell("ip neigh show 10.9.3.200") == ""
        assert "filterref" not in bridged.virsh("dumpxml")

    def test_a_tunnel_reaches_it(self, machine, bridged):
        assert machine.shell(r"printf 'GET / HTTP/1.0\r\n\r\n' | jetbridge forward --stdio bridged 80").endswith(
            "page\n"
        )

    def test_no_tunnel_leads_to_a_machine_on_the_lan_with_the_ports_mac(self, machine, bridged):
        (port,) = network_request(machine, "GET", f"/ports?device_id={bridged.id}")["ports"]
        machine.shell(f"bridge fdb replace {port['mac_address']} dev uplink master static sticky")
        assert "Another machine uses the MAC address" in tunnel_error(machine, bridged)


REREAD = """modprobe virtiofs
for name in auto always; do mkdir /$name; mount -t virtiofs $name /$name; cat /$name/data >/dev/null; done
echo first-pass; while [ ! -e /auto/go ]; do sleep 1; done
cat /auto/data /always/data >/dev/null; echo second-pass"""


def test_a_share_with_cache_always_is_not_read_from_the_host_again(host, machine, image, folder):
    size = 8 << 20
    for name in ("auto", "always"):
        machine.shell(f"mkdir -p {folder}/{name}; head -c {size} /dev/urandom >{folder}/{name}/data")
        machine.shell(f"printf '[share_{name}]\\npath = {folder}/{name}\\nprojects = *\\ncache = {name}\\n' >>{CONFIG}")
    machine.shell("systemctl stop jetbridge; systemctl start jetbridge")
    guest = machine.boot("reader", "tiny", image, REREAD, hints={"share": ["auto", "always"]})

    def bytes_read():
        counts = host.run(f"for pid in $(pgrep -f 'virtiofsd.*{folder}/alway[s]'); do grep rchar /proc/$pid/io; done")
        return sum(map(int, counts.split()[1::2]))

    guest.log("first-pass")
    first = bytes_read()
    machine.shell(f"touch {folder}/auto/go")
    guest.log("second-pass")
    assert (first >= size, bytes_read() - first < size / 2) == (True, True)
    guest.delete()
