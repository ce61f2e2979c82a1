"""Which devices lead to a physical NIC. The inputs have the form of ``ip -details -json``."""

import pytest

from jetbridge.virt.routed import uplinks
from jetbridge.virt.routed.lan import Lan


def nic(name, **more):
    return {"ifname": name, "link_type": "ether", "parentbus": "pci", **more}


def device(name, kind, **more):
    return {"ifname": name, "link_type": "ether", "linkinfo": {"info_kind": kind}, **more}


def default(name, **more):
    return {"dst": "default", "gateway": "192.0.2.254", "dev": name, **more}


LOOPBACK = {"ifname": "lo", "link_type": "loopback"}
CONTAINERS = [device("mine", "bridge"), device("veth1", "veth", master="mine")]
STACK = [
    *(nic(name, master="bond0", linkinfo={"info_slave_kind": "bond"}) for name in ("eno1", "eno2")),
    device("bond0", "bond"),
    device("bond0.7", "vlan", link="bond0", master="br0"),
    device("br0", "bridge"),
    device("vnet0", "tun", master="br0"),
]
TUNNELS = [
    device("tailscale0", "tun"),
    device("wg0", "wireguard"),
    device("vxlan0", "vxlan", link="eno1", master="overlay"),
    device("overlay", "bridge"),
    device("tap0", "tun"),
    device("tap0.7", "vlan", link="tap0"),
]


@pytest.mark.parametrize(
    ("interfaces", "routes", "expected"),
    [
        pytest.param(STACK, [], {"eno1", "eno2", "bond0", "bond0.7", "br0"}, id="a bridge on a VLAN on a bond"),
        pytest.param([nic("eno1"), *TUNNELS], [default("wg0")], {"eno1"}, id="VPNs and overlays"),
        pytest.param([nic("eno1"), *CONTAINERS], [default("mine")], {"eno1"}, id="a VPN in a container"),
        pytest.param([nic("eno1"), {"ifname": "vmnet8", "link_type": "ether"}], [], {"eno1"}, id="VMware"),
        pytest.param(
            [nic("ib0", link_type="infiniband", linkinfo={"info_kind": "ipoib"})], [], {"ib0"}, id="InfiniBand"
        ),
        pytest.param([{"ifname": "eth0", "link_type": "ether"}], [], {"eth0"}, id="a kernel that names no bus"),
        pytest.param(
            [
                nic("eno1", master="ovs-system"),
                *(device(each, "openvswitch") for each in ("ovs-system", "br-ex", "br-int")),
            ],
            [default("br-ex")],
            {"eno1", "br-ex"},
            id="Open vSwitch",
        ),
        pytest.param(
            [device("eth0", "veth"), *CONTAINERS],
            [default("eth0"), default("mine", table="100")],
            {"eth0"},
            id="a host in a container",
        ),
    ],
)
def test_only_physical_nics_and_the_devices_over_them_are_uplinks(interfaces, routes, expected):
    assert set(uplinks.devices(Lan([LOOPBACK, *interfaces], routes))) == expected


def test_a_lan_is_what_an_uplink_reaches_without_a_router():
    routes = [
        default("br0"),
        {"dst": "192.0.2.0/24", "dev": "br0"},
        {"dst": "10.8.0.0/24", "gateway": "192.0.2.9", "dev": "br0"},
        {"dst": "10.9.0.0/24", "dev": "br0", "table": "220"},
        {"type": "local", "dst": "192.0.2.1", "dev": "br0", "table": "local"},
        {"dst": "172.18.0.0/16", "dev": "mine"},
    ]
    assert uplinks.subnets(Lan([], routes), ["br0"]) == ("192.0.2.0/24",)
