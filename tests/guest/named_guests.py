"""Two hosts with dnsmasq, a LAN with a DNS server, and guests with the C library's resolver, all in namespaces."""

import ctypes
import socket
import subprocess
from contextlib import ExitStack, contextmanager
from dataclasses import replace

import dns.exception
import dns.message
import dns.query

from jetbridge.model.networks.guest_names import SEARCH_DOMAIN, Naming
from jetbridge.model.networks.host_network import BRIDGE
from jetbridge.model.networks.routed import RoutedPort, RoutedState
from jetbridge.model.networks.security_group import SecurityGroup, default_group_id, initial_rules
from jetbridge.virt.in_guest.boot_hook import OWN_NAME
from lab.routed_hosts import NETWORK, site
from tests.guest.installed import until

LAN_DNS, NAS, SITE = "192.0.2.200", "192.0.2.50", "198.51.100.7"
LONG_TEXTS = 12
_CLONE_NEWUTS = 0x04000000
_OUTSIDE = (
    "--no-resolv --no-hosts --local=/#/ --local-ttl=300 --server=/silent.example/192.0.2.200#9",
    f"--host-record=nas.lan,{NAS} --host-record=disk.rack.lan,{NAS} --host-record=site.example,{SITE}",
    "--host-record=loopback.example,127.0.0.1",
    *(f"--txt-record=long.example,{number:0200}" for number in range(LONG_TEXTS)),
)


def own_files(namespace, files):
    """Give the namespace an /etc of its own, with these files."""
    namespace.sh(
        """mkdir /run/etc /run/etc-work
        mount -t overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/etc-work overlay /etc"""
    )
    for name, text in files.items():
        namespace.sh(f"rm -f /etc/{name}; printf '{text}' >/etc/{name}")


def ask(guest, name, kind="A", *, tcp=False, seconds=20, server=NETWORK.gateway):
    query = dns.message.make_query(name, kind)
    return guest.call(dns.query.tcp if tcp else dns.query.udp, query, server, timeout=seconds)


def is_answered(guest, name, **options):
    try:
        return bool(ask(guest, name, seconds=1, **options).answer)
    except (OSError, EOFError, dns.exception.Timeout):
        return False


def resolved(guest, name):
    """Return the address and the full name that a program in the guest gets, or None."""
    words = guest.sh(f"getent ahosts {name} || true").split()
    return (words[0], words[2]) if words else None


class NamedSite:
    def __init__(self, stack):
        self._stack, self._ports, self._rules = stack, {}, {}
        self.site = stack.enter_context(site(2))
        self.hosts = self.site.hosts
        # An outside server that never answers.
        stack.enter_context(self.site.outside.socket(socket.AF_INET, socket.SOCK_DGRAM)).bind((LAN_DNS, 9))
        self._start_dnsmasq(self.site.outside, LAN_DNS, "--dns-forward-max=2000", *" ".join(_OUTSIDE).split())
        hosts = f"127.0.0.1 localhost\\n127.0.1.1 {socket.gethostname()} alias\\n192.0.2.60 printer\\n"
        for host in self.hosts:
            own_files(host, {"hosts": hosts, "resolv.conf": f"search lan\\nnameserver {LAN_DNS}\\n"})
            self._start_dnsmasq(host, NETWORK.gateway, "--bind-dynamic", f"--interface={BRIDGE}", "-I", "lo")
            # As with ufw, apart from the port that libvirt opens.
            host.sh(
                f"""iptables -A INPUT -i {BRIDGE} -p udp --dport 53 -j ACCEPT
                iptables -A INPUT -i {BRIDGE} -p tcp --dport 53 -j ACCEPT; iptables -A INPUT -i {BRIDGE} -j DROP"""
            )

    def _start_dnsmasq(self, namespace, address, *options):
        command = ["dnsmasq", "--keep-in-foreground", "--conf-file=/dev/null", "--log-facility=-", *options]
        process = self._stack.enter_context(namespace.call(subprocess.Popen, command))
        self._stack.callback(process.kill)
        until(lambda: is_serving(namespace, address), 60, 0.05)

    def boot(self, name, project, host, *, search=SEARCH_DOMAIN):
        """The guest's /etc/hosts is that of a snapshot of Debian's image, from a server called node1."""
        number = len(self._ports) + 2
        guest, group = self.site.guest(number), default_group_id(project)
        guest.plug(host)
        assert guest.call(ctypes.CDLL(None).unshare, _CLONE_NEWUTS) == 0
        guest.call(socket.sethostname, name)
        files = {
            "hosts": "127.0.1.1 node1 node1\\n127.0.0.1 localhost",
            "resolv.conf": f"search {search}\\nnameserver {NETWORK.gateway}\\n",
            "nsswitch.conf": "hosts: files dns\\n",
        }
        own_files(guest, files)
        self._rules[group] = tuple(initial_rules(SecurityGroup(group, project, "default")))
        naming = Naming(project, name, name, number)
        port = RoutedPort(guest.mac, guest.address, guest.mac, project, host.name, "", (group,), naming=naming)
        self._enforce(port)
        run_boot_hook(guest)
        return guest

    def move(self, guest, host):
        guest.plug(host)
        self._enforce(replace(self._ports[guest.mac], host=host.name))

    def change(self, guest, **naming):
        port = self._ports[guest.mac]
        self._enforce(replace(port, naming=replace(port.naming, **naming)))

    def _enforce(self, port):
        self._ports[port.id] = port
        self.site.enforce(RoutedState(1, NETWORK, dict(self._ports), dict(self._rules), (), self.site.addresses))


def is_serving(namespace, address):
    try:
        query = dns.message.make_query("version.bind", "TXT", "CH")
        return namespace.call(dns.query.udp, query, address, timeout=0.2) is not None
    except (OSError, dns.exception.Timeout):
        return False


def run_boot_hook(guest):
    guest.call(subprocess.run, ["sh", "-c", OWN_NAME], check=False)


@contextmanager
def named_site():
    with ExitStack() as stack:
        yield NamedSite(stack)
