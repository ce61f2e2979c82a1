"""Names on a host with systemd-resolved and the dnsmasq that libvirt starts. The guest and the LAN are namespaces."""

import json
import shlex
import sys
from pathlib import Path

import pytest

from jetbridge.jsonform import to_json
from jetbridge.model.networks.guest_names import Naming
from jetbridge.model.networks.host_network import BRIDGE, LocalNetwork, LocalPort, Member, NetworkUpdate, tap_name
from lab.private_host import private_host
from tests.guest.installed import until

RESOLVED = Path(sys.executable).with_name("systemd-resolved")
"""scripts/setup unpacks it, because installing its package would replace this machine's /etc/resolv.conf."""
NODE1, NODE2, NUMBER, MAC = "10.213.0.2", "10.213.0.3", "10.213.0.4", "fa:16:3e:00:00:02"
ROUTER, NAS, WILDCARD = "192.0.2.200", "192.0.2.50", "192.0.2.80"
SERVERS = {NODE1: "node1", NODE2: "node2", NUMBER: "42", "10.213.0.5": "nas"}

LAN = f"""ip netns add router; ip link add eth0 up type veth peer lan netns router
ip address add 192.0.2.1/24 dev eth0; ip -n router address add {ROUTER}/24 dev lan; ip -n router link set lan up
ip netns exec router dnsmasq --conf-file=/dev/null --pid-file= --no-resolv --no-hosts --local-ttl=300 \\
    --local=/lan/ --local=/wild/ --address=/wild/{WILDCARD} --host-record=nas.lan,nas.wild,{NAS}
echo systemd-resolve:x:64990:64990::/:/bin/false >>/etc/passwd; echo systemd-resolve:x:64990: >>/etc/group
mkdir -p /run/systemd"""
AGENT = f"""import json, sys
from jetbridge.jsonform import from_json
from jetbridge.model.networks.host_network import NetworkUpdate
from jetbridge.virt.libvirt.connection import LibvirtConnection
connection = LibvirtConnection("qemu:///system", "gpubox", "state")
connection.routing.apply(from_json(NetworkUpdate, json.loads(sys.argv[1])))
connection.dhcp.reserve("jetbridge-routed", "{MAC}", "{NODE1}")
connection.close()"""
# The guest gets its address, its DNS server and its search domain from libvirt's dnsmasq.
GUEST = rf"""ip netns add guest; ip link add {tap_name(MAC)} master {BRIDGE} up type veth peer eth0 address {MAC} netns guest
ip -n guest link set eth0 up; mkdir -p /etc/netns/guest; echo 'hosts: dns' >/etc/netns/guest/nsswitch.conf
touch /etc/netns/guest/resolv.conf
cat >lease <<'END'
#!/bin/sh
[ "$1" = bound ] || exit 0
ip address add $ip/16 dev eth0; printf 'search %s\nnameserver %s\n' $domain $dns >/etc/resolv.conf
END
chmod +x lease; ip netns exec guest busybox udhcpc -q -n -t 20 -T 1 -i eth0 -s ./lease"""
LOOK_UP = """import socket, sys
for name in sys.argv[1:]:
    try:
        print(socket.getaddrinfo(name, None)[0][4][0])
    except socket.gaierror as error:
        print("unknown" if error.errno == socket.EAI_NONAME else "timeout-or-failure")"""


@pytest.fixture(scope="module")
def host():
    local = LocalNetwork("gpubox", "10.213.0.0/16", 1500, 8773, (LocalPort(NODE1, MAC),))
    directory = {address: Member("gpubox", naming=Naming("p", name, name)) for address, name in SERVERS.items()}
    update = json.dumps(to_json(NetworkUpdate(None, "1", local, None, directory)))
    with private_host() as host:
        host.run(LAN)
        host.run(shlex.join([sys.executable, "-c", AGENT, update]))
        host.run(GUEST)
        assert "strict-order" in host.run("cat /var/lib/libvirt/dnsmasq/jetbridge-routed.conf")
        yield host


def use_resolved(host, domain, llmnr):
    host.run(
        rf"""[ ! -e resolved.pid ] || {{ kill $(cat resolved.pid); while ss -lnu | grep -q 127.0.0.53; do sleep 0.1; done; }}
        printf '[Resolve]\nDNS={ROUTER}\nFallbackDNS=\nDomains={domain}\nLLMNR={llmnr}\n' >/etc/systemd/resolved.conf
        {RESOLVED} >resolved.log 2>&1 & echo $! >resolved.pid
        ln -sf /run/systemd/resolve/stub-resolv.conf /etc/resolv.conf"""
    )
    is_ready = f"ss -lnu | grep -q 127.0.0.53 && grep 'search {domain}' /etc/resolv.conf"
    until(lambda: host.run(f"kill -0 $(cat resolved.pid) || {{ cat resolved.log; exit 1; }}; {is_ready} || true"), 60)


def use_servers(host, *servers):
    lines = "".join(f"nameserver {each}\n" for each in servers)
    host.run(f"rm /etc/resolv.conf; echo 'search lan\n{lines}' >/etc/resolv.conf")


def look_up(host, *names, seconds=2):
    """The guest's C library asks once, and gives up after these seconds."""
    command = shlex.join([sys.executable, "-ISc", LOOK_UP, *names])
    return host.run(f"RES_OPTIONS='timeout:{seconds} attempts:1' ip netns exec guest {command}").split()


@pytest.mark.ci
@pytest.mark.parametrize("llmnr", ["no", "yes"], ids=["as on Ubuntu", "as on Debian"])
def test_with_systemd_resolved_a_peer_and_an_unknown_name_get_their_answers_without_a_timeout(host, llmnr):
    use_resolved(host, "lan", llmnr)
    assert look_up(host, "node2", "unused", "nas", "server-42") == [NODE2, "unknown", NAS, NUMBER]


def test_a_server_beats_the_wildcard_of_the_hosts_search_domain(host):
    use_resolved(host, "wild", "no")
    assert look_up(host, "node2", "unused", "nas") == [NODE2, WILDCARD, NAS]


def test_a_servers_refusal_reaches_the_guest(host):
    use_servers(host, ROUTER)
    assert "REFUSED" in host.run("ip netns exec guest busybox nslookup -type=a site.example 10.213.0.1 2>&1 || true")


def test_the_next_server_answers_for_one_that_is_closed_or_silent(host):
    host.run("ip neighbour replace 192.0.2.99 lladdr 02:00:00:00:00:99 dev eth0")
    use_servers(host, "::1", "192.0.2.99", ROUTER)
    assert look_up(host, "nas.lan", seconds=5) == [NAS]
