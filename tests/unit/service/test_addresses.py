"""The addresses at which other machines reach this one."""

from jetbridge.service.addresses import ordered_addresses


def interface(name, kind=None, address=None, master=None):
    info = [{"family": "inet", "local": address, "scope": "global"}] if address else []
    return {"ifname": name, "linkinfo": {"info_kind": kind}, "master": master, "addr_info": info}


def test_a_join_token_gets_no_address_of_a_private_bridge():
    interfaces = [
        *(interface("virbr0", "bridge", "192.168.122.1"), interface("docker0", "bridge", "172.17.0.1")),
        *(interface("nat", "bridge", "10.1.0.1"), interface("vnet0", "tun", master="nat")),
        *(interface("br0", "bridge", "192.0.2.5"), interface("eno1", master="br0")),
        *(interface("veth1", "veth", master="docker0"), interface("wg0", "wireguard", "10.2.0.1")),
    ]
    assert ordered_addresses(interfaces, [], ipv6=True, private_bridges=False) == ["192.0.2.5", "10.2.0.1"]
    assert ordered_addresses(interfaces, [], ipv6=True)[0] == "192.0.2.5"
