"""The routed network under the shipped units, AppArmor and ufw, with the kernel's WireGuard.

Linux boots too slowly here, so each server is a boot sector. Once it has stopped, a namespace takes the place of its NIC.
"""

import json
from pathlib import Path

import pytest

from jetbridge.model.networks.host_network import BRIDGE, tap_name
from jetbridge.virt.routed.bridge import LIBVIRT_STATUS
from lab.stock_host import reboot
from tests.stock.guests import BOOTED, IGNORES_POWER_BUTTON, act
from tests.stock.server import CONFIG, SECONDS

pytestmark = pytest.mark.timeout(3 * SECONDS)

GATEWAY, HOST, LAN, REMOTE = "10.213.0.1", "192.0.2.1", "192.0.2.2", "10.213.200.2"
PORT = 18774
"""The lab's way to the API. It listens on all addresses, and ufw allows it."""
LISTEN = f"setsid systemd-socket-activate --listen {PORT} --accept --inetd true </dev/null >/dev/null 2>&1 &"
# A second host, which is also the LAN, and has one guest.
OTHER_HOST = f"""ip netns add other; ip link add lan up type veth peer eth0 netns other; ip address add {HOST}/24 dev lan
ip -n other address add {LAN}/24 dev eth0; ip -n other link set eth0 up; ip -n other link add {BRIDGE} up type bridge
ip -n other address add {GATEWAY}/16 dev {BRIDGE}; ip netns exec other sysctl -q net.ipv4.ip_forward=1
ip netns add outside; ip -n other link add out up type veth peer eth0 netns outside; ip -n other address add 198.51.100.1/24 dev out
ip -n outside address add 198.51.100.2/24 dev eth0; ip -n outside link set eth0 up; ip -n outside route add default via 198.51.100.1
ip route add 198.51.100.0/24 via {LAN}
ip netns exec other {LISTEN} ip netns exec outside {LISTEN}"""
OUTSIDE = "198.51.100.2"
REMOTE_MAC = "fa:16:3e:00:00:01"


def plug(server, name, mac, address, host=""):
    ip, tap = f"ip -n {host}" if host else "ip", tap_name(mac)
    server.shell(
        f"""ip netns add {name}; {ip} link add {tap} master {BRIDGE} up type veth peer eth0 address {mac} netns {name}
        ip -n {name} address add {address}/16 dev eth0; ip -n {name} link set eth0 up
        ip -n {name} route add default via {GATEWAY}; ip netns exec {name} {LISTEN}"""
    )


def reached_by(server, name, targets):
    tries = (f"(timeout 4 bash -c ': <>/dev/tcp/{each}/{PORT}' 2>/dev/null && echo {each}) &" for each in targets)
    return set(server.shell(f'ip netns exec {name} bash -c "{" ".join(tries)} wait"').split())


def looked_up(server, name, wanted):
    query = (
        "from dns.resolver import Resolver; resolver = Resolver(configure=False);"  # the machine has no name server
        f" resolver.nameservers = ['{GATEWAY}']; print(resolver.resolve('{wanted}', lifetime=120)[0])"
    )
    return server.shell(f'ip netns exec {name} /usr/lib/jetbridge/bin/python -c "{query}"').strip()


class TestRoutedNetwork:
    @pytest.fixture(scope="class")
    @staticmethod
    def nics(server):
        """The MAC and address of two servers in the default group, and of one in another."""
        server.shell(f"ufw allow {PORT}/tcp; ufw --force enable; jetbridge init --yes")
        server.shell(f"sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}; systemctl enable --now jetbridge")
        image = server.image(server.boot_sector_image, "qcow2", **IGNORES_POWER_BUTTON)
        flavor, nics = server.flavor("tiny", {}, ram=64), {}
        server.request("POST", "/network/v2.0/security-groups", json={"security_group": {"name": "apart"}})
        for name, group in (("a1", "default"), ("a2", "default"), ("b1", "apart")):
            guest = server.boot(name, flavor, image, security_groups=[{"name": group}])
            guest.log(BOOTED)
            server.assert_confined(guest)
            (nic,) = guest.show()["addresses"]["default"]
            nics[name] = nic["OS-EXT-IPS-MAC:mac_addr"], nic["addr"]
            assert "isolated on" in server.shell(f"bridge -details link show dev {tap_name(nics[name][0])}")
            act(guest, "os-stop", status="SHUTOFF")
        server.shell(f"jetbridge network allow {OUTSIDE}")  # it is behind no physical NIC
        return nics

    def set_up_namespaces(self, server, nics):
        server.shell(OTHER_HOST)
        for name, nic in nics.items():
            plug(server, name, *nic)
        plug(server, "remote", REMOTE_MAC, REMOTE, "other")
        server.copy_in(Path(__file__).with_name("other_host.py"), "other_host.py")
        server.shell(
            f"ip netns exec other /usr/lib/jetbridge/bin/python other_host.py {LAN} {REMOTE} {REMOTE_MAC} {HOST}"
        )
        server.until(lambda: reached_by(server, "remote", [nics["a1"][1]]), 300)

    def assert_isolated(self, server, nics):
        a1, a2, b1 = (address for _, address in nics.values())
        others = (REMOTE, GATEWAY, HOST, LAN, OUTSIDE)
        assert reached_by(server, "a1", (a2, b1, *others)) == {a2, REMOTE, OUTSIDE}
        assert reached_by(server, "b1", (a1, a2, *others)) == {OUTSIDE}
        assert looked_up(server, "a1", "a2.jetbridge.internal") == a2
        server.shell(f"ip -n b1 address add {a2} dev eth0; ip -n b1 route add {a1} via {GATEWAY} src {a2}")
        server.shell(f"ip -n b1 neighbour replace {GATEWAY} lladdr 52:54:00:4a:42:01 dev eth0")
        received = "ip netns exec a1 grep ^Udp: /proc/net/snmp"
        before = server.shell(received)
        server.shell(f"ip netns exec b1 bash -c 'echo >/dev/udp/{a1}/9'; ip -n b1 address delete {a2}/32 dev eth0")
        assert server.shell(received) == before
        server.shell(f"ip netns exec a2 bash -c 'echo >/dev/udp/{a1}/9'")
        assert server.shell(received) != before

    def test_guests_are_isolated_and_reach_another_host_through_ufw(self, server, nics):
        self.set_up_namespaces(server, nics)
        self.assert_isolated(server, nics)
        assert " wireguard " in server.shell("ip -details link show jetbridge-wg")
        assert server.shell("ps -o user= -p $(systemctl show -P MainPID jetbridge-names)") == "nobody\n"
        assert "deny (routed)" in server.shell("ufw status verbose")
        findings = json.loads(server.shell("jetbridge doctor --json 2>/dev/null || true"))["findings"]
        of_network = [(each["code"], each["severity"]) for each in findings if each["code"].startswith("network.")]
        assert of_network == [("network.default-route", "info")]  # the lab's machines have none

    def test_the_rules_are_there_before_libvirt_after_a_reboot_without_the_service(self, server, nics):
        server.shell("systemctl disable jetbridge")
        reboot(server.host)
        ready, libvirt = (
            int(server.shell(f"systemctl show -P {when}TimestampMonotonic {unit}"))
            for when, unit in (("ActiveEnter", "jetbridge-network"), ("ExecMainStart", "libvirtd"))
        )
        assert 0 < ready < libvirt
        assert server.shell("systemctl is-active jetbridge jetbridge-helper || true").split() == ["inactive"] * 2
        # libvirt reports that it is ready before it has started its networks.
        server.until(lambda: server.host.attempt(f"test -e {LIBVIRT_STATUS}")[0] == 0, 300)
        self.set_up_namespaces(server, nics)
        self.assert_isolated(server, nics)

    def test_the_rules_return_within_ten_seconds_of_a_flush(self, server, nics):
        server.shell("nft flush ruleset; timeout 10 sh -c 'until nft list table bridge jetbridge; do sleep 0.2; done'")
        self.assert_isolated(server, nics)
        assert server.denials() == []
