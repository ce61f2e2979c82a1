"""The config drive's network_data.json."""

from jetbridge.model.networks.network import Network, Subnet
from jetbridge.model.server import NetworkRequest
from jetbridge.virt.network_data import network_data


def test_each_address_is_configured_as_its_subnet_says():
    static = Subnet(
        "s4", "192.0.2.0/25", "192.0.2.1", dhcp=False, dns=("192.0.2.2",), routes=(("10.0.0.0/8", "192.0.2.3"),)
    )
    network = Network("n", "data", mtu=1450, subnets=(static, Subnet("s6", "2001:db8::/64", ipv6_mode="slaac")))
    nic = NetworkRequest("data", "fa:16:3e:00:00:01", network_id="n", fixed_ips=("192.0.2.9", "2001:db8::9"))
    data = network_data([nic], {"n": network})
    first, second = data["networks"]
    assert (first["type"], first["ip_address"], first["netmask"]) == ("ipv4", "192.0.2.9", "255.255.255.128")
    assert [tuple(route.values()) for route in first["routes"]] == [
        ("0.0.0.0", "0.0.0.0", "192.0.2.1"),
        ("10.0.0.0", "255.0.0.0", "192.0.2.3"),
    ]
    assert (second["type"], data["links"][0]["mtu"]) == ("ipv6_slaac", 1450)
    assert second["ip_address"] == "2001:db8::9"
    assert data["services"] == [{"type": "dns", "address": "192.0.2.2"}]
